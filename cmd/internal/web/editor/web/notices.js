// The messages above the outcome. Each topic has its own line, so that no message erases one about something else.

import { h, put } from "../../shared/dom.js";

/** @typedef {"store" | "link" | "mistake" | "event"} Topic */
/** @typedef {{words: string, buttons?: Record<string, () => void>}} Notice */

/** @type {Topic[]} */
const TOPICS = ["store", "link", "mistake", "event"];

export class Notices {
  #lines = new Map(TOPICS.map((topic) => [topic, h("div.told")]));
  /** @type {Map<Topic, Notice | undefined>} */
  #shown = new Map();
  el = h("div.notice", { role: "status", hidden: true }, [...this.#lines.values()]);

  /**
   * set replaces the message of a topic. Without a notice, it removes the message.
   * @param {Topic} topic
   * @param {Notice} [notice]
   */
  set(topic, notice) {
    const isSame = notice?.words === this.#shown.get(topic)?.words;
    this.#shown.set(topic, notice);
    if (isSame) return; // a button that is drawn again under the mouse loses its click
    const buttons = Object.keys(notice?.buttons ?? {}).map((label) =>
      [" ", h("button.link", { type: "button", onclick: () => this.#shown.get(topic).buttons[label]() }, label)]);
    put(this.#lines.get(topic), notice?.words, buttons);
    this.el.hidden = !this.el.textContent;
  }

  /**
   * say shows a message until the next outcome comes.
   * @param {string} words
   * @param {Notice["buttons"]} [buttons]
   */
  say(words, buttons) {
    this.set("event", { words, buttons });
  }
}
