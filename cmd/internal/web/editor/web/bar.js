// The bar at the top of the page. In a narrow window, one menu has all its commands.

import { h } from "../../shared/dom.js";

/** @typedef {{words: string, note?: string, run: () => void}} Command */

/**
 * menu returns a button with a list of commands.
 * @param {string} kind
 * @param {string} label
 * @param {Command[]} commands
 */
function menu(kind, label, commands) {
  const summary = h("summary.btn.plain", {}, label, h("span", { "aria-hidden": "true" }, "▾"));
  const close = () => {
    el.open = false;
    summary.focus();
  };
  const el = h(`details.menu.${kind}`, { onkeydown: (/** @type {KeyboardEvent} */ e) => {
    if (e.key !== "Escape" || !el.open) return;
    e.stopPropagation();
    close();
  } }, summary, h("ul.card", {}, commands.map(({ words, note, run }) => h("li", {}, h("button", { type: "button", onclick: () => {
    close();
    run();
  } }, words, note ? h("span.sub", {}, note) : null)))));
  for (const type of ["pointerdown", "focusin"]) document.addEventListener(type, (e) => el.contains(e.target) || (el.open = false));
  return el;
}

/**
 * bar returns the bar.
 * @param {{title: HTMLElement, views: HTMLElement[], state: HTMLElement, edit: HTMLElement, manual?: string,
 *   file: Command[], exports: Command[], more: Command[], narrow: Command[]}} parts
 */
export function bar({ title, views, state, edit, manual, file, exports, more, narrow }) {
  const button = (/** @type {Command} */ { words, note, run }) => h("button.btn.plain.wide", { type: "button", title: note, onclick: run }, words);
  const toManual = manual ? [{ words: "Manual", run: () => open(manual) }] : [];
  return h("header.bar", {}, h("span.brand", {}, "Parley"), title, h("span.views", { role: "group", "aria-label": "View" }, views),
    menu("wide", "File", file), menu("wide.exports", "Export", exports), state, h("span.gap"), more.map(button),
    manual && h("a.btn.plain.wide", { href: manual, target: "_blank" }, "Manual"),
    menu("narrow", "File", [...file, ...more, ...exports, ...narrow, ...toManual]), edit, h("i.loading", { "aria-hidden": "true" }));
}
