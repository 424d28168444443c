// The files that the browser has stored. Each holds every party's limits, so it can be forgotten.

import { h, put } from "../../shared/dom.js";
import { dialog } from "../../shared/dialog.js";

/** @typedef {{title: string, text?: string, at?: number, owner?: string}} Stored */

const WHEN = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "short" });

/** @param {Stored} file */
function noteOn({ at, owner }) {
  if (owner !== undefined) return "answers, files and points";
  return at ? WHEN.format(at) : "open now";
}

/**
 * forgetFiles lists the stored files, each with a button that removes it.
 * @param {() => Stored[]} list the open file has no time, and a student's exercises have an owner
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
      h("span", {}, h("b", {}, h("bdi", {}, file.title)), h("span.sub", {}, noteOn(file))), button("Forget", file.title, [file]))))
      : h("p", {}, "No files are stored in this browser."),
    files.length > 1 ? h("p.row", {}, button("Forget all", `${files.length} files`, files)) : null);
  };
  draw();
  dialog("Forget", h("p", {}, "These files are stored in this browser, including every party’s limits. " +
    "Removing them cannot be undone, so save any that you need first."), rows, done);
}
