// The buttons that begin a new move or fault: the + after a click on a row, and for the keys two in each row.

import { h } from "../../shared/dom.js";
import { when } from "../../shared/time.js";
import { finestUnit, onGrid, unitAt } from "./snap.js";

/** @import {Geometry} from "../../shared/run/drawing.js" */
/** @import {Lane} from "../../shared/run/frame.js" */
/** @import {Run} from "../../shared/run/types.js" */
/** @import {Played} from "./types.js" */

export class Adders {
  /** @param {(lane: Lane, from: number, to: number) => void} begin a move has no length */
  constructor(begin) {
    this.begin = begin;
    this.plus = h("button.plus", { type: "button", hidden: true }, "+");
    this.el = h("div.adders");
  }

  /**
   * draw gives the keys what a pointer does on a row. The buttons show only while they have the focus, and so they stay.
   * @param {Geometry} geometry
   * @param {Run} run
   * @param {Played} played
   */
  draw(geometry, run, played) {
    const { start, end, course } = run;
    const vote = course.spans.find((span) => span.kind === "open" && span.plan === geometry.plan) ?? { from: start, to: end };
    const middle = (vote.from + vote.to) / 2;
    const unit = unitAt(geometry, geometry.xOf(middle), finestUnit(run));
    const at = onGrid(middle, start, unit);
    const offers = geometry.lanes.flatMap((lane) => [
      { lane, to: at + unit, words: `Add a fault to ${lane.name}’s node`, isAllowed: played.lanes[lane.capital]?.fault },
      { lane, to: at, words: `Add a move by ${lane.name}`, isAllowed: played.lanes[lane.capital]?.answer },
    ]).filter((offer) => offer.isAllowed);
    offers.forEach(({ lane, to, words }, i) => {
      const el = this.el.children[i] ?? this.el.appendChild(h("button.btn", { type: "button" }));
      el.textContent = words;
      el.onclick = () => this.begin(lane, at, to);
      Object.assign(el.style, { left: `${geometry.left}px`, top: `${lane.y - 16}px` });
    });
    for (const el of [...this.el.children].slice(offers.length)) el.remove();
  }

  /**
   * @param {Lane} lane
   * @param {number} x
   * @param {number} at
   * @param {Run} run
   */
  offer(lane, x, at, run) {
    this.plus.hidden = false;
    this.plus.setAttribute("aria-label", `Add a move by ${lane.name}, ${when(at, run)}`);
    this.plus.onclick = () => this.begin(lane, at, at);
    Object.assign(this.plus.style, { left: `${x}px`, top: `${lane.y}px` });
  }
}
