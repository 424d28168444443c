// The foot of a puzzle: what has just happened, and the four buttons.

import { h, put, setText } from "../../../shared/dom.js";
import { button, fitSentence } from "../stage/parts.js";

/** @typedef {import("./game.js").Game} Game */

export class Steps {
  /** @param {(action: (game: Game) => unknown) => void} play */
  constructor(play) {
    /** @type {import("../stage/stage.js").Frame | undefined} */
    this.frame = undefined; // its sentence is not written again, since a screen reader would repeat it
    this.sentence = h("p");
    this.note = h("p.stage-hint.urgent", { role: "status" });
    this.hint = h("span");
    this.redo = h("button.link", { type: "button", onclick: () => play((game) => game.redo()) }, "Redo");
    this.undo = button("", "Undo move", () => play((game) => game.undo()));
    this.back = button("", "Back", () => play((game) => game.back()));
    this.run = button("", "Autoplay", () => play((game) => game.runOn()));
    this.next = button(".main", "Next", () => play((game) => game.next()));
    this.el = h("footer", {}, h("div.stage-says", { "aria-live": "polite", "aria-atomic": "true" }, this.sentence),
      h("div.stage-steps", {}, h("div", {}, this.note, h("p.stage-hint", {}, this.hint, " ", this.redo)),
        h("div.stage-keys", {}, this.undo, this.back, this.run, this.next)));
  }

  /** @param {Game} game */
  show(game) {
    const { aside, goal, violation } = game.frame;
    const { head, rest } = violation ?? game.frame;
    const hasLater = game.at < game.frames.length - 1;
    if (this.frame !== game.frame) {
      const earlier = game.midway.map((f) => (f.waived ? `${f.head}${f.rest} ` : `${f.head}. `));
      put(this.sentence, !violation && earlier, h("b", {}, head, rest[0]), rest.slice(1), " ", aside);
    }
    this.frame = game.frame;
    fitSentence(this.sentence);
    setText(this.note, goal.end ? "The puzzle ends here." : game.note);
    const replayed = game.isSolution ? "solution" : "link";
    setText(this.hint, !game.isOwn && hasLater ? `Next plays the next step of the ${replayed}.` : whatNext(game.frame));
    this.redo.hidden = !hasLater || game.isSolution;
    this.undo.disabled = this.back.disabled = game.at === 0;
    this.run.disabled = this.next.disabled = Boolean(goal.end);
  }
}

/** @param {import("../stage/stage.js").Frame} frame */
function whatNext({ flying = [], nodes, timer }) {
  const queue = flying.filter((m) => !m.held);
  if (timer) return `Next: ${timer}'s election timer expires.`;
  if (queue.some((m) => m.lost)) return "Next drops messages that cannot be delivered.";
  if (queue.length) return `Next delivers ${nodes[queue[0].from].name} → ${nodes[queue[0].to].name}.`;
  return "Next lets time pass.";
}
