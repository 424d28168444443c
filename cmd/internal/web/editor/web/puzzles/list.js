// The list of the puzzles, from which a student saves and opens her file.

import { h, patch, setText } from "../../../shared/dom.js";
import { download } from "../exports.js";
import { button, keepingFocus } from "../stage/parts.js";
import { textOf } from "../textfile.js";
import { nameOf, Students } from "./students.js";

/** @typedef {import("./types.js").Puzzle} Puzzle */

const MOST_BYTES = 512 << 10; // see MaxSize in package progress

export class PuzzleList {
  /** @param {import("./progress.js").Progress} progress */
  constructor(progress) {
    this.progress = progress;
    /** @type {Puzzle[]} */
    this.puzzles = [];
    this.groups = h("div.puzzle-groups");
    this.sum = h("b");
    this.status = h("p", { role: "status" });
    this.name = h("input", { type: "text", required: true, pattern: ".*\\S.*", maxlength: 100, autocomplete: "name" });
    this.name.addEventListener("input", () => this.showStudents());
    this.students = new Students((question, file) => this.choose(question, file), () => this.save(true));
    this.unanswered = h("p.puzzle-unanswered");
    this.saver = h("button.btn", {}, "Save for your teacher");
    this.exercises = { hasWork: () => false, open: () => {} }; // a page that has exercises replaces this
    const openExercises = () => this.exercises.open();
    this.toExercises = h("button.link", { type: "button", onclick: openExercises }, "Save your exercises too");
    this.picker = h("input", { type: "file", accept: ".json", hidden: true, onchange: () => this.open() });
    const onsubmit = (/** @type {Event} */ e) => {
      e.preventDefault();
      this.save(false);
    };
    this.el = h("main.puzzle-list", { tabindex: -1 },
      h("header", {}, h("h2", {}, "You control the network and the clocks."),
        h("p", {}, "The nodes run real Raft. Steer them into states that sound impossible. Every move can be undone. " +
          "Section numbers refer to the extended Raft paper.")),
      this.groups,
      h("form", { onsubmit },
        this.sum, button("", "Open a saved file", () => this.picker.click()), this.picker,
        h("label", {}, "Your name", this.name), this.saver,
        h("p", {}, "Exercises and puzzles are saved as separate files. ", this.toExercises),
        this.unanswered, this.status, this.students.el));
  }

  /** @param {Puzzle[]} puzzles */
  show(puzzles) {
    this.puzzles = puzzles;
    const unsolved = puzzles.filter((p) => !this.progress.of(p).solved);
    const sections = [...new Set(puzzles.map((p) => p.group))].map((group) => h("section", {}, h("h3", {}, group),
      puzzles.filter((p) => p.group === group).map((p) => this.tile(p, p === unsolved[0]))));
    keepingFocus(this.groups, () => patch(this.groups, sections), () => this.el);
    setText(this.sum, `${puzzles.length - unsolved.length} of ${puzzles.length} solved`);
    this.name.value ||= this.progress.now.student;
    this.saver.disabled = !Object.keys(this.progress.now.puzzles).length;
    this.toExercises.hidden = !this.exercises.hasWork();
    const open = puzzles.map((p) => this.progress.of(p)).filter((x) => x.solved && !x.answer).length;
    setText(this.unanswered, open ? `${open} ${open === 1 ? "question is" : "questions are"} still unanswered.` : "");
    this.showStudents();
  }

  showStudents() {
    keepingFocus(this.students.el, () => this.students.show(this.progress.now, this.name.value.trim()), () => this.el);
  }

  /**
   * @param {Puzzle} puzzle
   * @param {boolean} isNext
   */
  tile(puzzle, isNext) {
    const { id, number, title, task, paper } = puzzle;
    const standing = this.progress.of(puzzle);
    return h(`a.card.puzzle-tile${isNext ? ".next" : ""}`, { href: this.progress.linkTo(puzzle), "data-key": id },
      h(`i.puzzle-dot${standing.solved ? ".done" : ""}`, {}, String(number)), h("b", {}, title), h("span", {}, task),
      h("small", {}, paper, h("em", {}, statusOf(standing, isNext))));
  }

  /** @param {boolean} renames whether the student has confirmed that the work under another name is hers */
  async save(renames) {
    const student = this.name.value.trim();
    const merged = await this.progress.sync({ student, renames });
    const owner = this.progress.now.student;
    const mayRename = merged ? merged.mayRename : owner && owner !== student && !renames; // the engine may have stopped
    if (mayRename) {
      this.say(`Not saved: the work here is ${owner}'s. Switching keeps it under that name.`, { student });
      return;
    }
    if (merged?.offer) {
      this.say(`Not saved: ${student} has other work on this computer. Switch to it first.`);
      return;
    }
    const isWhole = merged || !this.progress.pending.length;
    const name = `${student.replace(/[^\p{L}\p{N}]+/gu, "-")}-puzzles.json`;
    download(name, JSON.stringify({ ...JSON.parse(this.progress.now.file), student }, null, 1));
    this.say(`Saved as ${name}${isWhole ? "" : ", without your progress since the engine stopped"}.`);
  }

  async open() {
    const [file] = this.picker.files;
    if (!file) return;
    try {
      if (file.size > MOST_BYTES) throw new Error("it is too large to be a puzzle progress file");
      await this.choose({}, { name: file.name, text: await textOf(file) });
    } catch (err) {
      this.say(`Cannot read ${file.name}: ${err.message}.`);
    }
    this.picker.value = "";
  }

  /**
   * choose says who is working, opens a file, or does both.
   * @param {import("./students.js").Choice} choice
   * @param {import("./students.js").Opened} [file]
   */
  async choose(choice, file) {
    const before = this.progress.now.student;
    const merged = await this.progress.sync({ ...choice, opened: file?.text });
    if (!merged) {
      this.say(`Nothing was changed: ${this.progress.problem}.`);
    } else if (merged.offer) {
      const here = merged.student ? `is ${merged.student}'s` : "has no name yet";
      const words = `${file.name} belongs to ${merged.offer}, and the work here ${here}. Switching keeps both.`;
      this.say(words, { student: merged.offer, file });
    } else {
      if (merged.student !== before) this.name.value = merged.student;
      this.say(outcomeOf(merged, "switchTo" in choice, file));
    }
  }

  /**
   * @param {string} words
   * @param {import("./students.js").Offer} [offer]
   */
  say(words, offer) {
    setText(this.status, words);
    this.students.offer = offer;
    this.show(this.puzzles);
  }
}

/**
 * @param {import("./types.js").Merged} merged
 * @param {boolean} hasSwitched
 * @param {{name: string}} [file]
 */
function outcomeOf({ student, notOpened, added }, hasSwitched, file) {
  const switched = hasSwitched ? `Switched to ${nameOf(student)}. ` : "";
  if (notOpened && !added) return `${switched}Nothing was added from ${file.name}: ${notOpened}.`;
  if (notOpened) return `${switched}${file.name} could only be partly read: ${notOpened}. The readable part was added.`;
  return file ? `${switched}${file.name} was added to your progress.` : switched;
}

/**
 * @param {import("./types.js").Standing} standing
 * @param {boolean} isNext
 */
function statusOf({ solved, answer, address }, isNext) {
  if (solved) return answer ? "✓ Solved" : "✓ Question open";
  if (address) return "Continue";
  return isNext && "Up next";
}
