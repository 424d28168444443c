// The form that asks for more time: for a vote, an agreement or an obligation.

import { buttons, row } from "../../shared/controls.js";
import { h } from "../../shared/dom.js";
import { field } from "./moveform.js";

/** @import {Command} from "./commands.js" */
/** @import {Draft} from "./moveform.js" */
/** @typedef {{text: string, subject?: string, for?: string, version?: number, by?: string[]}} Extension see offers.go */

/**
 * extendCommand always names the length, so that it cannot agree to a request that the page has not shown.
 * @param {{subject?: string, version?: number}} what
 * @param {string} length
 * @param {string} capital
 * @returns {Command}
 */
export function extendCommand({ subject, version }, length, capital) {
  const ofVote = version ? [["version", String(version)]] : [];
  return { verb: "extend", subject, flags: [["for", length], ...ofVote, ["as", capital]] };
}

export class ExtendForm {
  label = "Ask";

  /**
   * @param {Draft} draft
   * @param {() => void} onchange
   */
  constructor(draft, onchange) {
    this.draft = draft;
    this.onchange = onchange;
  }

  get problem() {
    return this.draft.length.trim() ? "" : "Give a duration, such as 2d, or a date.";
  }

  /** @param {string} capital */
  command(capital) {
    return extendCommand(this.draft, this.draft.length.trim(), capital);
  }

  /** @param {Partial<Draft>} changes */
  change(changes) {
    this.draft = { ...this.draft, ...changes };
    this.onchange();
  }

  /**
   * @param {unknown} _
   * @param {string} name that of the capital
   */
  rows(_, name) {
    const { plan, extensions, subject, length } = this.draft;
    const options = extensions.map((one) => ({ id: one.subject, name: one.text }));
    return [
      h("h2", {}, `${name} asks for more time on ${plan}`),
      row("For", buttons("subject", options, [subject], (id) => this.change({ subject: id }))),
      row(field("Extend by", length, (text) => this.change({ length: text }), { placeholder: "such as 2d, or a date" })),
    ];
  }
}
