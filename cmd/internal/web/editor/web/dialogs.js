// The dialogs of the page: examples, files, sharing and keys.

import { h, put } from "../../shared/dom.js";
import { dialog } from "../../shared/dialog.js";
import { sign } from "../../shared/outcome.js";

/** choices returns a list to choose from. Each item has a sign, a title and more words about it. */
export function choices(list, choose) {
  return h("ul.choices", {}, list.map((one) => h("li", {}, h("button.choice", { type: "button", onclick: () => choose(one) },
    sign(one.sign), h("b", {}, one.title), one.sentence ? h("span", {}, one.sentence) : null,
    h("span.sub", {}, [one.parties, one.status].filter(Boolean).join(" · "))))));
}

/** examples shows the files to open in their groups, and a field to search them. */
export function examples(list, open) {
  const found = h("div.column");
  const search = h("input", { type: "search", "aria-label": "Search the examples", placeholder: "Search", oninput: () => draw() });
  const draw = () => {
    const words = search.value.toLowerCase().split(" ");
    const fitting = list.filter((one) => words.every((word) => [one.title, one.sentence, one.parties, one.status, one.group].join(" ").toLowerCase().includes(word)));
    put(found, fitting.length ? null : h("p", { role: "status" }, "No matching examples."),
      [...new Set(fitting.map((one) => one.group))].map((group) => [h("h3", {}, group), choices(fitting.filter((one) => one.group === group), (one) => {
        el.close();
        open(one);
      })]));
  };
  const el = dialog("Examples", h("p.row", {}, search), found);
  draw();
  search.focus();
}

/**
 * onlyOneFile says why the page of `parley edit` does not open another scenario.
 * @param {string} name
 */
export function onlyOneFile(name) {
  dialog("Not opened", h("p", {}, `This page edits only ${name}, which is unchanged. `,
    "To open another scenario, run “parley edit FILE” or use parley.html."));
}

/** save returns a link that saves a text as a file. */
function save(text, name) {
  const address = URL.createObjectURL(new Blob([text], { type: "application/yaml" }));
  return h("a.btn", { href: address, download: name }, "Save as a file");
}

/** share can copy a link with the file in it, and save the file. noLink says why there is no link
    that works; it is "" if there is one.
    forTeacher is a form that saves a student's work, or null. */
export function share({ link, noLink, text, name, forTeacher }) {
  const input = h("input", { readonly: true, value: link, "aria-label": "The link", onfocus: (e) => e.target.select() });
  const copy = h("button.btn.main", { type: "button", onclick: async () => {
    input.select();
    const done = await navigator.clipboard?.writeText(link).then(() => true, () => false) ?? document.execCommand("copy");
    put(copy, done ? "Copied" : "Press Ctrl C");
  } }, "Copy the link");
  dialog("Share", forTeacher && [h("h3", {}, "For your teacher"), forTeacher, h("h3", {}, "For others")], noLink ? h("p", {}, noLink)
    : [h("p", {}, "The whole file is in this link. Nothing is sent anywhere until you send the link."), h("p.row", {}, input, copy)],
  h("p", {}, h("b", {}, "It contains every party’s limits."),
    " To share with a party, choose Export, then “Briefing for one party”."), h("p.row", {}, save(text, name)));
}

const KEYS = [["Tab, ← →", "on the Run tab: select and move a handle (hold Shift for the smallest step)"],
  ["Enter, Delete", "on a handle: open or remove its step"],
  ["← →", "in a term: choose a value; elsewhere: one step back or forward"], ["↑ ↓", "next term"],
    ["P", "in a term: next party’s cell; Enter opens its menu"],
  ["[ ]", "next plan"], ["C", "compare two drafts"],
  ["D", "disputed terms first, or all in order"], ["E", "edit"], ["Esc", "close"], ["Space", "play, pause"],
    ["Home, End", "go to the start or end"], ["M", "show the run and its nodes"],
  ["W", "what would change the outcome"], ["Ctrl Z", "undo"], ["Ctrl Y", "redo"], ["Ctrl O", "open, or import positions"], ["Ctrl S", "save"], ["Ctrl P", "print the briefing"],
  ["Ctrl Space", "in the editor: show possible values and their outcomes"], ["F1", "show this list"]];

export function keys() {
  dialog("Keyboard shortcuts", h("dl.keylist", {}, KEYS.map(([key, words]) => [h("dt", {}, h("kbd", {}, key)),
    h("dd", {}, words)])), h("p.sub", {}, "In the editor, only Esc, F1 and the Ctrl shortcuts apply."));
}
