// What comes into the page: a scenario's file, or positions from a spreadsheet, opened or pasted.

import { h, put } from "../../shared/dom.js";
import { dialog } from "../../shared/dialog.js";
import { pasted } from "./clipboard.js";
import { choices } from "./dialogs.js";
import { toldApart } from "./stored.js";

export { pasted };

/** @import {Ask} from "./types.js" */
/** @typedef {{title: string, text: string, name?: string, at?: number, original?: string}} Chosen */
/** @typedef {{name: string, heading: string, role: string, says: string, doubt: string}} Column */
/** @typedef {{layout?: string, roles: string[], same: string[]}} Choices */
/**
 * @typedef {{text?: string, sheet?: boolean, layout?: string, layouts?: [string, string][], read?: Column[], roles?: string[], notes?: string[], defaults?: string[], mistakes?: string[],
 *   merged?: string, kept?: string, changes?: string[], questions?: {old: string, new: string, text: string, others?: string[]}[]}} Opened
 */
/** @typedef {{ask: Ask, open: (file: Chosen) => void, replace: (text: string) => void, recent: Chosen[], onlyFile?: string, forget: () => void}} Hooks */

const MAX_FILE = 700_000; // bytes; as base64, more would not fit into a question
const MAX_TABLE = 1_500_000; // a pasted table needs more bytes for the same cells
const USE_IMPORT = "To create a new scenario from the sheet, run “parley import”.";

/** @type {Record<string, string>} */
const ROLES = { article: "Terms", value: "Values", draft: "A draft", party: "A party", position: "Positions",
  bridge: "Values not in any draft", wording: "Wording", notes: "Notes (ignored)" };

/**
 * @param {string} title
 * @param {string[]} items
 */
function list(title, items = []) {
  return items.length ? [h("h3", {}, title), h("ul.list", {}, items.map((item) => h("li", {}, item)))] : null;
}

/**
 * receive opens a file, or what was pasted. Of a spreadsheet, it first shows how each column was read.
 * @param {Hooks} hooks
 * @param {Blob} file
 * @param {string} name "" for what was pasted
 */
export async function receive(hooks, file, name) {
  const format = !name && file.type === "application/json" ? "table" : "";
  if (file.size > (format ? MAX_TABLE : MAX_FILE)) {
    throw new Error(`${name || "This text"} is too large for this page. Use “parley import” for larger sheets.`);
  }
  const bytes = btoa(Array.from(new Uint8Array(await file.arrayBuffer()), (b) => String.fromCharCode(b)).join(""));
  const read = (/** @type {Choices} */ said) => hooks.ask("open", { bytes, name, format, ...said });
  /** @type {Opened} */
  const first = await read({ roles: [], same: [] });
  if (first.sheet) preview(hooks, name, first, read);
  else hooks.open({ title: name, name, text: first.text ?? "", original: bytes });
}

/**
 * preview shows what a sheet means, and reads it again when the user sets its layout or a role, or answers a question.
 * @param {Hooks} hooks
 * @param {string} name
 * @param {Opened} first
 * @param {(said: Choices) => Promise<Opened>} read
 */
