// The list of the puzzles, from which a student saves and opens her file.

import { h, patch, setText } from "../../../shared/dom.js";
import { keepingFocus } from "../stage/parts.js";
import { StudentForm } from "../students.js";
import { linkTo } from "./attempts.js";

/** @import {Opened} from "../students.js" */
/** @typedef {import("./types.js").Puzzle} Puzzle */

export class PuzzleList {
  /** @param {import("../roster.js").Roster} roster */
  constructor(roster) {
    this.progress = roster.progress;
    this.groups = h("div.puzzle-groups", { onclick: (/** @type {Event} */ e) => {
      if (/** @type {Element} */ (e.target).closest("a") && !this.form.mayBegin()) e.preventDefault();
    } });
    this.sum = h("b");
    this.unanswered = h("span");
    this.exercises = { hasWork: () => false, open: () => {} }; // a page that has exercises replaces this
    const openExercises = () => this.form.mayBegin() && this.exercises.open();
    this.toExercises = h("button.link", { type: "button", onclick: openExercises }, "Save your exercises too");
    this.form = new StudentForm(roster, { kind: "puzzles", mostBytes: 512 << 10, // see MaxSize in package progress
      isEmpty: () => !Object.keys(this.progress.now.puzzles).length, content: () => this.content(), ownerOf,
      add: (file) => this.add(file), onchange: (words) => this.form.say(words), link: this.toExercises });
    this.el = h("main.puzzle-list", { tabindex: -1 },
      h("header", {}, h("h2", {}, "You control the network and the clocks."),
        h("p", {}, "The nodes run real Raft. Steer them into states that sound impossible. Every move can be undone. " +
          "Section numbers refer to the extended Raft paper.")),
      this.groups,
      h("div.puzzle-save", {}, h("p", {}, this.sum, this.unanswered), this.form.el));
  }

  /** @param {Puzzle[]} puzzles */
  show(puzzles) {
    const unsolved = puzzles.filter((p) => !this.progress.of(p).solved);
    const sections = [...new Set(puzzles.map((p) => p.group))].map((group) => h("section", {}, h("h3", {}, group),
      puzzles.filter((p) => p.group === group).map((p) => this.tile(p, p === unsolved[0]))));
    keepingFocus(this.groups, () => patch(this.groups, sections), () => this.el);
    setText(this.sum, `${puzzles.length - unsolved.length} of ${puzzles.length} solved`);
    this.toExercises.hidden = !this.exercises.hasWork();
    const open = puzzles.map((p) => this.progress.of(p)).filter((x) => x.solved && !x.answer).length;
    setText(this.unanswered, open ? `${open} ${open === 1 ? "question is" : "questions are"} still unanswered.` : "");
    this.form.show();
  }

  /**
   * @param {Puzzle} puzzle
   * @param {boolean} isNext
   */
  tile(puzzle, isNext) {
    const { id, number, title, task, paper } = puzzle;
    const standing = this.progress.of(puzzle);
    return h(`a.card.puzzle-tile${isNext ? ".next" : ""}`, { href: linkTo(puzzle), "data-key": id },
      h(`i.puzzle-dot${standing.solved ? ".done" : ""}`, {}, String(number)), h("b", {}, title), h("span", {}, task),
      h("small", {}, paper, h("em", {}, statusOf(standing, isNext))));
  }

  async content() {
    const isWhole = await this.progress.sync() || !this.progress.pending.length;
    return { exercises: JSON.parse(this.progress.now.file).exercises, lacks: isWhole ? "" : "your progress since the engine stopped" };
  }

  /** @param {Opened} file */
  async add({ name, text }) {
    const merged = await this.progress.sync({ opened: text });
    const { notOpened, added } = merged ?? { notOpened: this.progress.problem, added: 0 };
    if (!notOpened) return `${name} was added to your progress.`;
    return added ? `${name} could only be partly read: ${notOpened}. The readable part was added.` : `Nothing was added from ${name}: ${notOpened}.`;
  }
}

/**
 * ownerOf returns the name in a file of puzzles. Any other file has none, and the engine says what is wrong with it.
 * @param {Opened} file
 */
async function ownerOf({ text }) {
  try {
    const { student, exercises } = JSON.parse(text);
    return exercises.some((/** @type {{lesson: string}} */ work) => work?.lesson?.startsWith("p-")) ? student.trim() : "";
  } catch {
    return "";
  }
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
