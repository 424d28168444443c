// What leaves the page: the briefing, a party's version of it, and the spreadsheet. Each says whose
// limits it holds before it is saved.

import { h, put } from "../../shared/dom.js";
import { dialog } from "../../shared/dialog.js";
import { choices } from "./dialogs.js";

/** @import {Ask} from "./types.js" */
/** @typedef {{name: string, content: string, bytes?: string, holds: string, notes?: string[], rows?: string[], words?: string[], texts?: string[]}} Exported */

export const HOLDS_ALL = "Contains every party’s limits.";

/**
 * download saves a file.
 * @param {string} name
 * @param {BlobPart} content
 */
export function download(name, content) {
  h("a", { href: URL.createObjectURL(new Blob([content], { type: "application/octet-stream" })), download: name }).click();
}

/**
 * saver returns a button that saves an export, and says so in an element.
 * @param {string} words
 * @param {() => Promise<Exported>} exported
 * @param {HTMLElement} status
 */
function saver(words, exported, status, spec = "") {
  return button(words, () => exported().then(({ name, content, bytes }) => {
    download(name, bytes ? Uint8Array.from(atob(bytes), (c) => c.charCodeAt(0)) : content);
    put(status, `Downloaded ${name}.`);
  }, (err) => put(status, err.message)), spec);
}

/**
 * @param {string} words
 * @param {() => unknown} onclick
 */
function button(words, onclick, spec = "") {
  return h(`button.btn${spec}`, { type: "button", onclick }, words);
}

/** @param {string[]} cells */
function wordsOfOthers(cells) {
  const list = h("ul.list.others", { tabindex: 0, "aria-label": "Text from other parties" }, cells.map((cell) => h("li", {}, cell)));
  return h("div", {}, h("p", {}, h("b", {}, "The briefing includes this text from other parties. Review it before sending.")), list);
}

/** @param {string[]} texts */
function freeText(texts) {
  const list = h("ul.list.texts", { tabindex: 0, "aria-label": "Free text" }, texts.map((line) => h("li", {}, line)));
  return h("div", {}, h("p", {}, h("b", {}, "The export may include this free text. Review it before sending.")), list);
}

/** @param {Exported} exported */
function notesOf({ holds, notes = [], words }) {
  const list = notes.length ? h("ul.list", {}, notes.map((note) => h("li", {}, note))) : null;
  return [words ? wordsOfOthers(words) : null, h("p", {}, h("b", {}, holds)), list];
}

/**
 * briefing shows a briefing as it will be printed.
 * @param {Ask} ask
 * @param {{for?: string, simulated?: boolean, roleSheet?: boolean, since?: string}} version for the id of a party or "everyone"; without it, for the mediator.
 *   since is the file of an earlier round
 * @param {boolean} [print] opens the browser's dialog for printing at once
 */
export async function briefing(ask, version, print) {
  /** @type {Exported} */
  const first = await ask("export", { format: "html", ...version });
  const nonce = /** @type {HTMLElement} */ (document.querySelector("style[nonce]")).nonce; // the frame is also under this page's policy
  const page = (/** @type {Exported} */ x) => x.content.replaceAll("<style>", `<style nonce="${nonce}">`);
  const frame = h("iframe", { title: "The briefing", srcdoc: page(first), onload: () => print && frame.contentWindow.print() });
  const status = h("span.sub", { role: "status" });
  const notes = h("div", {}, notesOf(first));
  const ticks = (first.rows ?? []).map((value) => h("input", { type: "checkbox", checked: true, value, onchange: redraw }));
  const exported = (/** @type {string} */ format) => ask("export", { format, ...version, without: ticks.filter((tick) => !tick.checked).map((tick) => tick.value) });
  const printer = button("Print", () => frame.contentWindow.print(), ".main");
  let asked = 0;

  /** redraw shows the briefing with the ticked rows. Until then, the former one cannot be printed. */
  async function redraw() {
    const mine = ++asked;
    print = false;
    printer.disabled = true;
    try {
      const now = await exported("html");
      if (mine !== asked) return;
      frame.addEventListener("load", () => (printer.disabled = mine !== asked), { once: true });
      frame.srcdoc = page(now);
      put(notes, notesOf(now));
      put(status, "");
    } catch (err) {
      if (mine === asked) put(status, /** @type {Error} */ (err).message);
    }
  }

  const save = (/** @type {string} */ words, /** @type {string} */ format) => saver(words, () => exported(format), status);
  const rows = ticks.length ? h("fieldset.outgoing", {},
    h("legend", {}, "The recipient will see these rows. Uncheck a row to keep it private."),
    ticks.map((tick) => h("label.check", {}, tick, tick.value))) : null;
  dialog("Briefing", first.texts ? freeText(first.texts) : null, rows, notes, h("p.row", {}, printer,
    save("Save for Word (.docx)", "docx"), save("Save as HTML", "html"), save("Save as Markdown", "md"), status), frame).classList.add("large");
}

