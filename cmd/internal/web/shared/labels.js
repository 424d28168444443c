// The labels of the network: how much room they need, and how to keep them from crossing.

/** @typedef {{text: string, x: number, y: number, size: number, anchor: string}} Words */
/** @typedef {Words & {room: Box}} Label room is the part of the picture in which it must stay */
/** @typedef {{left: number, right: number, top: number, bottom: number}} Box */

export const LEAST = 12.5; // px: no label is smaller on the screen

/** @type {CanvasRenderingContext2D | undefined} */
let ruler;
/** @type {Map<string, number>} a drag measures the same words again and again */
const widths = new Map();
const MOST_WIDTHS = 5000;

/**
 * widthOf measures a text in bold letters, which any name can get when its machine leads.
 * @param {string} text
 * @param {number} size
 */
export function widthOf(text, size) {
  if (!ruler) {
    ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
    ruler.font = `700 100px ${getComputedStyle(document.body).fontFamily}`;
  }
  if (widths.size > MOST_WIDTHS) widths.clear();
  const width = widths.get(text) ?? ruler.measureText(text).width;
  widths.set(text, width);
  return (width * size) / 100;
}

/**
 * wrap breaks a text into lines. It breaks a word only if no line can hold it.
 * @param {string} text
 * @param {number} width
 * @param {number} size
 */
export function wrap(text, width, size) {
  const fits = (/** @type {string} */ line) => widthOf(line.trimEnd(), size) <= width;
  const words = [...text.match(/[^ -]*[ -]?/g) ?? []].filter(Boolean);
  /** @type {string[]} */
  const lines = [];
  for (const part of words.flatMap((word) => (fits(word) ? [word] : [...word]))) {
    if (lines.length && fits(lines.at(-1) + part)) lines[lines.length - 1] += part;
    else lines.push(part);
  }
  return lines.map((line) => line.trimEnd());
}

/**
 * @param {Words} label
 * @returns {Box}
 */
export function boxOf({ text, x, y, size, anchor }) {
  const width = widthOf(text, size);
  const left = x - width * ["start", "middle", "end"].indexOf(anchor) / 2;
  return { left, right: left + width, top: y - size, bottom: y + 0.3 * size };
}

/**
 * @param {Box} a
 * @param {Box} b
 */
export function crosses(a, b) {
  return a.left < b.right + 4 && b.left < a.right + 4 && a.top < b.bottom && b.top < a.bottom;
}

/**
 * keepApart returns the labels so that each is in its room, and none crosses another. First all get smaller.
 * Then, if each is needed, the longer of two is cut short; otherwise the later one is left out.
 * @param {Label[]} labels
 * @param {number} least the smallest size
 * @param {boolean} needsEach
 */
export function keepApart(labels, least, needsEach) {
  const fitted = labels.map((label) => inRoom(label));
  const isWhole = fitted.every((label, i) => label.text === labels[i].text);
  if (needsEach && isWhole && !crossing(fitted)) return fitted;
  const small = labels.map((label) => inRoom({ ...label, size: least }));
  if (!needsEach) return thinnedOut(small);
  for (let pair = crossing(small); pair; pair = crossing(small)) {
    const [longer] = pair.sort((a, b) => b.text.length - a.text.length);
    longer.text = shorter(longer.text);
  }
  return small;
}

/** @param {Label[]} labels */
function crossing(labels) {
  const written = labels.filter((label) => label.text);
  for (const [i, a] of written.entries()) {
    const b = written.slice(0, i).find((other) => crosses(boxOf(a), boxOf(other)));
    if (b) return [a, b];
  }
  return null;
}

/** @param {Label[]} labels */
function thinnedOut(labels) {
  /** @type {Box[]} */
  const taken = [];
  return labels.map((label) => {
    const box = boxOf(label);
    if (taken.some((other) => crosses(box, other))) return { ...label, text: "" };
    taken.push(box);
    return label;
  });
}

/**
 * inRoom moves a centred label into its room, and cuts short what is still outside.
 * @param {Label} label
 * @returns {Label}
 */
function inRoom(label) {
  const { room } = label;
  const { left, right } = boxOf(label);
  const [before, after] = [Math.max(room.left - left, 0), Math.max(right - room.right, 0)];
  if (!label.text || before + after === 0) return { ...label };
  const canMove = label.anchor === "middle" && right - left <= room.right - room.left;
  return canMove ? { ...label, x: label.x + before - after } : inRoom({ ...label, text: shorter(label.text) });
}

/** @param {string} text */
function shorter(text) {
  const letters = [...text].slice(0, -2);
  return letters.length ? `${letters.join("")}…` : "";
}
