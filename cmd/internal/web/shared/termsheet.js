// The sheet on which the terms of a proposal or an amendment are added, changed and dropped.

import { h } from "./dom.js";
import { buttons, field, row } from "./controls.js";

/** @import {Handle, Played} from "../editor/web/types.js" */
/** @typedef {{term: string, value: string, drop?: boolean}} Setting */
/** @typedef {Played["terms"][number]} Term */

const MOST_VALUES = 5;

export class TermSheet {
  /** @param {(setting: Setting) => void} choose */
  constructor(choose) {
    this.choose = choose;
    /** @type {Map<string, Term>} the rows as they first were, so that none moves under the pointer */
    this.shown = new Map();
    this.added = { term: "", value: "" }; // a new term, until the file has it
  }

  /**
   * @param {Pick<Played, "terms" | "isTask">} played
   * @param {Partial<Handle>} handle
   */
  rows({ terms, isTask }, handle) {
    const isSet = (/** @type {{id: string}} */ { id }) => Object.hasOwn(handle.set ?? {}, id) || handle.dropped?.includes(id);
    for (const term of [...terms.filter(isSet), ...terms]) {
      if (!this.shown.has(term.id)) this.shown.set(term.id, term);
    }
    return [h("div.term-sheet", {}, [...this.shown.values()].map((term) => this.termRow(term, handle))), !isTask && this.newRow(terms)];
  }

  /**
   * @param {Term} term
   * @param {Partial<Handle>} handle
   */
  termRow({ id, name, values }, { verb, set = {}, dropped = [] }) {
    const isAmendment = verb === "amend";
    const isDropped = dropped.includes(id);
    const now = Object.hasOwn(set, id) ? set[id] : "";
    const setTo = (/** @type {string} */ value) => this.choose({ term: id, value });
    const unset = isDropped ? "dropped" : "unchanged";
    const label = field(name, now, setTo, isAmendment ? unset : "not included");
    label.lastChild.name = `term ${id}`; // a term can be called like another field
    const onclick = () => this.choose({ term: id, value: "", drop: isAmendment && !isDropped });
    const words = isDropped ? "Keep" : "Drop";
    const drop = h("button.btn", { type: "button", name: `drop ${id}`, "aria-label": `${words} ${name}`, onclick }, words);
    drop.classList.toggle("unused", !isAmendment && !now);
    return row(label, drop, buttons(`value ${id}`, values.slice(0, MOST_VALUES), [now], setTo));
  }

  /** @param {Played["terms"]} terms */
  newRow(terms) {
    const enter = (/** @type {"term" | "value"} */ key) => (/** @type {string} */ typed) => {
      this.added[key] = typed;
      const { term, value } = this.added;
      const known = terms.find(({ name }) => name.toLowerCase() === term.toLowerCase());
      if (term && value) this.choose({ term: known?.id ?? term, value });
    };
    return h("p.opts.new-term", {}, field("New term", this.added.term, enter("term"), "name"),
      field("with the value", this.added.value, enter("value"), "in your own words"), h("span.sub", {}, "Press Enter to add it."));
  }

  /** written empties the row of a new term that is in the file now. */
  written() {
    if (this.added.term && this.added.value) this.added = { term: "", value: "" };
  }
}
