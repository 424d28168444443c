// The list of the puzzles, from which a student saves and opens her file.

import { h, patch, setText } from "../../../internal/web/dom.js";
import { download } from "../exports.js";
import { button, keepingFocus } from "../stage/parts.js";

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
    this.saver = h("button.btn", {}, "Save for your teacher");
    this.picker = h("input", { type: "file", accept: ".json", hidden: true, onchange: () => this.open() });
    this.el = h("main.puzzle-list", { tabindex: -1 },
      h("header", {}, h("h2", {}, "You are the network, and the clocks."),
        h("p", {}, "The nodes run real Raft. Steer them into states that sound impossible. Every move can be undone. " +
          "The sections are those of the extended Raft paper.")),
      this.groups,
      h("form", { onsubmit: (/** @type {Event} */ e) => this.save(e) },
        this.sum, button("", "Open a saved file", () => this.picker.click()), this.picker,
        h("label", {}, "Your name", this.name), this.saver, this.status));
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

  /** @param {Event} e */
  async save(e) {
    e.preventDefault();
    const student = this.name.value.trim();
    const isWhole = await this.progress.sync({ student }) || !this.progress.pending.length;
    const name = `${student.replace(/[^\p{L}\p{N}]+/gu, "-")}-puzzles.json`;
    download(name, JSON.stringify({ ...JSON.parse(this.progress.now.file), student }, null, 1));
    setText(this.status, `Saved as ${name}${isWhole ? "" : ", without what you have done since the engine stopped"}.`);
  }

  async open() {
    const [file] = this.picker.files;
    if (!file) return;
    const problem = await this.add(file).catch((err) => err.message);
    this.picker.value = "";
    const outcome = problem
      ? `cannot be read in full: ${problem}. All that could be read is added`
      : "is added to your progress";
    setText(this.status, `${file.name} ${outcome}.`);
    this.show(this.puzzles);
  }

  /**
   * add returns what is wrong with a file, if anything.
   * @param {File} file
   */
  async add(file) {
    if (file.size > MOST_BYTES) return "it is larger than any file of puzzles";
    const merged = await this.progress.sync({ opened: await file.text() });
    return merged ? merged.notOpened : this.progress.problem;
  }
}

/**
 * @param {import("./types.js").Standing} standing
 * @param {boolean} isNext
 */
function statusOf({ solved, answer, address }, isNext) {
  if (solved) return answer ? "✓ Solved" : "✓ Question open";
  if (address) return "Go on";
  return isNext && "Up next";
}
