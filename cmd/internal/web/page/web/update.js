// Changes elements in place. A new element would lose the focus, the caret, and a click that has begun.

import { h } from "../../shared/dom.js";

/**
 * update is like put, but keeps each descendant whose successor has the same key.
 * It also keeps their listeners, so these must read the state when they are called.
 * @param {Element} el
 * @param {...unknown} children
 */
export function update(el, ...children) {
  updateChildren(el, h("div", {}, children));
}

/** @param {Node} node */
function keyOf(node) {
  if (!(node instanceof Element)) return node.nodeName;
  return `${node.nodeName} ${node.getAttribute("data-key") ?? node.getAttribute("name") ?? node.className}`;
}

/**
 * @param {Element} el
 * @param {Element} model
 */
function updateChildren(el, model) {
  const unused = [...el.childNodes];
  const children = [...model.childNodes].map((child) => {
    const i = unused.findIndex((old) => keyOf(old) === keyOf(child));
    if (i < 0) return child;
    const [kept] = unused.splice(i, 1);
    updateNode(kept, child);
    return kept;
  });
  for (const old of unused) old.remove();
  children.forEach((child, i) => {
    if (el.childNodes[i] !== child) el.insertBefore(child, el.childNodes[i] ?? null);
  });
}

/**
 * @param {Node} node
 * @param {Node} model
 */
function updateNode(node, model) {
  if (node.nodeValue !== model.nodeValue) node.nodeValue = model.nodeValue;
  if (!(node instanceof Element && model instanceof Element)) return;
  for (const name of node.getAttributeNames()) {
    if (!model.hasAttribute(name)) node.removeAttribute(name);
  }
  for (const { name, value } of model.attributes) {
    if (node.getAttribute(name) !== value) node.setAttribute(name, value);
  }
  const value = "value" in model && model.value; // before a list loses its options
  updateChildren(node, model);
  if ("value" in node && node.value !== value) node.value = value;
}
