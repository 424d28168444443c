// The rows of a long text in groups, of which the undisputed ones are folded.

import { h } from "../../shared/dom.js";

/** @import {Group} from "./types.js" */

/**
 * grouped returns the bodies of a table. The rows of a folded group are made when it is opened.
 * @param {Group[]} groups
 * @param {number} columns
 * @param {Set<string>} opened the ids of the folded groups that the reader has opened
 * @param {(term: string) => HTMLElement | undefined} rowOf
 * @returns {HTMLElement[]}
 */
export function grouped(groups, columns, opened, rowOf) {
  return groups.map(({ id, title, note, terms, folded }) => {
    const words = [h("b", {}, title), " ", h("span", {}, note)];
    const button = h("button", { type: "button", onclick: () => {
      if (!opened.delete(id)) opened.add(id);
      fill();
    } }, words);
    const head = h(`tr.group${folded ? ".folds" : ""}`, {}, h("th", { scope: "rowgroup", colspan: columns }, folded ? button : words));
    const body = h(`tbody.${id}`, {}, title ? head : null);
    const fill = () => {
      const open = !folded || opened.has(id);
      button.setAttribute("aria-expanded", String(open));
      for (const row of body.querySelectorAll("tr:not(.group)")) row.remove();
      if (open) body.append(...terms.map(rowOf).filter(Boolean));
    };
    fill();
    return body;
  });
}

/**
 * inOrder returns one group without a title.
 * @param {{term: string}[]} lines
 * @returns {Group[]}
 */
export function inOrder(lines) {
  return [{ id: "all", title: "", note: "", terms: lines.map((line) => line.term) }];
}
