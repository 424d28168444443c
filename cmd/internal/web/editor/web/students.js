// The form in which a student gives her name, takes over from a classmate, and saves or opens her file.
// The exercises and the puzzles each show one, for the same student.

import { h, put, setText } from "../../shared/dom.js";
import { download } from "./exports.js";
import { isSameName } from "./keep.js";
import { isFirstName, mayClaim } from "./roster.js";
import { button, keepingFocus } from "./stage/parts.js";
import { textOf } from "./textfile.js";

/** @typedef {{name: string, text: string, owner?: string}} Opened */
/**
 * @typedef {object} Part the work that goes into one file
 * @property {"exercises" | "puzzles"} kind
 * @property {number} mostBytes
 * @property {() => boolean} isEmpty
 * @property {() => Promise<{exercises: object[], lacks?: string}>} content
 * @property {(file: Opened) => Promise<string>} ownerOf returns the name in a saved file
 * @property {(file: Opened) => Promise<string>} add returns what to tell the student
 * @property {(words: string) => void} onchange shows the work anew, with a message
 * @property {HTMLElement} link leads to the other part
 */

/** @param {string} student */
function nameOf(student) {
  return student || "the unnamed work";
}

export class StudentForm {
  /** @type {Opened | undefined} another student's file, which waits for a choice */
  #file;
  #isSaving = false; // a click on Save waits for a choice
  #student = ""; // whom the field was last filled in for
  #words = "";
  #offered = "";

  /**
   * @param {import("./roster.js").Roster} roster
   * @param {Part} part
   */
  constructor(roster, part) {
    this.roster = roster;
    this.part = part;
    this.name = h("input", { type: "text", autocomplete: "name", required: true, pattern: ".*\\S.*", maxlength: 100, oninput: () => this.say("") });
    this.saver = h("button.btn", {}, "Save for your teacher");
    this.picker = h("input", { type: "file", accept: ".json", hidden: true, onchange: () => this.#attempt(() => this.open()) });
    this.status = h("p", { role: "status" });
    this.choices = h("p.students");
    const onsubmit = (/** @type {Event} */ e) => {
      e.preventDefault();
      this.#attempt(() => this.#save());
    };
    this.el = h("div.column.hand-in", { onfocusin: () => this.show() }, // another form can have changed the student
      h("form.row", { onsubmit }, h("label", {}, "Your name", this.name), this.saver, button("", "Open a saved file", () => this.picker.click()), this.picker),
      this.status, this.choices, h("p.sub", {}, "Exercises and puzzles are saved as separate files. ", part.link));
    this.show();
  }

  /** newcomer is the typed name, unless it is that of the present student. */
  get #newcomer() {
    const typed = this.name.value.trim();
    return isSameName(typed, this.roster.now.student) ? "" : typed;
  }

  /** follow forgets what was typed and said for an earlier student. */
  #follow() {
    const { now } = this.roster;
    if (now.student !== this.#student) {
      this.name.value = this.#student = now.student;
      this.#words = "";
      this.#file = undefined;
    }
    return now;
  }

  show() {
    const now = this.#follow();
    const file = this.#file;
    const asked = file?.owner ?? this.#newcomer;
    const whose = now.student ? `The work here is ${now.student}'s.` : "The work here has no name yet.";
    setText(this.status, [this.#words, asked && now.hasWork && `${whose} Switching keeps it.`].filter(Boolean).join(" "));
    this.status.classList.toggle("sr", !this.status.textContent);
    this.saver.disabled = this.part.isEmpty();

    const first = asked ? [now.others.find((other) => isSameName(other, asked)) ?? asked] : [];
    const names = [...new Set([...first, ...now.others])];
    const mine = file ? !now.student && "Both are mine" : this.#isSaving ? `It is mine: save as ${asked}` : "It is mine";
    const claim = asked !== "" && mayClaim(now, asked) && mine;
    const offered = JSON.stringify([names, claim]);
    if (offered === this.#offered) return; // a button that is drawn again under the mouse loses its click
    this.#offered = offered;
    const switches = names.map((name) => button("", `Switch to ${nameOf(name)}`, () => this.#attempt(() => this.#switchTo(name))));
    if (claim) switches.splice(1, 0, button("", claim, () => this.#attempt(() => this.#claim())));
    keepingFocus(this.choices, () => put(this.choices, switches), () => this.name);
  }

  /**
   * @param {string} words
   * @param {{file?: Opened, isSaving?: boolean}} waiting
   */
  say(words, { file, isSaving = false } = {}) {
    this.#follow();
    this.#words = words;
    this.#file = file;
    this.#isSaving = isSaving;
    this.show();
  }

  /** mayBegin says whether an exercise or a puzzle may open. If the field has another name than the work, it asks instead. */
  mayBegin() {
    const { now } = this.roster;
    const name = this.#newcomer;
    const isWelcome = !name || isFirstName(now, name) && !now.hasWork;
    if (name && isWelcome) this.#attempt(() => this.roster.rename(name));
    this.say(isWelcome ? "" : "Not opened: first choose who is working.");
    if (!isWelcome) this.name.focus();
    return isWelcome;
  }

  /** @param {() => Promise<void>} run */
  #attempt(run) {
    return run().catch((err) => this.say(`Nothing was changed: ${err.message}.`));
  }

  /** @param {string} name */
  async #switchTo(name) {
    const file = this.#file && isSameName(this.#file.owner, name) ? this.#file : undefined;
    await this.roster.switchTo(name);
    await this.#goOn(`Switched to ${nameOf(this.roster.now.student)}.`, file);
  }

  async #claim() {
    const [file, isSaving] = [this.#file, this.#isSaving];
    await this.roster.rename(file?.owner ?? this.#newcomer);
    const { student } = this.roster.now;
    await this.#goOn(isSaving ? await this.#download(student) : `The work is now ${student}'s.`, file);
  }

  /**
   * goOn adds the file that has waited for its student, if there is one.
   * @param {string} words
   * @param {Opened} [file]
   */
  async #goOn(words, file) {
    this.name.value = this.roster.now.student;
    this.part.onchange(file ? `${words} ${await this.part.add(file)}`.trim() : words);
  }

  async #save() {
    const name = this.name.value.trim();
    if (this.#newcomer && !isFirstName(this.roster.now, name)) return this.say("Not saved.", { isSaving: true });
    await this.roster.rename(name).catch(() => {}); // if the name cannot be stored, she needs her file all the more
    this.say(await this.#download(name));
  }

  /** @param {string} student */
  async #download(student) {
    const { exercises, lacks } = await this.part.content();
    const name = `${student.replace(/[^\p{L}\p{N}]+/gu, "-")}-${this.part.kind}.json`;
    download(name, JSON.stringify({ student, exercises }, null, 1));
    return `Saved as ${name}${lacks ? `, without ${lacks}` : ""}.`;
  }

  async open() {
    const [chosen] = this.picker.files;
    this.picker.value = "";
    if (!chosen) return;
    if (chosen.size > this.part.mostBytes) throw new Error(`${chosen.name} is too large to be a file of ${this.part.kind}`);
    const file = { name: chosen.name, text: await textOf(chosen) };
    const owner = await this.part.ownerOf(file);
    const { now } = this.roster;
    if (owner && !isSameName(owner, now.student)) {
      if (now.hasWork || !isFirstName(now, owner)) return this.say(`${file.name} belongs to ${owner}.`, { file: { ...file, owner } });
      await this.roster.rename(owner);
    }
    await this.#goOn("", file);
  }
}
