// Shows how a file has changed: the line, with what is old and what is new.

import { h } from "../../shared/dom.js";

const MOST_LINES = 8;

/**
 * middles takes from two lists what they share at both ends.
 * @param {string[]} a
 * @param {string[]} b
 */
function middles(a, b) {
  const shorter = Math.min(a.length, b.length);
  let head = 0;
  while (head < shorter && a[head] === b[head]) head++;
  let tail = 0;
  while (tail < shorter - head && a.at(-1 - tail) === b.at(-1 - tail)) tail++;
  return { head, tail, old: a.slice(head, a.length - tail), now: b.slice(head, b.length - tail) };
}

/**
 * onlyIn leaves out the unchanged lines between two changes.
 * @param {string[]} lines
 * @param {string[]} others
 */
function onlyIn(lines, others) {
  const shared = new Set(others);
  return lines.filter((line) => !shared.has(line));
}

/** @param {string[]} lines */
function wordsOf(lines) {
  return lines.map((line) => line.trim()).join(" ").split(/([\s,{}[\]]+)/);
}

/**
 * @param {string} old
 * @param {string} now
 */
function replaced(old, now) {
  return [old && h("del", {}, old), old && now && " ", now && h("ins", {}, now)];
}

/**
 * changeOf returns the first line that differs between two texts, and the words for it.
 * @param {string} before
 * @param {string} after
 */
export function changeOf(before, after) {
  const lines = middles(before.split("\n"), after.split("\n"));
  const line = lines.head + 1;
  const [removed, added] = [onlyIn(lines.old, lines.now), onlyIn(lines.now, lines.old)];
  const isLong = Math.max(removed.length, added.length) > MOST_LINES;
  if (isLong || removed.length + added.length === 0) return { line, words: "is the first changed line." };
  const [a, b] = [wordsOf(removed), wordsOf(added)];
  if (a.length === b.length) return { line, words: h("code", {}, b.map((word, i) => (word === a[i] ? word : replaced(a[i], word)))) };
  const { head, tail, old, now } = middles(a, b);
  return { line, words: h("code", {}, b.slice(0, head).join(""), replaced(old.join(""), now.join("")), b.slice(b.length - tail).join("")) };
}
