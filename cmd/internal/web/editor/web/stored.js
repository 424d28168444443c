// The files that the browser has stored. Each holds every party's limits, so it can be forgotten.

import { h, put } from "../../shared/dom.js";
import { dialog } from "../../shared/dialog.js";

/** @typedef {{title: string, name?: string, text?: string, at?: number, owner?: string}} Stored */

const WHEN = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "short" });

const LONGEST_LINE = 100;

/**
 * toldApart returns the name of a file and, if others look the same, the first of its lines that the fewest of them have.
 * @param {Stored} file
 * @param {Stored[]} all
 */
export function toldApart(file, all) {
  const { title, name = "", text } = file;
  const linesOf = (/** @type {Stored} */ one) => (one.text ?? "").split("\n").map((line) => line.trim()).filter(Boolean);
  const alike = all.filter((other) => other !== file && other.title === title && (other.name ?? "") === name).map((other) => new Set(linesOf(other)));
  if (!text || !alike.length) return name;
  const sharers = (/** @type {string} */ line) => alike.filter((lines) => lines.has(line)).length;
  const rarest = linesOf(file).reduce((best, line) => (sharers(line) < sharers(best) ? line : best), linesOf(file)[0] ?? "");
  return [name, rarest.length > LONGEST_LINE ? `${rarest.slice(0, LONGEST_LINE)} …` : rarest].filter(Boolean).join(" · ");
}

/** @param {Stored} file */
function noteOn({ at, owner }) {
  if (owner !== undefined) return "answers, points and recent files";
  return at ? WHEN.format(at) : "open now";
}

/**
 * forgetFiles lists the stored files, each with a button that removes it.
 * @param {() => Stored[]} list the open file has no time, and a student's work has an owner
 * @param {(files: Stored[]) => Promise<boolean>} forget returns whether the browser has removed them
 */
export function forgetFiles(list, forget) {
  const rows = h("div.column");
  const done = h("p", { role: "status", tabindex: -1 });
  const button = (/** @type {string} */ words, /** @type {string} */ what, /** @type {Stored[]} */ files) => h("button.btn", { type: "button", "aria-label": `${words}: ${what}`, onclick: async () => {
    put(done, await forget(files) ? `Removed: ${what}.` : "Cannot modify the browser’s storage. " +
      "Clear this site’s data in the browser’s settings.");
    draw();
    done.focus();
  } }, words);
  const draw = () => {
    const files = list();
    put(rows, files.length ? h("ul.stored", {}, files.map((file) => h("li", {},
      h("span", {}, h("b", {}, h("bdi", {}, file.title)), h("span.sub", {}, [toldApart(file, files), noteOn(file)].filter(Boolean).join(" · "))), button("Forget", file.title, [file]))))
      : h("p", {}, "No files are stored in this browser."),
    files.length > 1 ? h("p.row", {}, button("Forget all", `${files.length} files`, files)) : null);
  };
  draw();
  dialog("Forget", h("p", {}, "These files are stored in this browser, including every party’s limits. " +
    "Removing them cannot be undone, so save any that you need first."), rows, done);
}
