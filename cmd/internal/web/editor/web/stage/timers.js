// Running time on the stage. The engine says when each timer ends, and when the next step is due. The page
// only draws the time between two steps, so its own speed decides nothing.

import { h, setText } from "../../../shared/dom.js";

/** @typedef {{now: number, next: number, longest: number, ends: number[]}} Clock */

/**
 * The clock runs `slower` times slower than real time: at 45, a message's 10 ms last over 0.4 s. Many steps share
 * one millisecond, so the clock also waits until a new sentence has been shown for `perLetter` ms per letter.
 * @type {Record<string, {slower: number, perLetter: number}>}
 */
const SPEEDS = {
  slow: { slower: 90, perLetter: 60 },
  medium: { slower: 45, perLetter: 30 },
  fast: { slower: 45, perLetter: 0 },
};
const USUAL_SPEED = "medium";

/** @type {[number, string][]} the longest timeout of each range, and its name */
const RANGES = [[0, "by hand"], [300, "150–300 ms"], [175, "150–175 ms"], [155, "150–155 ms"], [150, "exactly 150 ms"]];

export class Timers {
  /** @param {import("./stage.js").Stage} stage */
  constructor(stage) {
    this.stage = stage;
    this.isRunning = false;
    this.request = 0;
    /** @type {Set<string>} the kinds of steps that were shown since the last click */
    this.explained = new Set();
    this.reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
    const options = RANGES.map(([value, words]) => h("option", { value }, words));
    this.range = h("select", { onchange: () => this.choose() }, options);
    const speeds = Object.keys(SPEEDS).map((name) => h("option", { selected: name === USUAL_SPEED }, name));
    this.speed = h("select", { onchange: () => this.changeSpeed() }, speeds);
    this.speedMenu = h("label", { hidden: true }, "Speed", this.speed);
    this.time = h("span");
    this.el = h("p.stage-timers", {}, h("label", {}, "Timeouts", this.range), this.speedMenu, this.time);
  }

  choose() {
    this.stage.press({ do: "clock", longest: Number(this.range.value) });
    this.stage.focusNext();
  }

  changeSpeed() {
    this.run(this.isRunning);
    this.stage.focusNext(); // so that a presenter's keys step, and do not choose another speed
  }

  /**
   * show follows a step. Time stops at a remark, when a leader is elected, where a missing rule would have acted,
   * at the end of play, and before a click that the lecturer has gone back over.
   */
  show() {
    const { frames, at } = this.stage;
    const { head, rest, remark, own, decided, waived, end } = frames[at];
    if (own || !this.isRunning) this.explained.clear();
    const kind = kindOf(frames[at]);
    const isRepeated = this.explained.has(kind) && !decided;
    this.explained.add(kind);
    const stops = remark || waived || end || electsLeader(frames, at) || frames[at + 1]?.own;
    this.run(this.isRunning && !stops, isRepeated ? 0 : head.length + rest.length);
  }

  /**
   * run draws the time of the step that is shown, and can let it run on to the next one.
   * @param {boolean} isRunning
   * @param {number} [letters] of a sentence that has just appeared
   */
  run(isRunning, letters = 0) {
    const { frames, at, auto, sentence, el } = this.stage;
    const { clock } = frames[at];
    cancelAnimationFrame(this.request);
    this.isRunning = isRunning && Boolean(clock);
    const longest = String(clock?.longest ?? 0);
    if (this.range.value !== longest) this.range.value = longest; // setting it disturbs an open menu
    const action = this.isRunning ? "Pause" : "Run";
    setText(auto, clock ? action : "Autoplay");
    this.speedMenu.hidden = !clock;
    const waits = letters > 0 && SPEEDS[this.speed.value].perLetter > 0;
    el.classList.toggle("fast", this.isRunning && !waits);
    sentence.parentElement.setAttribute("aria-live", this.isRunning ? "off" : "polite");
    this.draw(clock?.now);
    if (!clock || !this.isRunning) return;
    const takesNoTime = frames[at].midway || frames[at + 1]?.own;
    this.pass(clock.now, takesNoTime ? clock.now : clock.next, letters);
  }

  /**
   * pass lets the time between two steps go by. With reduced motion, the picture changes only at the steps.
   * @param {number} start
   * @param {number} end
   * @param {number} letters see run
   */
  pass(start, end, letters) {
    const { at, el } = this.stage;
    const { slower, perLetter } = SPEEDS[this.speed.value];
    const due = performance.now() + Math.max((end - start) * slower, letters * perLetter);
    const move = () => {
      const left = Math.max(due - performance.now(), 0);
      const now = Math.max(end - left / slower, start);
      if (!this.reducedMotion.matches) this.draw(now);
      if (!el.isConnected) this.run(false);
      else if (left > 0) this.request = requestAnimationFrame(move);
      else this.stage.step(1, at);
    };
    this.request = requestAnimationFrame(move);
  }

  /** @param {number} [now] */
  draw(now) {
    setText(this.time, now === undefined ? "" : `${Math.floor(now)} ms\nParley's clock`);
    this.stage.network?.showTime(now);
  }
}

/**
 * kindOf is equal for steps that have the same kind of message and the same explanation, whichever nodes take part.
 * @param {import("./stage.js").Frame} frame
 */
function kindOf({ arrows = [], rest }) {
  return JSON.stringify([rest, arrows.map(({ label, refuses, lost }) => [label, refuses, lost])]);
}

/**
 * electsLeader reports whether a step makes a node the leader.
 * @param {import("./stage.js").Frame[]} frames
 * @param {number} at
 */
function electsLeader(frames, at) {
  return at > 0 && frames[at].nodes.some(({ role }, c) => role === "leader" && frames[at - 1].nodes[c].role !== role);
}
