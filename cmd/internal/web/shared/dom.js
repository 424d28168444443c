// Functions that create elements. They add texts of a scenario as text, never as markup.

import { isolated } from "./direction.js";

const SVG = "http://www.w3.org/2000/svg";

/** h("div.card", {id: "x", onclick: f}, "text", child) makes an element. */
export function h(spec, props, ...children) {
  const [tag, ...classes] = spec.split(".");
  return fill(document.createElement(tag), classes, props, children);
}

/** s is h for SVG. */
export function s(spec, props, ...children) {
  const [tag, ...classes] = spec.split(".");
  return fill(document.createElementNS(SVG, tag), classes, props, children);
}

function fill(el, classes, props, children) {
  if (classes.length) el.setAttribute("class", classes.join(" "));
  for (const [name, value] of Object.entries(props ?? {})) {
    if (value === undefined || value === null || value === false) continue;
    if (name.startsWith("on")) el.addEventListener(name.slice(2), value);
    else el.setAttribute(name, value === true ? "" : value);
  }
  add(el, children);
  return el;
}

function add(el, children) {
  for (const child of children) {
    if (child === undefined || child === null || child === false) continue;
    if (Array.isArray(child)) add(el, child);
    else el.append(typeof child === "string" ? shown(el, child) : child);
  }
}

/**
 * shown returns a text for an element. What can be edited or copied into a file stays as it is.
 * @param {Element} el
 * @param {string} text
 */
function shown(el, text) {
  const marked = isolated(text);
  return marked === text || el.matches("textarea, option, pre, code, ins, del, [dir]") ? text : marked;
}

/** put replaces the children of an element. */
export function put(el, ...children) {
  el.replaceChildren();
  add(el, children);
  return el;
}

/**
 * patch is like put, but keeps each child that equals its successor, so that the browser need not lay it out again.
 * Equal children must have listeners that do the same.
 * @param {Element} el
 * @param {Element[]} children
 */
export function patch(el, children) {
  const before = [...el.children];
  children.forEach((child, i) => {
    if (!before[i]) el.append(child);
    else if (!before[i].isEqualNode(child)) before[i].replaceWith(child);
  });
  for (const child of before.slice(children.length)) child.remove();
}

/** setText sets a text only if it is different, so that a screen reader does not read it twice. */
export function setText(el, text) {
  const words = shown(el, text);
  if (el.textContent !== words) el.textContent = words;
}

/** count returns a number with a noun: "1 vote", "2 votes". */
export function count(n, noun) {
  return `${n} ${noun}${n === 1 ? "" : "s"}`;
}

/** and(["a", "b", "c"]) returns "a, b and c". */
export function and(words) {
  if (words.length < 2) return words.join("");
  return words.slice(0, -1).join(", ") + " and " + words[words.length - 1];
}
