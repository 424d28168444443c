// What was copied from a spreadsheet or a document. Its table knows more than its plain text: which
// cells are merged or struck out, and the numbers behind what is shown.

const MAX_SPAN = 1000; // of a merged cell, in columns or rows
const STRUCK = /line-through/i;
const RUNS_OVER = /mso-ignore:[^;]*(col|row)span/i; // Excel spans the empty cells over which a long text runs
// Comments and marks of footnotes, as LibreOffice, Word, Excel, Google Docs and Wikipedia copy them.
const ASIDE = "comment, script, .comment-indicator, .sortkey, [class*=msocom i], [class*=MsoComment i], [class*=noteReference i], [class*=noteanc i], [role=doc-noteref], " +
  "[data-style*='mso-special-character:comment'], [data-style*='mso-element:comment'], [data-style*='mso-element:footnote'], sup.reference, sup:has(a), " +
  "a[href*='#_ftn'], a[href*='#_edn'], a[href*='#_msocom'], a[href*='#cmnt'], a[href*='#ftnt']";
const DATE = /yy|jj|dd|tt|h\\?:mm|d\\?\/m|m\\?\/d|(short|medium|long) date/i;

/**
 * @typedef {{row: number, column: number, rows?: number, columns?: number, text: string, number?: number,
 *   date?: boolean, struck?: boolean, partly?: boolean, hidden?: boolean}} Cell
 */

/**
 * pasted returns the table of the clipboard as JSON, or else its text, or else null.
 * @param {DataTransfer} clipboard
 * @returns {Blob | null}
 */
export function pasted(clipboard) {
  const cells = cellsOf(clipboard.getData("text/html")), text = clipboard.getData("text/plain");
  // An editor can lay out the lines of a scenario as a table.
  if (cells.some((cell) => cell.column > 1)) return new Blob([JSON.stringify(cells)], { type: "application/json" });
  return text ? new Blob([text]) : null;
}

/**
 * cellsOf returns the cells that are not empty. Several tables stand one below the other.
 * @param {string} html
 * @returns {Cell[]}
 */
function cellsOf(html) {
  /** @type {Map<string, string>} */
  const classes = new Map(); // Excel has the styles of its cells there
  for (const [, name, rules] of html.matchAll(/\.(\w{1,40})\s{0,9}\{([^{}]*)\}/g)) classes.set(name, rules);
  // Styles are renamed, because the page's policy forbids them even in a document that is never shown.
  const copy = new DOMParser().parseFromString(html.replace(/<(\/?)style\b/gi, "<$1template").replace(/(<[a-z][^<>]*?\s)style=/gi, "$1data-style="), "text/html");
  for (const el of copy.querySelectorAll(ASIDE)) el.remove();
  for (const el of copy.querySelectorAll("sup")) if (isFootnoteMark(el)) el.remove();
  const styleOf = (/** @type {Element} */ el) => [el.getAttribute("data-style") ?? "", ...Array.from(el.classList, (name) => classes.get(name) ?? "")].join(";");
  /** @type {Cell[]} */
  const cells = [];
  let row = 0;
  for (const table of copy.querySelectorAll("table")) {
    if (table.parentElement?.closest("table")) continue;
    /** @type {number[]} */
    const freeFrom = []; // for each column, the first row that no merged cell covers
    for (const tr of table.rows) {
      let column = 0;
      for (const td of tr.cells) {
        while (freeFrom[column] > row) column++;
        const rows = Math.min(td.rowSpan || 1, MAX_SPAN), columns = Math.min(td.colSpan, MAX_SPAN), words = wordsOf(td, styleOf);
        const merged = rows * columns > 1 && !RUNS_OVER.test(styleOf(td));
        if (words.text.trim()) {
          cells.push({ row, column, ...words, ...numberOf(td, styleOf(td)), ...(merged ? { rows, columns } : {}),
            ...(/display:\s*none/.test(styleOf(tr)) ? { hidden: true } : {}) });
        }
        for (const end = column + columns; column < end; column++) freeFrom[column] = row + rows;
      }
      row++;
    }
    row++;
  }
  return cells;
}

/**
 * isFootnoteMark reports whether raised signs point to a footnote. Those of km², 1st and 10⁶ do not.
 * @param {Element} sup
 */
function isFootnoteMark(sup) {
  const mark = (sup.textContent ?? "").trim(), before = sup.previousSibling?.textContent ?? "";
  const isPower = /^[23]$/.test(mark) && /(\b|\d)(k?m|mi|ft)$/.test(before) || /^\d+$/.test(mark) && /\b10$/.test(before);
  return !isPower && /^(\[.*\]|\(?\d{1,3}\)?|[a-d]\)?|[*†‡]+)$/.test(mark);
}

/**
 * wordsOf returns the text of a cell. If only a part is struck out, the text lacks that part.
 * @param {Element} td
 * @param {(el: Element) => string} styleOf
 * @returns {{text: string, struck?: boolean, partly?: boolean}}
 */
function wordsOf(td, styleOf) {
  let all = "", kept = "";
  const visit = (/** @type {Node} */ node, /** @type {boolean} */ struck) => {
    const el = node instanceof Element ? node : null;
    const words = node instanceof Text ? node.data : el?.matches("br, p, div, li") ? " " : "";
    all += words;
    if (!struck) kept += words;
    for (const child of el?.childNodes ?? []) visit(child, struck || !!el && (el.matches("s, strike, del") || STRUCK.test(styleOf(el))));
  };
  visit(td, false);
  if (!all.trim()) return { text: td.querySelector("img")?.alt ?? "" }; // a tick can be a picture
  if (!kept.trim()) return { text: all, struck: true };
  return kept.replace(/\s/g, "") === all.replace(/\s/g, "") ? { text: all } : { text: kept, partly: true };
}

/**
 * numberOf returns the stored number of a cell, as LibreOffice, Excel or Google Sheets tell it.
 * @param {Element} td
 * @param {string} style
 * @returns {{number?: number, date?: boolean}}
 */
function numberOf(td, style) {
  const shown = td.getAttribute("x:num") === "" ? td.textContent?.trim().match(/^-?\d+$/)?.[0] : ""; // Excel leaves out a number that it shows as it is
  const stored = td.getAttribute("sdval") || td.getAttribute("x:num") || shown || td.getAttribute("data-sheets-value")?.match(/^\{"1":3,"3":([^,}]+)/)?.[1];
  const number = Number(stored?.replace(",", "."));
  if (!stored || !Number.isFinite(number) || !/\p{Nd}/u.test(td.textContent ?? "")) return {};
  const format = td.getAttribute("sdnum")?.replace(/"[^"]*"/g, "") ?? td.getAttribute("data-sheets-numberformat") ?? style.match(/mso-number-format:[^;]*/)?.[0] ?? "";
  return DATE.test(format) ? { number, date: true } : { number };
}