function preview({ open, replace, onlyFile }, name, first, read) {
  /** @type {Map<string, string>} */
  const roles = new Map();
  /** @type {string[]} */
  let same = [];
  let latest = 0, chosen = "", shown = "";
  const body = h("div"), el = dialog("Positions from a spreadsheet", body);
  body.style.display = "contents"; // so that the dialog spaces its parts
  const again = async (/** @type {string} */ focus) => {
    const mine = ++latest;
    const now = await read({ layout: chosen, roles: Array.from(roles, (pair) => pair.join("=")), same }).catch((err) => ({ mistakes: [err.message] }));
    if (mine === latest) show(now, focus);
  };
  const button = (/** @type {string} */ spec, /** @type {string} */ words, /** @type {() => void} */ onclick) => h(`button.btn${spec}`, { type: "button", onclick }, words);
  const ending = (/** @type {() => void} */ run) => () => (el.close(), run());
  const answer = (/** @type {string} */ said) => () => (same.push(said), again(""));
  const column = (/** @type {Column} */ c, /** @type {string[]} */ all) => h("label.field", {}, h("span", {}, `${c.name}, “${c.heading}”`),
    h("select", { name: c.name, onchange: (/** @type {Event} */ e) => {
      const role = /** @type {HTMLSelectElement} */ (e.target).value;
      if (shown === "parties" || shown === "long") chosen = shown; // a role must not turn the sheet back
      const isSingle = role === "value" || role === "position" || role === "article" && shown !== "parties";
      for (const [other, had] of roles) if (had === role && isSingle) roles.delete(other);
      roles.set(c.name, role);
      const movesAll = [role, c.role].some((one) => one === "article" || one === "value");
      same = same.filter((said) => !movesAll && !said.endsWith(`=${c.heading}`));
      again(c.name);
    } }, c.role ? null : h("option", { value: "" }, "Not known yet"), all.map((role) => h("option", { value: role, selected: role === c.role }, ROLES[role] ?? role))),
    h("span.sub", {}, c.says, c.doubt ? h("b", {}, `. ${c.doubt}`) : null));
  const layoutField = (/** @type {string} */ layout) => h("label.field", {}, h("span", {}, "Layout"),
    h("select", { name: "layout", onchange: (/** @type {Event} */ e) => {
      chosen = /** @type {HTMLSelectElement} */ (e.target).value;
      roles.clear();
      same = [];
      again("layout");
    } }, layout ? null : h("option", { value: "" }, "Not known yet"), first.layouts?.map(([value, words]) => h("option", { value, selected: value === layout }, words))));
  const show = (/** @type {Opened} */ { text, layout = chosen, read: columns = [], roles: all = [], notes, defaults, mistakes, merged, kept, changes, questions = [] }, /** @type {string} */ focus) => {
    shown = layout;
    const fits = !!merged || questions.length > 0;
    put(body, fits ? null : list("Cannot read the sheet. " +
      "Fix these errors and import it again, or change the layout or a column’s role", mistakes),
      layoutField(layout),
      questions.slice(0, 1).map((q) => [h("h3", {}, "Before importing into the open scenario"), h("p", {}, q.text),
        h("p.row", {}, button(".main", "Yes, it was renamed", answer(`${q.old}=${q.new}`)),
          q.others?.map((old) => button("", `No, it was “${old}”`, answer(`${old}=${q.new}`))), button("", "No, it is new", answer(`=${q.new}`)))]),
      merged ? list("Changes to the open scenario", changes?.length ? changes : ["Nothing."]) : null,
      layout && columns.length ? [h("h3", {}, "How the columns were read"), h("div.columns", {}, columns.map((c) => column(c, all)))] : null,
      list("Notes on rows and cells", notes), onlyFile ? null : list("Defaults for a new scenario", defaults),
        merged ? h("p", {}, "The sheet matches the open scenario. ", kept) : null,
      onlyFile && text && !fits ? h("p", {}, `This page edits only ${onlyFile}, and the sheet does not match it. ${USE_IMPORT}`) : null,
      h("p.row", {}, merged ? button(".main", "Import into this scenario", ending(() => replace(merged))) : null,
        text && !onlyFile ? button(fits ? "" : ".main", "Open as a new scenario", ending(() => open({ title: name, name: name && name.replace(/(\.\w+)?$/, ".yaml"), text }))) : null));
    (body.querySelector(focus ? `select[name="${focus}"]` : ".main") ?? el.querySelector("button")).focus({ preventScroll: true });
  };
  show(first, "");
}

/**
 * chooseFile offers a file of the disk, a field for pasted cells, and the recent files.
 * @param {Hooks} hooks
 */
export function chooseFile(hooks) {
  const wrong = h("p.notice.told", { role: "alert", hidden: true });
  const take = (/** @type {Blob} */ file, /** @type {string} */ name) => receive(hooks, file, name).then(() => el.close(), (err) => (put(wrong, err.message).hidden = false));
  const { title, accept, kinds } = hooks.onlyFile
    ? { title: "Import positions", accept: ".txt,.csv,.tsv,.xlsx", kinds: "Positions (.xlsx or .csv)" }
    : { title: "Open", accept: ".yaml,.yml,.txt,.csv,.tsv,.xlsx", kinds: "A scenario (.yaml), or positions (.xlsx or .csv)" };
  const staysHere = hooks.onlyFile ? null : h("p.sub", {}, "If you open another file, this one stays here under Recent.");
  const pick = h("input", { type: "file", accept, hidden: true, onchange: () => pick.files[0] && take(pick.files[0], pick.files[0].name) });
  const cells = h("textarea", { rows: 3, placeholder: "Term, Value, Draft (by North), North, South …",
    onpaste: (/** @type {ClipboardEvent} */ e) => {
    const table = e.clipboardData && pasted(e.clipboardData);
    if (!table?.type) return;
    e.preventDefault();
    take(table, "");
  }, oninput: (/** @type {InputEvent} */ e) => e.inputType === "insertFromPaste" && read() });
  const read = () => take(new Blob([cells.value]), "");
  const when = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "short" });
  const el = dialog(title, h("p.row", {}, h("button.btn.main", { type: "button", onclick: () => pick.click() }, "Open a file"), h("span.sub", {}, kinds), pick),
    h("label.field", {}, h("span", {}, "Or paste cells from a spreadsheet"), cells,
      h("span.sub", {}, "Use one row per value. Put an x in a draft’s column, and refuses, needs, " +
        "accepts or points in a party’s. Positions in words and for/against marks also work, with the parties in columns or rows.")),
    h("p.row", {}, h("button.btn", { type: "button", onclick: read }, "Import cells")), wrong,
    hooks.recent.length ? [h("h3", {}, "Recent"), choices(hooks.recent.map((r) => ({ ...r, sentence: toldApart(r, hooks.recent), parties: when.format(r.at) })), (/** @type {Chosen} */ file) => {
      el.close();
      hooks.open(file);
    }), h("p.row", {}, h("button.btn", { type: "button", onclick: () => (el.close(), hooks.forget()) }, "Forget a file …"))] : staysHere);
}
