// The students who share a computer, and who of them is working. A roster touches no element.

import { isSameName } from "./keep.js";
import { Progress } from "./puzzles/progress.js";

/** @import {Merge} from "./puzzles/types.js" */
/** @typedef {{student: string, hasWork: boolean, others: string[]}} Present "" stands for work without a name */
/**
 * @typedef {object} Roster
 * @property {Progress} progress the present student's puzzles
 * @property {Present} now
 * @property {(student: string) => Promise<void>} switchTo keeps the present work under its name
 * @property {(student: string) => Promise<void>} rename says whose the present work is; see mayClaim
 */

/**
 * @param {Present} now
 * @param {string} name
 */
function isClassmate({ others }, name) {
  return others.some((other) => isSameName(other, name));
}

/**
 * mayClaim says whether the present work can get a name. Only work without a name can join that of a classmate.
 * @param {Present} now
 * @param {string} name
 */
export function mayClaim(now, name) {
  return now.hasWork && (!now.student || !isClassmate(now, name));
}

/**
 * isFirstName says whether a name takes nothing from a student who has given hers.
 * @param {Present} now
 * @param {string} name
 */
export function isFirstName(now, name) {
  return !now.student && !isClassmate(now, name);
}

/**
 * DiskRoster is that of `parley stage`, which has only puzzles, and keeps them in a file.
 * @implements {Roster}
 */
export class DiskRoster {
  /** @param {Merge} merge */
  constructor(merge) {
    this.progress = new Progress(merge);
  }

  get now() {
    const { student, puzzles, others = [] } = this.progress.now;
    return { student, others, hasWork: Object.keys(puzzles).length > 0 };
  }

  /** @param {string} switchTo */
  async switchTo(switchTo) {
    if (!await this.progress.sync({ switchTo })) throw new Error(this.progress.problem);
  }

  /** @param {string} student */
  async rename(student) {
    if (!await this.progress.sync({ student })) throw new Error(this.progress.problem);
  }
}

/**
 * BrowserRoster has one student for the exercises, the puzzles and the files that the browser stores.
 * @implements {Roster}
 */
export class BrowserRoster {
  #hooks;
  /** @type {object[]} puzzles that the browser could not store, so that the page has the only copy */
  #unstored = [];

  /**
   * @param {import("./keep.js").Kept} kept
   * @param {{merge: Merge, settle: () => Promise<unknown>, putAway: () => boolean}} hooks settle waits for the
   *   student's last changes to the open file, and putAway stores and closes that, or returns false
   */
  constructor(kept, hooks) {
    this.kept = kept;
    this.#hooks = hooks;
    this.progress = new Progress((question) => this.#merge(question));
  }

  get now() {
    const { own: { owner }, student, students, exercises } = this.kept;
    const others = students.filter((s) => s.owner !== owner).map((s) => s.student);
    return { student, others, hasWork: others.length < students.length || Object.keys(exercises).length + this.#unstored.length > 0 };
  }

  /** @param {string} student */
  async switchTo(student, joins = false) {
    await this.#hooks.settle();
    await this.progress.handOver(() => {
      const arePuzzlesStored = !this.#unstored.length && !this.progress.pending.length;
      const hasSwitched = arePuzzlesStored && this.#hooks.putAway() && this.kept.switchTo(student, joins);
      if (!hasSwitched) throw new Error("this browser cannot store the present work");
    });
  }

  /** @param {string} student */
  async rename(student) {
    const { now } = this;
    const clash = !now.student && this.kept.clashWith(student);
    if (clash) throw new Error(`${student} has begun another version of “${clash}”; save this work under another name`);
    if (isSameName(student, now.student) || !isClassmate(now, student)) this.kept.rename(student);
    else if (now.student) throw new Error(`${student} has other work on this computer; switch to it first`);
    else await this.switchTo(student, true);
    await this.progress.refresh();
  }

  /**
   * forget removes all work of some students, and says whether the browser has done so.
   * @param {string[]} owners
   * @param {() => void} close closes the open file, if the present student is among them
   */
  async forget(owners, close) {
    if (!owners.includes(this.kept.owner)) return this.kept.forgetWork(owners);
    let isGone = false;
    await this.#hooks.settle();
    await this.progress.handOver(() => {
      close();
      this.#unstored = [];
      isGone = this.kept.forgetWork(owners);
    });
    return isGone;
  }

  /**
   * merge gives the engine only the present student's puzzles, and stores what it makes of them.
   * @param {{changes?: object[], opened?: string}} question
   */
  async #merge({ changes, opened }) {
    const { kept } = this;
    const read = () => JSON.stringify({ exercises: [...this.#unstored, ...kept.own.puzzles], student: kept.student });
    for (;;) {
      const stored = read();
      const merged = await this.#hooks.merge({ changes, opened, stored });
      if (read() !== stored) continue; // another tab was quicker
      const { exercises: puzzles } = JSON.parse(merged.file);
      const isNew = changes.length > 0 || merged.added > 0 || this.#unstored.length > 0;
      const notStored = merged.notStored ? `cannot read the puzzles in this browser's storage, so they were left unchanged: ${merged.notStored}`
        : isNew ? this.#write(puzzles) : "";
      this.#unstored = isNew && notStored ? puzzles : [];
      return { ...merged, notStored, owner: kept.owner };
    }
  }

  /**
   * write returns why it has stored nothing, or "".
   * @param {object[]} puzzles
   */
  #write(puzzles) {
    if (this.kept.change((/** @type {{puzzles: object[]}} */ own) => (own.puzzles = puzzles))) return "";
    return this.kept.newer ? "this browser has work from a newer version of Parley" : "this browser's storage is full or turned off";
  }
}
