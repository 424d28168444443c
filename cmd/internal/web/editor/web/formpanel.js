// The side panel of the tab Run. It has the open form and, below it, what the form's step did in the run.

import { h, put } from "../../shared/dom.js";
import { listOf, rowsOfStep } from "../../shared/run/details.js";
import { INSTRUCTIONS } from "./taskhint.js";

/** @import {Run} from "../../shared/run/types.js" */
/** @import {StepForm} from "../../shared/stepform.js" */
/** @import {Played} from "./types.js" */

export class FormPanel {
  /** @param {StepForm} form */
  constructor(form) {
    this.form = form;
    this.rows = h("div.told-rows", { role: "status" });
    this.help = h("ul", {}, INSTRUCTIONS.map((words) => h("li", {}, words)));
    const idle = h("div.idle", {}, h("h2", {}, "Change the scenario"),
      h("p", {}, "Click a move or a fault to edit it here."), this.help);
    const close = h("button.btn.plain.close", { type: "button", "aria-label": "Close", onclick: () => form.cancel() }, "✕");
    const onkeydown = (/** @type {KeyboardEvent} */ e) => e.key === "Escape" && form.cancel() && e.stopPropagation();
    this.el = h("aside.panel", { "aria-label": "Edit", tabindex: 0, onkeydown }, idle, close, form.el, this.rows);
  }

  /**
   * @param {Played} played
   * @param {Run} run
   */
  show(played, run) {
    this.help.hidden = Boolean(played.isTask); // an exercise allows only some of the gestures
    this.form.show(played, run);
    const step = this.form.subject?.step;
    put(this.rows, step !== undefined && listOf(run, rowsOfStep(run, step)));
  }
}
