// A party's cell in the matrix, and its menu: what the party makes of the value in this draft.

import { h } from "../../shared/dom.js";
import { sign } from "../../shared/outcome.js";

/** @import {Cell} from "./types.js" */

const POSITIONS = [["unknown", "nothing is recorded"], ["accepts", "known to suit it"], ["refuses", "a red line"],
  ["needs", "no consent without it"], ["unsure", "an unconfirmed limit"]];

/** @type {Cell} */
const UNKNOWN = { kind: "unknown", text: "unknown" };

/**
 * partyCell returns a cell. With choose, it opens the menu.
 * @param {Cell | undefined} cell
 * @param {string} about the party and the value
 * @param {((position: string) => void) | null} choose
 */
export function partyCell(cell, about, choose) {
  const { kind, text, position = "unknown" } = cell ?? UNKNOWN;
  const words = h(`span.${kind}`, {}, kind === "refuses" ? sign("no") : null, text, position === "unsure" ? h("small", {}, " ? unsure") : null);
  if (!choose) return h("td.p", {}, words);
  const button = h("button.cell", { type: "button", tabindex: -1, "aria-haspopup": "menu", "aria-description": about, onclick: () => menu(button, about, position, choose) }, words);
  return h("td.p", {}, button);
}

/**
 * @param {HTMLElement} button
 * @param {string} about
 * @param {string} now
 * @param {(position: string) => void} choose
 */
function menu(button, about, now, choose) {
  const close = () => {
    el.hidePopover();
    button.focus();
  };
  const items = POSITIONS.map(([position, means]) => h("button", { type: "button", role: "menuitemradio", tabindex: -1, "aria-checked": String(position === now), onclick: () => {
    close();
    if (position !== now) choose(position);
  } }, position, " ", h("span.sub", {}, means)));
  const onkeydown = (/** @type {KeyboardEvent} */ e) => {
    const by = { ArrowDown: 1, ArrowUp: items.length - 1 }[e.key];
    e.stopPropagation(); // these keys mean other things in the page
    if (by) items[(items.indexOf(e.target) + by) % items.length].focus();
    else if (e.key === "Escape" || e.key === "Tab") close();
    else return;
    e.preventDefault();
  };
  const el = h("div.positions.card", { popover: "auto", onkeydown, ontoggle: (/** @type {ToggleEvent} */ e) => e.newState === "closed" && el.remove() },
    h("p.sub", { "aria-hidden": "true" }, about), h("div", { role: "menu", "aria-label": about }, items));
  button.closest("main")?.append(el);
  el.showPopover();
  const box = button.getBoundingClientRect();
  el.style.left = `${Math.max(8, Math.min(box.left, innerWidth - el.offsetWidth - 8))}px`;
  el.style.top = `${box.bottom + el.offsetHeight > innerHeight ? Math.max(8, box.top - el.offsetHeight) : box.bottom}px`;
  items[POSITIONS.findIndex(([position]) => position === now)].focus();
}
