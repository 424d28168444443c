// The switch that makes each vote and each commit a step of the player, and buttons to go one step.

import { h, setText } from "./dom.js";

export class Stepper {
  /**
   * @param {(on: boolean) => void} onswitch
   * @param {(by: number) => void} go
   */
  constructor(onswitch, go) {
    this.box = h("input", { type: "checkbox", onchange: () => onswitch(this.on) });
    this.note = h("span.sub");
    const button = (/** @type {string} */ words, /** @type {number} */ by) => h("button.btn", { type: "button", "aria-label": `${words} step`, onclick: () => go(by) }, words);
    this.el = h("div.stepper", {}, button("Previous", -1), button("Next", 1), (this.label = h("label", {}, this.box, "Stop at each Raft vote and commit")), this.note);
  }

  /** @returns {boolean} */
  get on() {
    return this.box.checked;
  }

  /** @param {{details: unknown[], detailsLeftOut: number, still: boolean}[]} runs */
  show(runs) {
    const leftOut = Math.max(...runs.map((run) => run.detailsLeftOut));
    this.el.hidden = runs.every((run) => run.still);
    this.label.hidden = !runs.some((run) => run.details.length);
    setText(this.note, this.on && leftOut ? `Too many steps to show: ` +
      `${leftOut} were omitted (follower commits first, then the latest steps).` : "");
  }
}