/**
 * forOneParty asks whom a briefing is for.
 * @param {Ask} ask
 * @param {(version: {for: string, simulated: boolean, roleSheet: boolean}) => void} open
 */
export async function forOneParty(ask, open) {
  /** @type {{id: string, name: string}[]} */
  const readers = await ask("readers");
  const simulated = h("input", { type: "checkbox" });
  /** @type {boolean} */
  const mayBeForClass = await ask("class");
  const [roleSheet, ordinary] = [0, 1].map(() => h("input", { type: "radio", name: "kind-of-copy", onchange: () => allow(true) }));
  const kinds = mayBeForClass ? h("fieldset.outgoing", {}, h("legend", {}, "This file has questions or news. Choose the kind of copy first."),
    h("label.check", {}, roleSheet, "A student’s role sheet: every term and value, and nothing of the script."),
    h("label.check", {}, ordinary, "A party’s copy: the script’s moves, and only the proposed values.")) : null;
  const buttons = readers.map(({ id, name }) => button(name, () => {
    el.close();
    open({ for: id, simulated: simulated.checked, roleSheet: roleSheet.checked });
  }));
  const allow = (/** @type {boolean} */ isAllowed) => buttons.forEach((b) => (b.disabled = !isAllowed));
  allow(!mayBeForClass);
  const el = dialog("Briefing for one party", h("p", {}, "Includes this party’s position and limits, the proposed plans, " +
    "and what the others said. The position and limits come from your own notes, so review them before sending."),
    h("label.check", {}, simulated, "Include the votes that Parley computed for the other parties. These may reveal their limits."),
    kinds, h("div.column", {}, buttons));
}

/**
 * whatMoved asks since which file a briefing tells what moved.
 * @param {string} present the text of the file that is open
 * @param {({title: string, text: string, parties?: string} | null | undefined)[]} files the likeliest first; parties is the line below the title
 * @param {(version: {since: string}) => void} open
 */
export function whatMoved(present, files, open) {
  const earlier = files.filter((file, i) => file && file.text !== present && files.findIndex((other) => other?.text === file.text) === i);
  const el = dialog("What moved", earlier.length ? [h("p", {}, "Start the briefing with the changes since:"),
    choices(earlier, (/** @type {{text: string}} */ file) => {
    el.close();
    open({ since: file.text });
  })] : h("p", {}, "No earlier file to compare with. To compare two files, run “parley export --since”."));
}

/**
 * spreadsheet names what a sheet cannot hold, and then offers it.
 * @param {Ask} ask
 */
export async function spreadsheet(ask) {
  /** @type {Exported} */
  const exported = await ask("export", { format: "csv" });
  const status = h("span.sub", { role: "status" });
  dialog("Spreadsheet", notesOf(exported), h("p.row", {}, saver("Save as a workbook (.xlsx)", () => ask("export", { format: "xlsx" }), status, ".main"),
    saver(`Save ${exported.name}`, async () => exported, status), status),
      h("p.sub", {}, "To load it again, import it from the File menu."));
}
