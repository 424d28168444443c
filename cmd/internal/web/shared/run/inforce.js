// The terms of all agreements that are in force at a moment.

import { h, put } from "../dom.js";

/** @import {Run, TermRow, Terms} from "./types.js" */

export class InForce {
  constructor() {
    this.el = h("section.card.in-force-terms", { hidden: true });
    /** @type {Terms | undefined} */
    this.shown = undefined;
  }

  /**
   * @param {Run} run
   * @param {number} moves how many are in the record at the moment
   */
  show(run, moves) {
    /** @type {Terms} */
    const terms = run.terms.at(moves);
    if (terms === this.shown) return;
    this.shown = terms;
    this.el.hidden = !terms.rows.length;
    if (this.el.hidden) return put(this.el);
    const hasIndexes = !run.political && terms.rows.some((row) => row.index);
    const heads = ["Term", "Value", "Agreement", ...(hasIndexes ? ["Index"] : []), "Until"];
    const table = h("table", {},
      h("thead", {}, h("tr", {}, heads.map((text) => h("th", { scope: "col" }, text)))),
      h("tbody", {}, terms.rows.map((row) => rowOf(row, hasIndexes))));
    put(this.el, h("h3", {}, "Terms in force"),
      h("div.table.tall", { tabindex: 0, role: "group", "aria-label": "Terms in force" }, table),
      terms.notes.map((text) => h("p.notice", {}, text)));
  }
}

/**
 * rowOf leaves out a term that the row above has, except for a screen reader.
 * @param {TermRow} row
 * @param {boolean} hasIndexes
 */
function rowOf(row, hasIndexes) {
  return h("tr", {},
    h("th", { scope: "row", dir: "auto" }, row.sameTerm ? h("span.sr", {}, row.term) : row.term),
    h("td", { dir: "auto" }, row.value),
    h("td", {}, row.agreement),
    hasIndexes && h("td.num", {}, String(row.index ?? "")),
    h("td", {}, row.until));
}
