// Which tab is visible, Run or Terms, and whether the file is open beside it.

import { h } from "../../shared/dom.js";

/**
 * @typedef {"run" | "terms"} View
 * @typedef {object} Parts
 * @property {HTMLElement} run
 * @property {HTMLElement} terms the part of that tab that scrolls
 * @property {HTMLElement} notices
 * @property {import("./panes.js").Panes} panes
 * @typedef {{onchoose: (id: View) => void, onshow: () => void, onedit: () => void}} Hooks
 */

export class Views {
  #parts;
  #hooks;
  /** @type {View} */
  #view = "terms";
  #hasView = false;
  #onlyRun = false;
  #views = { run: this.#button("run", "Run"), terms: this.#button("terms", "Terms") };
  buttons = Object.values(this.#views);
  editButton = h("button.btn.edit", { type: "button", onclick: () => this.#hooks.onedit() }, "YAML");

  /**
   * @param {Parts} parts
   * @param {Hooks} hooks
   */
  constructor(parts, hooks) {
    this.#parts = parts;
    this.#hooks = hooks;
  }

  get view() {
    return this.#view;
  }

  /** hasView says that a tab was chosen. Otherwise, the next outcome chooses one. */
  get hasView() {
    return this.#hasView;
  }

  get onlyRun() {
    return this.#onlyRun;
  }

  get editing() {
    return document.body.dataset.tab === "file";
  }

  forgetChoice() {
    this.#hasView = false;
  }

  /** @param {View} [chosen] without it, Terms is shown until a tab is chosen */
  showView(chosen) {
    const { run, terms, notices } = this.#parts;
    this.#hasView = Boolean(chosen);
    this.#view = chosen ?? "terms";
    for (const [id, button] of Object.entries(this.#views)) button.setAttribute("aria-pressed", String(id === this.#view));
    const onRun = this.#view === "run";
    run.hidden = !onRun;
    terms.parentElement.hidden = onRun;
    if (onRun) run.append(notices); // below, so that it moves nothing
    else terms.prepend(notices);
    this.#hooks.onshow();
  }

  /**
   * offerViews hides the tabs and the form if a file is purely scripted. An exercise decides for itself.
   * @param {boolean} isScripted
   * @param {{form?: boolean} | null} exercise
   */
  offerViews(isScripted, exercise) {
    const { panes } = this.#parts;
    this.#onlyRun = isScripted && !exercise;
    this.#views.terms.parentElement.hidden = this.#onlyRun;
    panes.buttons.get("Form").hidden = exercise ? !exercise.form : this.#onlyRun;
    if (this.#onlyRun && panes.now === "Form") panes.show("File");
  }

  /** @param {"file" | "closed" | "outcome"} id only "file" shows the editor */
  tab(id) {
    document.body.dataset.tab = id;
    this.#parts.run.classList.toggle("with-panel", !this.editing); // beside the file, the panel has no room for a column
    this.editButton.setAttribute("aria-expanded", String(this.editing));
  }

  /**
   * @param {View} id
   * @param {string} words
   */
  #button(id, words) {
    return h("button.btn", { type: "button", onclick: () => this.#hooks.onchoose(id) }, words);
  }
}
