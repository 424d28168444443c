// Whose exercises these are: a student saves her file, opens it again, or takes over a shared browser.

import { h, setText } from "../../shared/dom.js";
import { download } from "./exports.js";
import { isSameName } from "./keep.js";
import { hasPuzzleWork } from "./puzzles/progress.js";
import { nameOf, Students } from "./puzzles/students.js";
import { button } from "./stage/parts.js";
import { textOf } from "./textfile.js";

/** @import {Choice, Offer, Opened} from "./puzzles/students.js" */
/** @typedef {{lesson: string, first_answers?: Record<string, string>}} Work */
/**
 * @typedef {object} Hooks
 * @property {(work: Work) => Promise<unknown>} verify fails for work that this page cannot continue
 * @property {() => Promise<void>} leave closes the open exercise
 * @property {(words: string) => void} list shows the list of exercises with a message
 */

const MOST_BYTES = 16 << 20;

/** @param {Work} work */
export function predicted(work) {
  return Object.keys(work.first_answers ?? {}).length > 0;
}

/** @param {Event} click */
export function openPuzzles({ target }) {
  /** @type {Element} */ (target).closest("dialog")?.close();
  location.hash = "stage=puzzles";
}

export class HandIn {
  /**
   * @param {import("./keep.js").Kept} kept
   * @param {Hooks} hooks
   */
  constructor(kept, hooks) {
    this.kept = kept;
    this.hooks = hooks;
  }

  /**
   * begun is the work that the student hands in.
   * @returns {Work[]}
   */
  get begun() {
    return Object.values(this.kept.exercises).filter(predicted);
  }

  /** form returns a new form, since several places show one. */
  form(words = "") {
    return new Form(this, words).el;
  }

  /**
   * read returns the content of a saved file, or fails if any of it cannot be used.
   * @param {Opened} file
   * @returns {Promise<{student: string, exercises: Work[]}>}
   */
  async read({ text }) {
    let saved;
    try {
      saved = JSON.parse(text);
    } catch {
      saved = null;
    }
    if (!Array.isArray(saved?.exercises) || !saved.exercises.length) throw new Error("it is not a file from “Save for your teacher”");
    for (const work of saved.exercises) await this.hooks.verify(work);
    return { student: String(saved.student ?? "").trim(), exercises: saved.exercises };
  }

  /**
   * choose says who is working, adds a saved file to her work, or does both.
   * @param {Choice} choice
   * @param {Opened} [file]
   */
  async choose({ switchTo, student }, file) {
    const saved = file && await this.read(file);
    await this.hooks.leave();
    const said = [];
    if (switchTo !== undefined) {
      if (!this.kept.switchTo(switchTo)) throw new Error("this browser cannot store the present work");
      said.push(`Switched to ${nameOf(this.kept.student)}.`);
    }
    if (student) this.kept.rename(student);
    if (saved) {
      const skipped = this.kept.addSaved(saved.exercises);
      said.push(`${file.name} was added to your work.`);
      if (skipped.length) said.push(`Not added, because you have started another version here: ${skipped.join(", ")}.`);
    }
    this.hooks.list(said.join(" "));
  }
}

class Form {
  /**
   * @param {HandIn} handIn
   * @param {string} words
   */
  constructor(handIn, words) {
    this.handIn = handIn;
    this.kept = handIn.kept;
    this.name = h("input", { "aria-label": "Your name", placeholder: "Your name", autocomplete: "name", required: true, pattern: ".*\\S.*", title: "Your name",
      maxlength: 100, value: this.kept.student, oninput: () => this.show() });
    this.status = h("p", { role: "status" });
    this.students = new Students((choice, file) => this.attempt(() => handIn.choose(choice, file)), () => this.save(true));
    this.link = h("button.link", { type: "button", onclick: openPuzzles }, "Save your puzzles too");
    this.picker = h("input", { type: "file", accept: ".json", hidden: true, onchange: () => this.attempt(() => this.open()) });
    const onsubmit = (/** @type {Event} */ e) => {
      e.preventDefault();
      this.save(false);
    };
    this.el = h("div.column.hand-in", { onfocusin: () => this.show() }, // the form can be older than the first puzzle
      h("form.row", { onsubmit }, this.name, h("button.btn", { disabled: !handIn.begun.length }, "Save for your teacher"),
        button("", "Open a saved file", () => this.picker.click()), this.picker),
      this.status, this.students.el,
      h("p.sub", {}, "Sharing this browser? Type your name to switch to your own work. Exercises and puzzles are saved as separate files. ", this.link));
    this.say(words);
  }

  show() {
    const { student, others } = this.kept;
    this.link.hidden = !hasPuzzleWork();
    this.students.show({ student, others }, this.name.value.trim(), true);
  }

  /**
   * @param {string} words
   * @param {Offer} [offer]
   */
  say(words, offer) {
    setText(this.status, words);
    this.status.classList.toggle("sr", !words);
    this.students.offer = offer;
    this.show();
  }

  /** @param {() => Promise<void>} run */
  attempt(run) {
    return run().catch((err) => this.say(`Nothing was changed: ${err.message}.`));
  }

  /** @param {boolean} renames whether the student has confirmed that the work under another name is hers */
  save(renames) {
    const { kept } = this;
    const student = this.name.value.trim();
    if (kept.others.some((other) => isSameName(other, student))) {
      this.say(`Not saved: ${student} has other work in this browser. Switch to it first.`);
    } else if (kept.student && !isSameName(kept.student, student) && !renames) {
      this.say(`Not saved: the work here is ${kept.student}'s. Switching keeps it under that name.`, { student });
    } else {
      const name = `${student.replace(/[^\p{L}\p{N}]+/gu, "-")}-exercises.json`;
      kept.rename(student);
      download(name, JSON.stringify({ student, exercises: this.handIn.begun }, null, 1));
      this.say(`Saved as ${name}.`);
    }
  }

  async open() {
    const { kept, handIn } = this;
    const [chosen] = this.picker.files;
    this.picker.value = "";
    if (!chosen) return;
    if (chosen.size > MOST_BYTES) throw new Error(`${chosen.name} is too large to be a file of exercises`);
    const file = { name: chosen.name, text: await textOf(chosen) };
    const { student } = await handIn.read(file);
    if (!student || isSameName(student, kept.student)) return handIn.choose({}, file);
    if (!kept.student && !handIn.begun.length) return handIn.choose({ switchTo: student }, file);
    const here = kept.student ? `is ${kept.student}'s` : "has no name yet";
    this.say(`${file.name} belongs to ${student}, and the work here ${here}. Switching keeps both.`, { student, file });
  }
}
