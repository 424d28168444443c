// The steps of one puzzle, and the way through them. Unlike in a lecture, one click is one step, so that the
// messages and the ticks are never behind the nodes.

/** @typedef {import("../stage/stage.js").Answer} Answer */

export class Game {
  /**
   * @param {(question: object) => Promise<Answer>} ask
   * @param {import("./types.js").Puzzle} puzzle
   * @param {Answer} opened
   */
  constructor(ask, puzzle, { stage, scene, clicks, frames = [], step = 0 }) {
    this.ask = ask;
    this.puzzle = puzzle;
    this.stage = stage;
    this.scene = scene;
    this.clicks = clicks;
    this.frames = frames;
    this.isSolution = scene !== puzzle.id;
    this.isOwn = false; // it is the student's attempt, and not a link's
    this.hasMoved = false; // she has added to them since it was opened
    this.hasDropped = false; // steps are gone, to which the browser's Back must return
    this.note = ""; // why the last click has made no step
    this.at = 0;
    this.go(step);
  }

  get frame() {
    return this.frames[this.at];
  }

  /** before is the last frame of the click before, or -1. */
  get before() {
    return this.frames.findLastIndex((f, i) => i < this.at && !f.midway);
  }

  /** midway has the earlier frames of the click that is shown. */
  get midway() {
    return this.frames.slice(this.before + 1, this.at);
  }

  address(step = this.at) {
    return this.clicks ? `${this.scene}.${step}.${this.clicks}` : `${this.scene}.${step}`;
  }

  /**
   * isRunOf says whether an address has the same clicks, at whichever step.
   * @param {string} address
   */
  isRunOf(address = "") {
    const [scene, , clicks = ""] = address.split(".");
    return scene === this.scene && clicks === this.clicks;
  }

  /** @param {string} press */
  allows(press) {
    return this.puzzle.allowed.includes(press) && !this.frame.goal.end;
  }

  /** @param {number} step */
  go(step) {
    this.at = this.frames.findIndex((f, i) => i >= Math.min(step, this.frames.length - 1) && !f.midway);
  }

  /** @param {object} press */
  async send(press) {
    const answer = await this.ask({ ...press, stage: this.stage, address: this.address() });
    const drops = answer.from < this.frames.length;
    this.stage = answer.stage;
    this.note = answer.note ?? "";
    if (answer.frames || !drops) this.clicks = answer.clicks;
    if (!answer.frames) return;
    this.hasMoved = true;
    this.hasDropped = drops;
    this.frames.splice(answer.from, Infinity, ...answer.frames);
    this.at = this.frames.length - 1;
  }

  /** next repeats no move that was taken back, except in a shown solution or a link. */
  async next() {
    const ahead = this.frames[this.at + 1];
    if (ahead && (!this.isOwn || !ahead.own)) this.redo();
    else await this.send({ do: "next" });
  }

  async runOn() {
    const stops = (/** @type {number} */ i) => this.frames[i].decided || !this.frames[i + 1] || this.frames[i + 1].own;
    const stop = this.isOwn ? -1 : this.frames.findIndex((_, i) => i > this.at && stops(i));
    if (stop < 0) await this.send({ do: "run" });
    else this.go(stop);
  }

  redo() {
    this.go(this.at + 1);
  }

  back() {
    this.go(this.before);
  }

  /** undo returns to before the last move up to a step. */
  undo(step = this.at) {
    this.go(this.frames.findLastIndex((f, i) => i <= step && f.own) - 1);
  }

  leaveDeadEnd() {
    this.undo(this.frames.findIndex((f) => f.goal.deadEnd || f.goal.end));
  }
}
