// The buttons with which students who share a computer take turns.

import { h, put } from "../../../shared/dom.js";
import { button } from "../stage/parts.js";

/** @typedef {{switchTo?: string, student?: string}} Choice */
/** @typedef {{name: string, text: string}} Opened */
/** @typedef {{student: string, file?: Opened}} Offer */

/** @param {string} student */
export function nameOf(student) {
  return student || "the unnamed work";
}

export class Students {
  /**
   * @param {(choice: Choice, file?: Opened) => void} choose
   * @param {() => void} rename saves the work under the typed name
   */
  constructor(choose, rename) {
    this.choose = choose;
    this.rename = rename;
    /** @type {Offer | undefined} */
    this.offer = undefined; // another name, in a file or typed, which is not taken yet
    this.shown = "";
    this.el = h("p.puzzle-students");
  }

  /**
   * @param {{student: string, others?: string[]}} now
   * @param {string} typed
   * @param {boolean} [offersTyped] whether the student can switch to the typed name
   */
  show({ student, others = [] }, typed, offersTyped = Boolean(student)) {
    if (this.offer && !this.offer.file && this.offer.student !== typed) this.offer = undefined;
    const { offer } = this;
    const newcomers = [offer?.student, offersTyped && typed].filter((name) => name && name !== student);
    const names = [...new Set([...newcomers, ...others])];
    const shown = JSON.stringify([student, names, offer]);
    if (shown === this.shown) return; // a button that is drawn again under the mouse loses its click
    this.shown = shown;
    const switches = names.map((name) => {
      const file = name === offer?.student ? offer.file : undefined;
      return button("", `Switch to ${nameOf(name)}`, () => this.choose({ switchTo: name }, file));
    });
    const canClaim = Boolean(offer) && !student && !others.includes(offer.student);
    const claim = () => this.choose({ student: offer.student }, offer.file);
    put(this.el, switches, canClaim && button("", "Both are mine", claim),
      offer && !offer.file && button("", `It is mine: save as ${offer.student}`, this.rename));
  }
}
