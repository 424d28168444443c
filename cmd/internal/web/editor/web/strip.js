// The strip under the rows: the plan's outcome for each position of the grip that has the pointer or the focus.

import { count, h, put, setText } from "../../shared/dom.js";
import { widthOf } from "../../shared/labels.js";
import { when } from "../../shared/time.js";
import { Stopped } from "./calls.js";
import { finestUnit } from "./snap.js";

/** @import {Geometry} from "../../shared/run/drawing.js" */
/** @import {Run} from "../../shared/run/types.js" */
/** @import {Part} from "./parts.js" */
/** @import {Outcomes, Stretch} from "./types.js" */
/** @typedef {(name: string, data: object, onProgress?: (part: Outcomes) => void) => Promise<Outcomes>} Ask */

const HINT = "Drag a move or a fault, or click a row to add a move.";
const NARROWEST = 4; // px

export class Strip {
  /** @param {Ask} ask */
  constructor(ask) {
    this.ask = ask;
    this.asked = ""; // the question whose answer is shown or awaited
    /** @type {Outcomes} */
    this.outcomes = { stretches: [] };
    /** @type {{part: Part, geometry: Geometry, run: Run} | undefined} */
    this.about = undefined;
    this.band = h("div.band", { "aria-hidden": "true" });
    this.words = h("p", { role: "status" });
    this.el = h("div.strip", {}, this.band, this.words);
    this.draw();
  }

  /**
   * edgesOf returns the last time before each change of the outcome, and the first after it.
   * @param {Part} part
   */
  edgesOf(part) {
    if (this.about?.part.key !== part.key) return [];
    const { start } = this.about.run;
    const { stretches } = this.outcomes;
    const edges = stretches.slice(1).map(({ from }, i) => [start + stretches[i].to, start + from]);
    const finest = finestUnit(this.about.run);
    return edges.filter(([before, after]) => after - before <= finest);
  }

  clear() {
    this.about = undefined;
    this.draw();
  }

  /**
   * @param {{part: Part, geometry: Geometry, run: Run}} about
   * @param {string} text of the file
   */
  show(about, text) {
    const { part, geometry, run } = about;
    const range = [part.min, Math.min(part.max, geometry.timeAt(geometry.right))].map((at) => Math.floor(at - run.start));
    const question = { text, plan: geometry.plan, gesture: part.gesture, range };
    const asked = JSON.stringify(question);
    this.about = about;
    if (asked !== this.asked) {
      this.asked = asked;
      this.outcomes = { stretches: [] };
      this.fill(question, asked);
    }
    this.draw();
  }

  /**
   * fill asks the fast model, and then Raft for what that cannot play.
   * @param {object} question
   * @param {string} asked
   */
  async fill(question, asked) {
    const take = (/** @type {Outcomes} */ outcomes) => {
      if (asked !== this.asked || !outcomes.stretches) return;
      this.outcomes = outcomes;
      this.draw();
    };
    try {
      take(await this.ask("strip", question));
      if (asked === this.asked && !this.outcomes.isWhole) take(await this.ask("strip-on-raft", question, take));
    } catch (err) {
      if (asked !== this.asked) return;
      if (err instanceof Stopped) this.clear();
      else take({ ...this.outcomes, isWhole: true, hasGaps: true }); // what is not known stays blank
      this.asked = "";
    }
  }

  draw() {
    const { about, outcomes } = this;
    this.el.classList.toggle("idle", !about);
    this.el.setAttribute("aria-busy", String(Boolean(about) && !outcomes.isWhole));
    setText(this.words, about ? captionOf(outcomes, about) : HINT);
    put(this.band, about && outcomes.stretches.map((stretch) => boxOf(stretch, about.geometry, about.run)));
  }
}

/**
 * @param {Stretch} stretch
 * @param {Geometry} geometry
 * @param {Run} run
 */
function boxOf({ from, to, words, sign }, geometry, run) {
  const left = geometry.xOf(run.start + from);
  const width = geometry.xOf(run.start + to) - left;
  const glyph = { yes: "✓", no: "✕" }[sign] ?? "…";
  const el = h(`span.${sign}`, {}, [`${glyph} ${words}`, words, glyph].find((text) => widthOf(text, 12) < width - 8));
  Object.assign(el.style, { left: `${left}px`, width: `${Math.max(width, NARROWEST)}px`, zIndex: width < NARROWEST ? 1 : 0 });
  return el;
}

/**
 * captionOf says what is dragged, which plan the strip is about, and whether other plans change.
 * @param {Outcomes} outcomes
 * @param {{part: Part, geometry: Geometry, run: Run}} about
 */
function captionOf(outcomes, { part, geometry, run }) {
  const { others = [], isWhole } = outcomes;
  const titleOf = (/** @type {string | undefined} */ plan) => `“${run.plans.get(plan)?.at(Infinity).title ?? plan}”`;
  const subject = run.plans.size > 1 || others.length ? `${part.name}, for ${titleOf(geometry.plan)}` : part.name;
  const own = `${subject}: ${sentenceOf(outcomes, run)}`;
  if (!isWhole || !others.length) return own;
  const rest = others.length > 1 ? ` and ${count(others.length - 1, "more plan")}` : "";
  return `${own} The time matters for ${titleOf(others[0])}${rest}.`;
}

/**
 * sentenceOf tells the edges.
 * @param {Outcomes} outcomes
 * @param {Run} run
 */
function sentenceOf({ stretches, isWhole, hasGaps, others }, run) {
  if (!isWhole) return "trying other times …";
  if (!stretches.length) return "no other times could be tried.";
  const isConstant = stretches.length === 1 && !hasGaps;
  if (isConstant && others) return `${stretches[0].words} at all the times tried.`;
  if (isConstant) return `none of the times tried changes the outcome (${stretches[0].words}).`;
  const time = (/** @type {number} */ at) => when(run.start + at, run);
  if (hasGaps) return `${stretches.map(({ from, to, words }) => `${words} from ${time(from)} to ${time(to)}`).join("; ")}. The rest is not known.`;
  return `${stretches.map(({ to, words }, i) => (i < stretches.length - 1 ? `${words} up to ${time(to)}` : words)).join("; then ")}.`;
}
