// A modal dialog, as all pages show it.

import { h } from "./dom.js";

/**
 * dialog shows something above the page, until the reader presses Escape or Close.
 * @param {string} title
 * @param {...unknown} content
 * @returns {HTMLDialogElement}
 */
export function dialog(title, ...content) {
  const el = h("dialog", { "aria-labelledby": "dialog-title", onclose: () => el.remove(), onclick: (/** @type {Event} */ e) => e.target === el && el.close() },
    h("div.inside", {}, h("header", { role: "none" }, h("h2", { id: "dialog-title" }, title), h("button.btn", { type: "button", onclick: () => el.close() }, "Close")), content));
  document.body.append(el);
  el.showModal();
  return el;
}
