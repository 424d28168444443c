// What the lecture and the puzzles both use.

import { h, setText } from "../../../shared/dom.js";

const COPIED_FOR = 2000; // ms

/**
 * sentenceOf gives an error its capital letter and its full stop.
 * @param {{message: string}} err
 */
export function sentenceOf({ message }) {
  return message.charAt(0).toUpperCase() + message.slice(1).replace(/\.?$/, ".");
}

/**
 * @param {string} classes
 * @param {string} words
 * @param {() => void} onclick
 * @param {object} [props]
 */
export function button(classes, words, onclick, props) {
  return h(`button.btn${classes}`, { type: "button", onclick, ...props }, words);
}

/**
 * copyLinkButton returns a button that copies a link to the moment that is shown.
 * @param {import("./address.js").AddressBar} addressBar
 */
export function copyLinkButton(addressBar) {
  const words = "Copy link";
  const el = button(".copy-link", words, async () => {
    const isCopied = await navigator.clipboard?.writeText(addressBar.link).then(() => true, () => false);
    if (!isCopied) {
      prompt("Copy this link:", addressBar.link); // a page from an http address has no clipboard
      return;
    }
    setText(el, "Copied");
    setTimeout(() => setText(el, words), COPIED_FOR);
  }, { "aria-live": "polite" });
  return el;
}

/** @typedef {{press?: object | false, why: string}} Offer a click, or why it is not possible */

/**
 * showOffer greys a button without disabling it, so that it keeps the focus and a click can give the reason.
 * @param {HTMLElement} el
 * @param {Offer} offer
 */
export function showOffer(el, { press, why }) {
  el.title = why;
  el.setAttribute("aria-disabled", String(!press));
}

/**
 * fitSentence makes the letters of a long sentence smaller, so that nothing on the stage moves.
 * @param {HTMLElement} sentence
 */
export function fitSentence(sentence) {
  const room = /** @type {HTMLElement} */ (sentence.parentElement).clientHeight;
  for (const size of ["", "long", "longest"]) {
    sentence.className = size;
    if (sentence.offsetHeight <= room) return;
  }
}

/**
 * keepingFocus draws a part again, and gives the focus to the element with the same data-key, or else to another.
 * @param {HTMLElement} part
 * @param {() => void} draw
 * @param {() => HTMLElement} otherwise
 */
export function keepingFocus(part, draw, otherwise) {
  const before = document.activeElement;
  const wasInside = part.contains(before);
  draw();
  const isUsable = before.isConnected && !before.matches(":disabled") && !before.closest("[hidden]");
  if (!wasInside || isUsable) return;
  const same = part.querySelector(`[data-key="${before.getAttribute("data-key")}"]:not(:disabled, [hidden] *)`);
  /** @type {HTMLElement} */ (same ?? otherwise()).focus({ preventScroll: true });
}
