// The question of a solved puzzle.

import { h, put } from "../../../shared/dom.js";
import { sign } from "../../../shared/outcome.js";

export class Question {
  /** @param {(answer: string) => void} onanswer */
  constructor(onanswer) {
    this.onanswer = onanswer;
    this.shown = "";
    this.el = h("section.card.puzzle-question", { "aria-label": "The question", tabindex: 0 });
  }

  /**
   * @param {import("./types.js").Puzzle} puzzle
   * @param {string} given "" for no answer yet
   */
  show(puzzle, given) {
    const shown = `${puzzle.id} ${given}`;
    if (shown === this.shown) return; // a choice that is not sent yet stays
    this.shown = shown;
    put(this.el, h("h2", {}, puzzle.ask), given ? explained(puzzle, given) : this.form(puzzle));
  }

  /**
   * form takes two clicks, since it appears where the student has just been clicking on messages.
   * @param {import("./types.js").Puzzle} puzzle
   */
  form({ options, ask }) {
    const onsubmit = (/** @type {Event} */ e) => {
      e.preventDefault();
      this.el.focus({ preventScroll: true });
      this.onanswer(this.el.querySelector(":checked").value);
    };
    return h("form", { onsubmit },
      h("div", { role: "radiogroup", "aria-label": ask }, options.map(({ is, says }) =>
        h("label", {}, h("input", { type: "radio", name: "answer", value: is, required: true }), says))),
      h("p", {}, h("button.btn.main", {}, "Answer"), h("small", {}, "Your first answer counts.")));
  }
}

/**
 * @param {import("./types.js").Puzzle} puzzle
 * @param {string} given
 */
function explained({ options, answer }, given) {
  return h("ul", {}, options.map(({ is, says, why }) => {
    const verdict = is === answer ? "right" : "wrong";
    const mark = is === given ? h("em", {}, `Your answer is ${verdict}. `) : h("span.sr", {}, `This is ${verdict}. `);
    return h(is === given ? "li.given" : "li", {}, sign(is === answer ? "yes" : "no"),
      h("div", {}, h("b", {}, says), h("p", {}, mark, why)));
  }));
}
