// The forms of a move and of a fault. A new step is written only once its kind is chosen, and all else that it needs.

import { h } from "../../shared/dom.js";
import { clock, day, midnight, when } from "../../shared/time.js";
import { buttons, field, row, select, textInput, toggles } from "../../shared/controls.js";
import { nounOf } from "./parts.js";
import { TermSheet } from "../../shared/termsheet.js";

/** @import {Run} from "../../shared/run/types.js" */
/** @import {StepForm} from "../../shared/stepform.js" */
/** @import {Handle, Played} from "./types.js" */
/** @typedef {Partial<Handle> & {term?: string, value?: string, drop?: boolean}} Choice */

/** @type {Record<string, string>} */
const MOVES = { consent: "consents", veto: "vetoes", object: "objects", abstain: "abstains", propose: "proposes", amend: "amends" };
const PROMPTS = ["read", "snapshot"]; // they are edited like faults, but are none

/**
 * lengthOf writes seconds as a script does: 1d12h.
 * @param {number} seconds
 */
function lengthOf(seconds) {
  const counts = [Math.floor(seconds / 86400), Math.floor(seconds / 3600) % 24, Math.floor(seconds / 60) % 60, Math.floor(seconds) % 60];
  return counts.map((n, i) => (n ? n + ["d", "h", "min", "s"][i] : "")).join("") || "0h";
}

/**
 * causeOf names what a reaction waits for.
 * @param {string} [verb] of the move, if it waits for one
 */
function causeOf(verb) {
  if (!verb || !(verb in MOVES)) return "its condition is met";
  const noun = nounOf(verb);
  return `${/^[aeiou]/.test(noun) ? "an" : "a"} ${noun}`;
}

const AS_DAY = 1; // see scenarios.Notation

/**
 * timeOf writes a time as a script with some notation does: 1d12h, day 2 12:00 or 2025-03-02 12:00.
 * @param {number} since seconds
 * @param {Run} run
 * @param {number} [notation]
 */
function timeOf(since, run, notation) {
  if (!notation) return lengthOf(since);
  const at = run.start + since;
  const [date] = new Date((at + run.zone) * 1000).toISOString().split("T");
  const word = notation === AS_DAY ? day(at, { ...run, dating: 0 }).toLowerCase() : date;
  return at === midnight(at, run) ? word : `${word} ${clock(at, run)}`;
}

/**
 * blank returns the handle of a step that is not in the file yet. With a length, it is a fault.
 * @param {import("./types.js").Draft} draft
 * @param {Run} run
 * @param {number} [notation]
 * @returns {Handle}
 */
export function blank({ capital, plan, at, length, verbs }, run, notation) {
  const times = { atWord: timeOf(at, run, notation), forWord: length ? lengthOf(length) : "" };
  return { line: 0, verb: "", isFault: Boolean(length), nodes: [capital], plan, verbs, locked: {}, ...times };
}

export class StepSubject {
  /**
   * @param {StepForm} form
   * @param {Handle} handle
   * @param {number} [step] its index in the script, if it has one
   */
  constructor(form, handle, step) {
    this.form = form;
    this.handle = handle;
    this.step = step;
    this.name = PROMPTS.includes(handle.verb) ? "The step" : handle.isFault ? "The fault" : "The move";
    /** @type {Choice} */
    this.chosen = {};
    this.sheet = new TermSheet((setting) => this.choose({ drop: false, ...setting }));
    this.answered = handle.plan; // the plan that it returns to, if it becomes a proposal and then another move
    /** @type {string | undefined} the plan that it has proposed, or that the user has picked for it */
    this.picked = handle.verb === "propose" ? handle.plan : undefined;
    this.isSent = false; // a new step is on its way into the file
    this.isBehind = false; // more was chosen meanwhile
  }

  get now() {
    return { ...this.handle, ...this.chosen };
  }

  get isOneWay() {
    return this.handle.isOneWay && this.now.verb === "cut";
  }

