// What is true of one file only. Opening a file makes a new OpenFile, so nothing is left over from the last one.

/**
 * A change leads from the text `before` and the plan `from` to the text `after` and the plan `plan`.
 * @typedef {{before: string, from: string | null, after: string, plan: string | null}} Change
 * @typedef {{plan: string, frames?: object[], folds?: object[]}} Answer the engine's answer to "board"
 */

export class OpenFile {
  #from;
  #original;
  #name;
  /** @type {string | null} */
  #plan = null;
  /** @type {Answer | null} */
  #quick = null;
  #wrong = false;
  /** @type {Change & {terms: string[]} | null} */
  #trial = null;
  /** @type {string | null} the text after the last click on a value */
  #pressed = null;
  /** @type {string | null} the text whose talks are played as soon as its outcome comes */
  #toPlay = null;
  #folded = false;

  /** @param {string} from */
  constructor(from, original = "", name = "") {
    this.#from = from;
    this.#original = original;
    this.#name = name;
  }

  /** from is the text before the reader's first change. */
  get from() {
    return this.#from;
  }

  /** original has the bytes of a file from the disk, as base64. */
  get original() {
    return this.#original;
  }

  /** name is that of the file on the disk, or "" if it does not come from there. */
  get name() {
    return this.#name;
  }

  /** plan is the one that the board shows. */
  get plan() {
    return this.#plan;
  }

  /** quick is the last valid outcome. */
  get quick() {
    return this.#quick;
  }

  /** wrong says that the last answer had errors instead of an outcome. */
  get wrong() {
    return this.#wrong;
  }

  /** trial has the last consecutive clicks on values, as one change. */
  get trial() {
    return this.#trial;
  }

  /** @param {string} text */
  isPressed(text) {
    return text === this.#pressed;
  }

  /** @param {string} plan */
  choosePlan(plan) {
    this.#plan = plan;
    this.#pressed = null;
  }

  /**
   * changed returns to the earlier plan if the trial was undone, since its working text is gone.
   * @param {string} text
   */
  changed(text) {
    const trial = this.#trial;
    if (text === trial?.before && this.#plan === trial.plan) this.#plan = trial.from;
  }

  /**
   * edited notes a change that the engine has made.
   * @param {Change} change
   * @param {object} [values] those that it has set, by term
   */
  edited({ before, from, after, plan }, values) {
    if (plan !== from) this.#plan = plan;
    if (!values) return;
    const continues = this.#trial?.after === before && this.#trial.plan === from;
    const first = continues ? this.#trial : { before, from, terms: /** @type {string[]} */ ([]) };
    this.#trial = { ...first, after, plan, terms: [...first.terms, ...Object.keys(values)] };
    this.#pressed = after;
  }

  /**
   * @param {string} plan
   * @param {string | null} toPlay
   */
  bargained(plan, toPlay) {
    this.#plan = plan;
    this.#toPlay = toPlay;
  }

  /** @param {Answer} answer */
  answered(answer) {
    this.#wrong = !answer.frames?.length;
    if (this.#wrong) return;
    this.#quick = answer;
    this.#plan = answer.plan;
  }

  /** takeToPlay returns the text whose talks are to be played, only once. */
  takeToPlay() {
    const text = this.#toPlay;
    this.#toPlay = null;
    return text;
  }

  /** takeFolds returns what the editor should fold, only once, so that what the reader unfolds stays open. */
  takeFolds() {
    if (this.#folded) return undefined;
    const folds = this.#quick?.folds;
    this.#folded = Boolean(folds);
    return folds;
  }
}
