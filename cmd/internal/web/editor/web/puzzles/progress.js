// What a student has solved. The engine merges and judges it; `parley stage` or the browser stores it.

/** @typedef {import("./types.js").Change} Change */
/** @typedef {import("./types.js").Merge} Merge */
/** @typedef {import("./types.js").Merged} Merged */

const PAUSE = 300; // ms after the last click until an attempt is stored
/** @type {Merged} */
const NOTHING = { file: "", student: "", puzzles: {} };

export class Progress {
  /** @param {Merge} merge */
  constructor(merge) {
    this.merge = merge;
    /** @type {(isNews: boolean) => void} after each merge; news is more than another attempt */
    this.onchange = () => {};
    this.now = NOTHING;
    /** @type {Change[]} */
    this.pending = []; // until a merge has taken them
    /** @type {Change | undefined} */
    this.attempt = undefined;
    this.problem = "";
    this.timer = 0;
    /** @type {Promise<Merged | undefined>} */
    this.turns = Promise.resolve(undefined);
  }

  /**
   * @param {{id: string}} puzzle
   * @returns {import("./types.js").Standing}
   */
  of({ id }) {
    return this.now.puzzles[id] ?? { puzzle: id };
  }

  /** refresh takes in the work of other tabs, once the puzzles are in use. */
  async refresh() {
    if (this.now.file) await this.sync();
  }

  /** @param {Change} change */
  add(change) {
    this.pending.push(change);
    return this.sync();
  }

  /**
   * addSoon is for an unsolved position, so that a click does not wait for the disk.
   * @param {Change} attempt
   */
  addSoon(attempt) {
    this.attempt = attempt;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.sync(), PAUSE);
  }

  /**
   * sync stores the changes, and takes in those of other tabs. It gives nothing if the engine does not answer.
   * @param {{opened?: string, student?: string, switchTo?: string}} [more]
   */
  sync(more) {
    clearTimeout(this.timer);
    if (this.attempt) this.pending.push(this.attempt);
    this.attempt = undefined;
    this.turns = this.turns.then(async () => {
      const [changes, before] = [[...this.pending], this.shown];
      try {
        this.now = await this.merge({ ...more, changes, known: this.now.file });
        this.pending.splice(0, changes.length);
        const advice = "Before you close this page, click “Save for your teacher” on the puzzle list";
        this.problem = this.now.notStored ? `${this.now.notStored}. ${advice}` : "";
        return this.now;
      } catch (err) {
        this.problem = err.message;
      } finally {
        this.onchange(this.shown !== before);
      }
    });
    return this.turns;
  }

  /**
   * handOver changes the student between two merges, so that none has the clicks of one and the work of the other.
   * @param {() => void} change throws an error if the student stays
   */
  async handOver(change) {
    await this.refresh();
    const isInUse = Boolean(this.now.file);
    const changed = this.turns.then(() => {
      change();
      Object.assign(this, { now: NOTHING, pending: [], attempt: undefined, problem: "" });
    });
    this.turns = changed.then(() => this.now, () => this.now);
    await changed;
    if (isInUse) await this.sync();
  }

  /** shown leaves out the addresses, since a part that is drawn again under the mouse loses its click. */
  get shown() {
    const parts = Object.values(this.now.puzzles).filter((x) => x.solved).map((x) => [x.puzzle, x.answer]);
    return JSON.stringify([parts, this.problem]);
  }
}
