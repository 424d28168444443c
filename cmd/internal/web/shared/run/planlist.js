// The name of each plan before its bar, and its state behind it. A click on another plan chooses that.

import { h, patch } from "../dom.js";
import { sign } from "../outcome.js";
import { BAR } from "./blocks.js";
import { place } from "./layout.js";

/** @import {Frame} from "./frame.js" */
/** @import {Plan} from "./types.js" */

export class PlanList {
  /** @param {(plan: string) => void} choose */
  constructor(choose) {
    this.choose = choose;
    this.el = h("div.plan-list", { role: "group", "aria-label": "Plans" });
  }

  /**
   * @param {Frame} frame
   * @param {Plan[]} plans as they are at the moment
   */
  show(frame, plans) {
    const focused = [...this.el.children].findIndex((el) => el === document.activeElement);
    const isOne = frame.blocks.length === 1;
    patch(this.el, frame.blocks.flatMap(({ plan, bar }) => {
      const isChosen = plan === frame.plan;
      const choice = { type: "button", "data-plan": plan, "aria-pressed": String(isChosen), onclick: () => this.choose(plan) };
      const name = h(isOne ? "p.plan-name" : "button.plan-name", isOne ? {} : choice, bar.name.join("\n"));
      const right = isChosen && !frame.isNarrow ? frame.left - 10 : frame.width;
      place(name, { left: 0, right, top: bar.head, bottom: frame.isNarrow ? bar.top : bar.bottom });
      const now = !isOne && plans.find((one) => one.plan === plan);
      const words = now && [sign(now.byFault ? "fault" : now.badgeSign), [now.badge.toLowerCase(), now.byFault].filter(Boolean).join(" · ")];
      const state = h(frame.isNarrow ? "p.sr" : "p.plan-state", {}, words);
      if (!frame.isNarrow) place(state, { left: frame.right + 16, right: frame.width, top: bar.top, bottom: bar.top + BAR });
      return [name, state];
    }));
    this.el.children[focused]?.focus({ preventScroll: true });
  }
}
