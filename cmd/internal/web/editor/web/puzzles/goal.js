// The band above a puzzle: its task, its clauses, and what to do now.

import { h, patch, put } from "../../../shared/dom.js";
import { sign } from "../../../shared/outcome.js";
import { button } from "../stage/parts.js";
import { LIST, linkTo } from "./attempts.js";

/** @typedef {import("./types.js").Puzzle} Puzzle */
/**
 * @typedef {{puzzle: Puzzle, verdict: import("./types.js").Verdict, isSolution: boolean, isOwn: boolean,
 *   isAsking: boolean, isAnswered: boolean, hint: number, onward: {words: string, href: string}, student: string}} View
 */

const MOVES = { remove: "remove nodes", veto: "veto", amend: "amend once", retry: "retry", snapshot: "take snapshots",
  timeout: "time nodes out", crash: "crash and restart nodes", cut: "cut and heal links",
  drop: "deliver and drop messages" };

export class Goal {
  /**
   * @param {{hint: (n: number) => void, ask: (is: boolean) => void, leaveDeadEnd: () => void,
   *   useSolution: () => void}} hooks
   */
  constructor(hooks) {
    this.hooks = hooks;
    this.task = h("div.puzzle-task");
    this.ticks = h("ul");
    this.side = h("div.puzzle-side", { role: "status" });
    this.said = "";
    this.el = h("section.card.puzzle-goal", { "aria-label": "The goal" }, this.task, this.ticks, this.side);
  }

  /** @param {View} view */
  show(view) {
    const { puzzle, verdict, isOwn, student } = view;
    this.el.classList.toggle("solved", Boolean(verdict.solved) && isOwn);
    this.el.classList.toggle("dead", Boolean(verdict.deadEnd));
    const whose = isOwn && student !== "" && [` · ${student}'s work · `, h("a", { href: LIST }, "Not you?")];
    patch(this.task, [h("p", {}, puzzle.task), h("small", {}, `Raft paper, ${puzzle.paper}`, whose)]);
    put(this.ticks, verdict.ticks.map(({ text, held, now }) => h("li", {}, sign(held ? "yes" : ""),
      h("span", {}, text, h("span.sr", {}, held ? ": met" : ": not met")), h("small", {}, now))));
    const parts = this.advice(view);
    const said = parts.map((el) => el.outerHTML).join("");
    if (said !== this.said) put(this.side, parts); // a screen reader would repeat it after each click
    this.said = said;
  }

  /** @param {View} view */
  advice(view) {
    const { puzzle, verdict, isSolution, isOwn, hint } = view;
    if (verdict.deadEnd) {
      return side("A dead end", `${verdict.deadEnd} The cause may be several moves back.`,
        button("", "Undo move", this.hooks.leaveDeadEnd));
    }
    if (!isOwn) {
      const state = verdict.solved ? "Goal reached." : "Click “Next” to step through it.";
      const tryIt = h("a.btn", { href: linkTo(puzzle) }, "Try it yourself");
      if (isSolution) return side("A solution", `${state} Watching does not count as solving the puzzle.`, tryIt);
      return side("From a link", `${state} These moves, and any that you add, do not count as your work.`, tryIt);
    }
    if (verdict.solved) return this.success(view);
    if (verdict.end) return side("Not solved", "Play ends at the violation.", button("", "Undo move", this.hooks.leaveDeadEnd));
    if (hint) return this.hint(puzzle, hint);
    const moves = Object.entries(MOVES).filter(([press]) => puzzle.allowed.includes(press)).map(([, words]) => words);
    return side("Your moves", `You may ${moves.join("; ")}. “Next” lets the nodes take one step on their own.`,
      button("", "Hint", () => this.hooks.hint(1), { "data-key": "hint" }));
  }

  /** @param {View} view */
  success({ puzzle, verdict, isAsking, isAnswered, onward }) {
    const invitation = `${verdict.end ? "Goal reached." : "You can keep playing; the puzzle stays solved."} Answer the question.`;
    const turn = button("", isAsking ? "Keep playing" : "Question", () => this.hooks.ask(!isAsking), { "data-key": "ask" });
    return side("Solved", isAnswered ? puzzle.remark : invitation,
      !verdict.end && turn, h(isAnswered ? "a.btn.main" : "a.btn", { href: onward.href }, onward.words));
  }

  /**
   * @param {Puzzle} puzzle
   * @param {number} n
   */
  hint({ hints, solution }, n) {
    const isLast = n === hints.length;
    // The focus goes to "Earlier", and not to the solution, which a teacher's report notes.
    const key = isLast ? "hint" : "earlier";
    const title = "Your submission will show that you viewed it";
    return side(`Hint ${n} of ${hints.length}`, hints[n - 1],
      isLast && h("a.btn", { href: `#stage=${solution}`, title, onclick: this.hooks.useSolution }, "Show the solution"),
      button(".plain", n > 1 ? "Earlier" : "Hide", () => this.hooks.hint(n - 1), { "data-key": key }),
      !isLast && button("", "More", () => this.hooks.hint(n + 1), { "data-key": "hint" }));
  }
}

/**
 * @param {string} title
 * @param {string} words
 * @param {unknown[]} buttons
 * @returns {HTMLElement[]}
 */
function side(title, words, ...buttons) {
  return [h("div", {}, h("h2", {}, title), buttons), h("p", {}, words)];
}
