// The page's questions about the present text: which answers are still wanted, and whether the engine can give them.

import { h } from "../../shared/dom.js";
import { Stopped } from "./calls.js";

const LONG = 2000; // ms after which the page says that it is still playing
const IN_BACKGROUND = ["counts", "tries"]; // the reader does not wait for these

/**
 * @typedef {object} Hooks
 * @property {(name: string, data: object, onProgress: (part: unknown) => void) => Promise<unknown>} ask
 * @property {() => string} text
 * @property {() => void} onstop the reader does not want to wait
 * @property {() => void} onretry
 */

export class Questions {
  #notices;
  #hooks;
  #turn = 0;
  #ready = false;
  /** @type {Set<Promise<unknown>>} the answers that are overdue */
  #long = new Set();
  /** @type {string | undefined} the text whose questions the reader has stopped */
  #stoppedAt;
  /** @type {string | undefined} the text at the engine's last crash */
  #crashedAt;
  /** @type {string | undefined} a text that has made the engine crash twice */
  #refused;
  busy = h("p.busy", { role: "status", hidden: true }, "Still running. ",
    h("button.btn.plain", { type: "button", onclick: () => this.#stop() }, "Stop"));

  /**
   * @param {import("./notices.js").Notices} notices
   * @param {Hooks} hooks
   */
  constructor(notices, hooks) {
    this.#notices = notices;
    this.#hooks = hooks;
  }

  get ready() {
    return this.#ready;
  }

  get canAsk() {
    return this.#ready && this.#hooks.text() !== this.#refused;
  }

  get isStopped() {
    return this.#hooks.text() === this.#stoppedAt;
  }

  /** turn grows with each change of the file, so that the page can ignore old answers. */
  get turn() {
    return this.#turn;
  }

  nextTurn() {
    this.#stoppedAt = undefined;
    return ++this.#turn;
  }

  engineReady() {
    this.#ready = true;
  }

  /**
   * engineStopped is called after the engine has crashed or was stopped.
   * @param {boolean} crashed
   * @param {string} [forever] why the engine cannot start
   */
  engineStopped(crashed, forever) {
    this.#ready = false;
    if (forever) return this.#notices.say(`${forever} You can read the page, but not run the scenario.`);
    if (!crashed) return;
    const text = this.#hooks.text();
    this.#refused = this.#crashedAt === text ? text : undefined;
    this.#crashedAt = text;
    this.#notices.say(this.#refused ? "The engine cannot run this file. Your work is safe. Edit the file to try again."
      : "The engine stopped and is restarting. Your work is safe.");
  }

  /**
   * askAbout asks the engine about the present text, and returns whether the engine has answered.
   * If the text changes before that, the answer is ignored.
   * @param {string} name
   * @param {object} data
   * @param {(answer: unknown) => void} then
   * @param {(part: unknown) => void} [onProgress]
   */
  async askAbout(name, data, then, onProgress) {
    const turn = this.#turn;
    try {
      const asked = this.#hooks.ask(name, data, (part) => turn === this.#turn && onProgress?.(part));
      const answer = await (IN_BACKGROUND.includes(name) ? asked : this.waitFor(asked));
      if (turn === this.#turn) then(answer);
      return true;
    } catch (err) {
      if (!(err instanceof Stopped) && turn === this.#turn) this.#notices.say(err.message);
      return false;
    }
  }

  /**
   * waitFor returns an answer. If that takes long, the page offers to stop.
   * @template T
   * @param {Promise<T>} asked
   */
  async waitFor(asked) {
    const slow = setTimeout(() => {
      if (!this.#ready) return;
      this.#long.add(asked);
      this.busy.hidden = false;
    }, LONG);
    try {
      return await asked;
    } finally {
      clearTimeout(slow);
      this.#long.delete(asked);
      this.busy.hidden = !this.#long.size;
    }
  }

  #stop() {
    this.#hooks.onstop();
    this.#stoppedAt = this.#hooks.text();
    this.#notices.say("Stopped.", { "Run again": this.#hooks.onretry });
  }
}
