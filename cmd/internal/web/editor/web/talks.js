// "Let them bargain": the button that makes the capitals draft texts of their own, and how that went.

import { Bargaining } from "../../shared/bargaining.js";
import { h, put, setText } from "../../shared/dom.js";

/** @import {Talks} from "../../shared/bargaining.js" */
/** @typedef {{possible?: boolean, active?: boolean, talks?: Talks}} State see bargain.go */

export class TalksPane {
  /** @param {(stop: boolean) => void} change rewrites the file, so that the capitals bargain or no longer do */
  constructor(change) {
    this.stops = false;
    this.shape = "";
    /** @type {Bargaining | undefined} */
    this.shown = undefined;
    this.button = h("button.btn", { type: "button", onclick: () => change(this.stops) });
    this.offer = h("p.bargain", { hidden: true }, this.button);
    this.el = h("div.bargained", { hidden: true });
  }

  /**
   * set takes a new answer of the engine.
   * @param {State | undefined} state
   * @param {boolean} fixed whether the file belongs to an exercise, which says itself who bargains
   * @returns {void}
   */
  set({ possible = false, active = false, talks } = {}, fixed) {
    this.stops = active && !possible;
    this.offer.hidden = fixed || !(possible || active);
    setText(this.button, this.stops ? "Stop bargaining" : "Let them bargain");
    this.button.title = this.stops ? "The parties are drafting on their own. Click a value to change the draft that they start from."
      : "Would the parties find a deal on their own? Each says what it dislikes most, and they take turns revising a private draft.";
    const shape = JSON.stringify(talks ?? null);
    if (shape === this.shape) return;
    this.shape = shape;
    this.shown = talks && new Bargaining(talks);
    this.el.hidden = !talks;
    put(this.el, this.shown?.el);
  }

  /**
   * show draws the path up to a version.
   * @param {number} version from 1; Infinity for the last
   * @returns {void}
   */
  show(version) {
    this.shown?.show(Math.min(version, this.shown.talks.versions.length - 1));
  }
}
