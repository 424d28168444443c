// The text of a version, and the card in which a click on the bar, a value or a band opens it.

import { h, put } from "../dom.js";
import { crosses } from "../labels.js";
import { place } from "./layout.js";

/** @import {Geometry} from "./drawing.js" */
/** @import {Band, PlanText, Run, Span} from "./types.js" */
/** @typedef {{plan?: string, version?: number}} Which */

/**
 * @param {Run} run
 * @param {Which} which
 * @returns {PlanText | undefined}
 */
export function textOf(run, { plan, version }) {
  return run.course.texts.find((text) => text.plan === plan && text.version === version);
}

/**
 * articlesOf lists the terms and provisions of a version, and marks what it has changed.
 * @param {Run} run
 * @param {Which} which
 */
export function articlesOf(run, which) {
  const { articles = [], provisions = [], changed = [], version } = textOf(run, which) ?? {};
  const item = (/** @type {string} */ words) => h("li", {}, words, changed.includes(words) && h("span.sub", {}, ` (new in v${version})`));
  const all = [...articles, ...changed.filter((words) => !articles.includes(words))];
  const terms = all.length > 0 && h("ul.articles", {}, all.map(item));
  if (provisions.length === 0) return terms;
  const list = h("ul.provisions", {}, provisions.map((words) => h("li", {}, words)));
  return h("div", {}, terms, h("div.sub", {}, "Provisions"), list);
}

/**
 * around returns a clip path with a hole for each mark in a box, so that the pointer reaches the marks.
 * @param {import("../labels.js").Box} box
 * @param {Geometry["marks"]} marks
 */
function around(box, marks) {
  const holes = marks.map((mark) => mark.box).filter((other) => crosses(box, other))
    .map(({ left, top, right, bottom }) => `M${left - box.left} ${top - box.top}h${right - left}v${bottom - top}h${left - right}z`);
  const withOutline = `M-6 -6H${box.right - box.left + 6}V${box.bottom - box.top + 6}H-6z`;
  return holes.length ? `path(evenodd, "${withOutline}${holes.join("")}")` : "";
}

/** @param {Span} span */
function versionOf({ version, kind }) {
  return `version ${version}, ${kind.replace("-", " ")}`;
}

/**
 * copyOf says what the node of a band has.
 * @param {Run} run
 * @param {Span & Partial<Band>} band
 */
function copyOf(run, band) {
  if (band.stored) {
    const stored = `stored version ${band.stored}, but has not applied it${band.restarted ? " since its restart" : ""}`;
    return band.version ? `${stored}. It has applied ${versionOf(band)}` : stored;
  }
  if (band.version) return versionOf(band);
  return run.seesDisks ? "no copy of this plan" : "not applied this plan";
}

export class Texts {
  /** @param {boolean} hasBar false if another page takes the clicks on the bar */
  constructor(hasBar) {
    this.hasBar = hasBar;
    this.buttons = h("div");
    this.card = h("div.card.answer-detail.text-card", { role: "status", tabindex: -1, hidden: true });
    const onkeydown = (/** @type {KeyboardEvent} */ e) => this.key(e);
    const onfocusout = (/** @type {FocusEvent} */ e) => { this.card.hidden ||= e.relatedTarget !== this.card; };
    this.el = h("div", { onkeydown, onfocusout }, this.buttons, this.card);
  }

  /**
   * draw keeps the buttons, so that one keeps the focus while a cluster runs.
   * @param {Run} run
   * @param {Geometry} geometry
   */
  draw(run, { spans, bands, values, marks, width }) {
    const parts = spans.filter(({ span, box }) => this.hasBar && span.plan && box.right > box.left);
    /** @type {(Geometry["spans"][number] & {name?: string})[]} */
    const all = [...parts, ...bands, ...values.filter(({ box }) => box.right > box.left)];
    all.forEach(({ span, lane, box, name }, i) => {
      const button = this.buttons.children[i] ?? this.buttons.appendChild(h("button.opens-text", { type: "button" }));
      const version = name ? `version ${span.version}` : versionOf(span);
      const title = lane ? `${lane.name}'s node has ${copyOf(run, span)}` : `Terms of ${version}`;
      button.setAttribute("aria-label", name ? `${name}. ${title}` : title);
      button.title = name ?? "";
      place(button, box);
      button.style.clipPath = around(box, marks);
      button.onclick = () => {
        button.focus(); // WebKit gives a button no focus at a click
        put(this.card, h("b", {}, title), articlesOf(run, span));
        Object.assign(this.card.style, { top: `${box.bottom + 4}px`, left: "0" });
        this.card.hidden = false;
        this.card.style.left = `${Math.min(box.left, width - this.card.offsetWidth)}px`;
      };
    });
    for (const button of [...this.buttons.children].slice(all.length)) button.remove();
  }

  /** @param {KeyboardEvent} e */
  key(e) {
    if (e.key !== "Escape" || this.card.hidden) return;
    e.stopPropagation();
    this.card.hidden = true;
  }
}
