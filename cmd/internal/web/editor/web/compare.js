// Two drafts side by side, and the values that nobody refuses. Nothing can be changed here.

import { h } from "../../shared/dom.js";
import { sign } from "../../shared/outcome.js";
import { heading, refusers } from "./article.js";
import { grouped, inOrder } from "./groups.js";

/** @import {Compared, Comparison, Tab} from "./types.js" */

/** @param {Compared} line */
function row(line) {
  return h("tr.compared", { "data-term": line.term }, heading(line), line.values.map(({ label, by }) => h("td.d", {}, h("span", {}, h("bdi", {}, label), refusers(by)))),
    h("td.p", {}, h(line.stuck ? "span.refuses" : "span.needs", {}, line.stuck ? sign("no") : null, line.free)));
}

/**
 * compare returns the table. With more than two drafts, each head is a menu.
 * @param {Comparison} comparison
 * @param {{tabs: Tab[], ordered: boolean, opened: Set<string>, choose: (side: number, plan: string) => void}} options
 */
export function compare({ differ, drafts, lines, groups }, { tabs, ordered, opened, choose }) {
  const title = (/** @type {Tab} */ draft, /** @type {number} */ side) => tabs.length <= 2 ? h("h2", {}, draft.title)
    : h("select", { "aria-label": side ? "The draft on the right" : "The draft on the left", "data-key": `side-${side}`, onchange: (/** @type {{target: HTMLSelectElement}} */ e) => choose(side, e.target.value) },
      tabs.map((tab) => h("option", { value: tab.plan, selected: tab.plan === draft.plan }, tab.title)));
  const byTerm = new Map(lines.map((line) => [line.term, row(line)]));
  return h("table.matrix.compare", { "aria-label": "Two drafts" }, h("colgroup", {}, h("col.t"), h("col"), h("col"), h("col.p")),
    h("thead", {}, h("tr", {}, h("td", {}, h("b", {}, differ)), drafts.map((draft, side) => h("th.d", { scope: "col" }, title(draft, side), h(`p.${draft.sign}`, {}, draft.verdict))),
      h("th.p", { scope: "col" }, h("b", {}, "No known objection")))),
    grouped(groups && !ordered ? groups : inOrder(lines), 4, opened, (term) => byTerm.get(term)));
}
