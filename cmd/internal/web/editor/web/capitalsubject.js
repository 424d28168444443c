// The form of a capital, which a click on the name of its row opens.

import { h } from "../../shared/dom.js";
import { field, row } from "../../shared/controls.js";

/** @import {Run} from "../../shared/run/types.js" */
/** @import {StepForm} from "../../shared/stepform.js" */
/** @import {Played} from "./types.js" */

export class CapitalSubject {
  /**
   * @param {StepForm} form
   * @param {string} id
   */
  constructor(form, id) {
    this.form = form;
    this.id = id;
    this.name = "The capital";
  }

  /**
   * @param {Played} _
   * @param {Run} run
   */
  rows(_, run) {
    const capital = run.capitals.find(({ id }) => id === this.id);
    if (!capital) return undefined;
    const { commit } = this.form.hooks;
    const nodes = [this.id];
    const remove = h("button.btn", { type: "button", name: "remove", onclick: () => commit({ do: "dismiss", nodes }) }, "Remove");
    const name = field("Name", capital.name, (typed) => commit({ do: "rename", nodes, typed }));
    return [h("h2", {}, this.name), row(name, remove)];
  }
}