  /**
   * choose writes a choice into the file, or says what is still missing.
   * @param {Choice} choice
   */
  choose(choice) {
    if (this.now.verb !== "propose") this.answered = this.now.plan;
    else if (choice.verb && choice.verb !== "propose") this.chosen.plan = this.answered;
    Object.assign(this.chosen, choice);
    this.picked = choice.plan ?? this.picked;
    if (choice.verb === "propose" && this.picked) this.chosen.plan = this.picked;
    const missing = this.missing();
    this.form.say(missing);
    setTimeout(() => this.form.redraw()); // a field that is left has not passed on the focus yet
    if (missing || !this.now.verb) return;
    const { verb, nodes, plan, term, value, drop, atWord, forWord } = this.now;
    const newPlan = verb === "propose" && !this.picked;
    const setting = value === undefined ? {} : { term, value, drop };
    const what = { verb, nodes, plan, newPlan, citing: this.chosen.citing, ...setting };
    this.isBehind = this.isSent && this.step === undefined;
    if (this.isBehind) return;
    this.isSent = true;
    delete this.chosen.value; // so that no other verb or plan gets it
    if (this.step === undefined) this.form.hooks.commit({ do: "add", ...what, typed: atWord, typedFor: forWord });
    else this.form.hooks.commit({ do: "turn", step: this.step, ...what });
  }

  /** @param {Played} played */
  written({ step, steps }) {
    this.step = step;
    this.handle = steps[step] ?? this.handle;
    if (this.now.verb === "propose") delete this.chosen.plan; // the engine can have given it another
    if (this.handle.verb === "propose") this.picked = this.handle.plan;
    delete this.chosen.atWord;
    delete this.chosen.forWord;
    this.sheet.written();
    if (this.isBehind) this.choose({});
    else delete this.chosen.citing;
  }

  /** refused goes back to what the file has. A new step keeps all but its kind, and an amendment waits for another value. */
  refused() {
    const { verb } = this.chosen;
    delete this.chosen.value;
    const kept = this.step === undefined ? { ...this.chosen, verb: "" } : {};
    this.chosen = verb === "amend" ? { ...kept, verb } : kept;
    this.isSent = false;
  }

  missing() {
    const { verb, nodes, value, isFault, plan } = this.now;
    if (!nodes.length) return "Choose a capital.";
    if (this.isOneWay) return nodes.length < 2 ? "Choose the link's destination." : "";
    if (verb === "cut" && nodes.length !== 2) return "Choose the two ends of the link.";
    if (!isFault && verb in MOVES && !plan) return "The file has no plan yet. Click YAML to add one.";
    return verb === "amend" && this.handle.verb !== "amend" && value === undefined ? "Give a term a new value, or drop one." : "";
  }

  /**
   * @param {Played} played
   * @param {Run} run
   */
  rows(played, run) {
    if (this.step !== undefined) this.handle = played.steps[this.step];
    if (!this.handle) return undefined;
    if (!this.handle.isFault && this.step === undefined) this.handle.plan ??= played.plans[0]?.id;
    const { verb, isFault, locked, line } = this.now;
    const verbs = locked.turn ? [] : this.handle.verbs;
    const hasKinds = verbs.some((id) => id !== this.handle.verb);
    const kinds = (hasKinds ? verbs : []).map((id) => ({ id, name: MOVES[id] ?? nounOf(id) }));
    const isFree = !verb || verbs.includes(verb);
    const noun = isFault ? "A fault" : "A move";
    const remove = () => this.form.hooks.commit({ do: "remove", step: this.step });
    return [
      h("h2", {}, isFree && hasKinds ? noun : `The ${nounOf(verb)}`),
      hasKinds && row(buttons("verb", kinds, [verb], (id) => this.choose({ verb: id }))),
      isFree && this.nodeRows(played, run),
      isFree && this.termRows(played, run),
      row(isFree && !isFault && select("Plan", this.plans(played), this.now.plan, (plan) => this.choose({ plan })), this.times(run),
        line > 0 && [!locked.remove && h("button.btn", { type: "button", name: "remove", onclick: remove }, "Remove"), this.form.lineLink(line)]),
    ];
  }

  /**
   * @param {Played} played
   * @param {Run} run
   */
  nodeRows({ lanes }, run) {
    const { verb, nodes, isFault } = this.now;
    const leader = nodes.filter((id) => !run.capitals.some((one) => one.id === id)).map((id) => ({ id, name: `the ${id}` }));
    const all = [...run.capitals.filter((_, c) => !lanes[c]?.isFixed), ...leader];
    if (!this.isOneWay) {
      const choose = (/** @type {string[]} */ ids) => this.choose({ nodes: verb === "cut" ? ids.slice(-2) : ids });
      return row(isFault ? "on" : "by", toggles(all, nodes, choose), verb === "partition" && "against the rest");
    }
    const [from, ...to] = nodes;
    const chooseSender = (/** @type {string} */ id) => this.choose({ nodes: [id, ...to.map((one) => (one === id ? from : one))] });
    return [row("from", buttons("from", all, [from], chooseSender)),
      row("to", toggles(all.filter(({ id }) => id !== from), to, (ids) => this.choose({ nodes: [from, ...ids] })))];
  }

