// What a student has solved. The engine merges and judges it; `parley stage` or the browser stores it.

/** @typedef {import("./types.js").Change} Change */
/** @typedef {import("./types.js").Merge} Merge */
/** @typedef {import("./types.js").Merged} Merged */

const KEY = "parley.puzzles";
const PAUSE = 300; // ms after the last click until an attempt is stored

/**
 * inBrowser returns a merge that stores its result in the browser.
 * @param {Merge} merge
 * @returns {Merge}
 */
export function inBrowser(merge) {
  return async (question) => {
    for (;;) {
      const stored = read();
      const merged = await merge({ ...question, stored });
      if (read() !== stored) continue; // another tab was quicker
      const notStored = write(merged);
      if (notStored && "switchTo" in question) throw new Error(notStored); // the page has the only copy of the work
      return { ...merged, notStored };
    }
  };
}

/** hasPuzzleWork says whether this browser has stored a puzzle of the present student. */
export function hasPuzzleWork() {
  try {
    const stored = JSON.parse(read());
    return (stored.students?.[0] ?? stored).exercises?.length > 0;
  } catch {
    return false;
  }
}

function read() {
  try {
    return localStorage.getItem(KEY) ?? "";
  } catch {
    return ""; // write says that the browser stores nothing
  }
}

/**
 * write returns why it has stored nothing, or "".
 * @param {Merged} merged
 */
function write({ store, notStored }) {
  if (notStored) return `cannot read ${KEY} from this browser's storage, so it was left unchanged: ${notStored}`;
  try {
    localStorage.setItem(KEY, store);
    return "";
  } catch {
    return "this browser's storage is full or turned off";
  }
}

export class Progress {
  /**
   * @param {Merge} merge
   * @param {(isNews: boolean) => void} onchange after each merge; news is more than another attempt
   */
  constructor(merge, onchange) {
    this.merge = merge;
    this.onchange = onchange;
    /** @type {Merged} */
    this.now = { file: "", student: "", puzzles: {} };
    /** @type {Change[]} */
    this.pending = []; // until a merge has taken them
    /** @type {Change | undefined} */
    this.attempt = undefined;
    this.problem = "";
    this.timer = 0;
    /** @type {Promise<Merged | undefined>} */
    this.turns = Promise.resolve(undefined);
    const refresh = () => this.now.file && this.sync();
    window.addEventListener("focus", refresh); // another tab may have solved more
    document.addEventListener("visibilitychange", refresh);
    window.addEventListener("storage", (e) => e.key === KEY && e.newValue && refresh());
  }

  /**
   * @param {{id: string}} puzzle
   * @returns {import("./types.js").Standing}
   */
  of({ id }) {
    return this.now.puzzles[id] ?? { puzzle: id };
  }

  /** @param {{id: string}} puzzle */
  linkTo(puzzle) {
    return `#stage=${this.of(puzzle).address ?? puzzle.id}`;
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
   * @param {{opened?: string, student?: string, renames?: boolean, switchTo?: string}} [more]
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

  /** shown leaves out the addresses, since a part that is drawn again under the mouse loses its click. */
  get shown() {
    const parts = Object.values(this.now.puzzles).filter((x) => x.solved).map((x) => [x.puzzle, x.answer]);
    return JSON.stringify([parts, this.problem]);
  }
}