  /**
   * plans returns those that the move can be about. No two steps propose the same one.
   * @param {Played} played
   */
  plans({ plans, steps, isTask }) {
    if (this.now.verb !== "propose" || isTask) return plans;
    return plans.filter(({ id }) => id === this.now.plan || !steps.some((step) => step.verb === "propose" && step.plan === id));
  }

  /**
   * @param {Played} played
   * @param {Run} run
   */
  termRows(played, run) {
    const { verb, citing = [] } = this.now;
    const isWritten = verb === this.handle.verb;
    if (verb === "amend") return this.sheet.rows(played, isWritten ? this.handle : { verb });
    if (!isWritten || played.isTask) return null;
    if (verb === "propose") return [this.nameRow(played), this.sheet.rows(played, this.handle), this.rivalsRow(played)];
    const terms = verb === "veto" || verb === "object" ? this.citable(played, run) : [];
    const cite = (/** @type {string[]} */ ids) => this.choose({ citing: ids });
    return terms.length > 0 && h("div.term-sheet", {}, row("citing", toggles(terms, citing, cite, "citing")));
  }

  /** @param {Played} played */
  nameRow({ plans }) {
    const name = plans.find(({ id }) => id === this.handle.plan)?.name ?? "";
    const rename = (/** @type {string} */ title) => {
      if (title) this.form.hooks.commit({ do: "turn", step: this.step, verb: "propose", title });
      else this.form.say("Give the plan a name.", true);
    };
    return h("div.name-of-plan", {}, row(field("Plan name", name, rename)));
  }

  /**
   * rivalsRow offers the plans of the same kind: only those can be rivals.
   * @param {Played} played
   */
  rivalsRow({ plans }) {
    const { plan, rivals = [] } = this.handle;
    const own = plans.find(({ id }) => id === plan);
    const others = plans.filter(({ id, kind }) => rivals.includes(id) || (id !== plan && kind === own?.kind));
    const choose = (/** @type {string[]} */ ids) => this.form.hooks.commit({ do: "turn", step: this.step, verb: "propose", rivals: ids });
    return others.length > 0 && row("rival of", toggles(others, rivals, choose, "rival"));
  }

  /**
   * citable returns the terms that the plan has at this move, and those that the move already cites.
   * @param {Played} played
   * @param {Run} run
   */
  citable({ plans, steps, terms }, { course: { marks } }) {
    const { plan, citing = [] } = this.now;
    const ids = new Set(plans.find(({ id }) => id === plan)?.terms);
    const own = marks.findIndex((mark) => mark.step?.index === this.step);
    for (const mark of own < 0 ? marks : marks.slice(0, own)) {
      const step = steps[mark.step?.index ?? -1];
      const isRecorded = mark.kind !== "waiting" && !mark.refused;
      if (!isRecorded || step?.verb !== "amend" || step.plan !== plan) continue;
      for (const id of Object.keys(step.set ?? {})) ids.add(id);
      for (const id of step.dropped ?? []) ids.delete(id);
    }
    return terms.filter(({ id }) => ids.has(id) || citing.includes(id));
  }

  /** @param {Run} run */
  times(run) {
    const { atWord, forWord, locked, isFault, isUntil, reaction } = this.now;
    const enter = (/** @type {string} */ action, /** @type {string} */ key) => !locked[action] && ((/** @type {string} */ typed) => {
      if (this.step === undefined) this.choose({ [key]: typed });
      else this.form.hooks.commit({ do: action, step: this.step, typed });
    });
    const hasLength = isFault && (Boolean(forWord) || !locked["type-for"]);
    const delay = reaction && textInput("after", reaction.afterWord, enter("type-after", "afterWord"), "0h");
    const end = textInput("for", forWord, enter("type-for", "forWord"), isUntil ? "the end" : "ever");
    return [reaction && h("label", {}, delay, ` after ${causeOf(reaction.verb)}`),
      (!reaction || Boolean(atWord)) && field(reaction ? "waits from" : "at", atWord, enter("type-at", "atWord")),
      hasLength && h("label", {}, isUntil ? "until " : "for ", end),
      this.step !== undefined && h("span.sub", {}, this.days(run))];
  }

  /** @param {Run} run */
  days(run) {
    const span = run.course.spans.find((one) => !one.plan && one.step?.index === this.step);
    const from = span?.from ?? run.course.marks.find((one) => one.step?.index === this.step)?.at;
    const until = span && !span.open ? ` to ${when(span.to, run)}` : "";
    return from === undefined ? "" : when(from, run) + until;
  }
}
