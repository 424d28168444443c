// The stage: five Raft nodes for a lecture. The engine (package stage) keeps the nodes, and answers each
// press with its steps. The page keeps the steps, so that going back only looks.

import { h, put, setText } from "../../internal/web/dom.js";
import { StageNetwork } from "./stagenetwork.js";
import { answersOf, logsOf } from "./stagelogs.js";

/** @typedef {{from: number, to: number, label: string, refuses?: boolean, lost?: boolean}} Arrow */
/**
 * @typedef {{name: string, role: string, term: number, commit: number, last: number, goneFrom?: number, answer?: string, presses: string[],
 *   entries: {term: number, what: string, by?: string}[]}} StageNode
 */
/**
 * @typedef {{head: string, rest: string, arrows?: Arrow[], nodes: StageNode[], first: number, cut?: number[][], flying?: Arrow[], plan: string,
 *   decided?: boolean, scene?: string, sceneEnds?: boolean}} Frame
 */
/** @typedef {{stage: string, frames?: Frame[], note?: string, scenes?: {id: string, title: string}[]}} Answer */

/** The presses on a capital. Of each group, one button offers the first that is possible. */
const PRESSES = [{ consent: "Consent", abstain: "Abstain" }, { veto: "Veto", lift: "Lift veto" }, { timeout: "Time out" },
  { isolate: "Cut off" }, { reconnect: "Reconnect" }, { crash: "Crash", restart: "Restart" }];

const DIFFERENCE = "This is the paper's Raft. Parley's own nodes ask for pre-votes first, give no vote while they have a leader, and a leader asks whether it still leads before it stores a write.";

/** @type {Record<string, number>} */
const KEYS = { ArrowRight: 1, ArrowDown: 1, PageDown: 1, ArrowLeft: -1, ArrowUp: -1, PageUp: -1 };

export class Stage {
  /**
   * @param {(question: object) => Promise<Answer>} ask
   * @param {boolean} canLeave whether there is a workbench behind the stage
   */
  constructor(ask, canLeave) {
    this.ask = ask;
    this.isOpen = false;
    this.id = ""; // of the nodes in the engine
    /** @type {Frame[]} */
    this.frames = [];
    this.at = 0; // the frame that is shown
    this.seen = 0; // the last one that was shown
    this.chosen = 0; // the capital whose presses are offered
    this.turns = Promise.resolve();

    this.scenes = h("nav.scenes", { "aria-label": "Scenes" });
    this.picture = h("div.network");
    this.owner = h("b");
    this.buttons = PRESSES.map((group) => h("button.btn", { type: "button", disabled: true,
      onclick: (/** @type {Event} */ e) => this.pressCapital(/** @type {HTMLElement} */ (e.target)) }, Object.values(group)[0]));
    this.logs = h("div");
    this.plan = h("section.card.stage-plan", { "aria-label": "The plan" });
    this.sentence = h("p", {}, "The nodes start …");
    this.hint = h("p.stage-hint");
    this.note = h("p.stage-hint.urgent", { role: "status" });
    const brand = canLeave ? button(".plain.brand", "‹ Parley", () => this.close()) : h("span.brand", {}, "Parley");
    this.next = button(".main", "Next", () => this.step(1));
    this.el = h("div.stage", {},
      h("header.bar", {}, brand, h("h1", {}, "The stage"), h("span.gap"), this.scenes, button("", "Start again", () => this.begin(""))),
      h("main", {},
        h("section.card.stage-net", { "aria-label": "The capitals" }, this.picture,
          h("div.stage-presses", {}, h("p", {}, this.owner, h("span", {}, "Press another capital, or a line to cut it.")), h("div", {}, this.buttons))),
        h("section.card.logs", { "aria-label": "The logs" }, this.logs, h("p.difference", {}, DIFFERENCE)), this.plan),
      h("footer", {}, h("div.stage-says", { "aria-live": "polite", "aria-atomic": "true" }, this.sentence),
        h("div.stage-steps", {}, this.note, this.hint, h("div", {}, button("", "Back", () => this.step(-1)),
          button("", "Lose the next message", () => this.press({ do: "lose" })), button("", "Run on", () => this.runOn()), this.next))));
    document.addEventListener("keydown", (e) => this.key(e));
  }

  /** open shows the stage in place of the rest of the page, as it was left. */
  open() {
    this.isOpen = true;
    this.before = { title: document.title, focus: /** @type {HTMLElement | null} */ (document.activeElement) };
    document.title = "The stage · Parley";
    document.body.append(this.el);
    if (!this.frames.length) this.begin("");
    this.next.focus({ focusVisible: false, preventScroll: true });
  }

  close() {
    this.isOpen = false;
    this.el.remove();
    document.title = this.before?.title ?? "";
    this.before?.focus?.focus();
  }

  /** @param {KeyboardEvent} e */
  key(e) {
    const isShortcut = e.ctrlKey || e.metaKey || e.altKey;
    if (!this.isOpen || isShortcut || !(e.key in KEYS)) return;
    e.preventDefault();
    this.step(KEYS[e.key]);
  }

  /**
   * inTurn does something after all earlier presses, and shows its error.
   * @param {() => Promise<void> | void} action
   */
  inTurn(action) {
    this.turns = this.turns.then(() => {
      setText(this.note, "");
      return action();
    }).catch((err) => setText(this.note, err.message));
  }

  /** @param {string} scene "" for none */
  begin(scene) {
    this.inTurn(async () => {
      const { stage, frames = [], scenes = [] } = await this.ask({ do: "open", stage: this.id, scene });
      Object.assign(this, { id: stage, frames, seen: 0 });
      if (!this.scenes.children.length) {
        put(this.scenes, h("span", {}, "Scenes"), scenes.map(({ id, title }) => Object.assign(button(".plain", title, () => this.begin(id)), { value: id })));
      }
      this.go(0);
      if (scene) this.next.focus({ focusVisible: false, preventScroll: true }); // so that Enter and space play the scene, and do not set it up again
    });
  }

  /**
   * send has the nodes carry out a press, and returns whether that made a step.
   * @param {object} press
   */
  async send(press) {
    const { frames = [], note = "" } = await this.ask({ ...press, stage: this.id });
    this.frames.push(...frames);
    setText(this.note, note);
    return frames.length > 0;
  }

  /**
   * press acts on the present, whichever step is shown.
   * @param {object} press
   */
  press(press) {
    this.inTurn(async () => {
      const first = this.frames.length;
      if (await this.send(press)) this.go(first);
    });
  }

  /** @param {HTMLElement} el */
  pressCapital(el) {
    this.press({ do: el.dataset.press, capital: this.chosen });
  }

  /**
   * pressNetwork chooses a capital, or cuts or heals a line.
   * @param {number[]} chosen
   */
  pressNetwork([capital, other]) {
    if (other === undefined) {
      this.chosen = capital;
      this.showPresses();
      return;
    }
    this.inTurn(async () => {
      const isCut = this.present.cut?.some(([a, b]) => a === capital && b === other);
      if (await this.send({ do: isCut ? "heal" : "cut", capital, other })) this.go(this.frames.length - 1);
    });
  }

  /** @param {number} by 1 or -1 */
  step(by) {
    this.inTurn(async () => {
      if (this.at + by >= this.frames.length) await this.send({ do: "next" });
      if (this.frames[this.at + by]) this.go(this.at + by);
    });
  }

  runOn() {
    const decision = () => this.frames.findIndex((f, i) => i > this.at && (f.decided || f.sceneEnds));
    this.inTurn(async () => {
      if (decision() < 0) await this.send({ do: "run" });
      this.go(decision() < 0 ? this.frames.length - 1 : decision());
    });
  }

  get present() {
    return this.frames[this.frames.length - 1];
  }

  /** @param {number} at */
  go(at) {
    const frame = this.frames[at];
    this.at = at;
    this.seen = Math.max(this.seen, at);
    if (!this.network) {
      this.network = new StageNetwork(frame, (chosen) => this.pressNetwork(chosen));
      put(this.picture, this.network.svg);
      this.network.resized();
    }
    this.network.showFrame(frame);
    put(this.logs, logsOf(frame));
    put(this.plan, answersOf(frame));
    put(this.sentence, h("b", {}, frame.head, frame.rest[0]), frame.rest.slice(1));
    this.fitSentence();
    setText(this.hint, this.hintAt(at));
    for (const el of this.scenes.querySelectorAll("button")) el.setAttribute("aria-current", String(el.value === frame.scene));
    this.showPresses();
  }

  /** fitSentence makes the letters of a long sentence smaller, so that nothing on the stage moves. */
  fitSentence() {
    const room = /** @type {HTMLElement} */ (this.sentence.parentElement).clientHeight;
    for (const size of ["", "long", "longest"]) {
      this.sentence.className = size;
      if (this.sentence.offsetHeight <= room) return;
    }
  }

  /** @param {number} at */
  hintAt(at) {
    const { flying = [], nodes, sceneEnds } = this.frames[at];
    if (at < this.seen) return `Looking back: step ${at} of ${this.seen}. A press acts on the present.`;
    if (sceneEnds) return "The end of the scene. Go on as you like.";
    const [next, ...more] = flying.filter((m) => !m.lost);
    const isAhead = at < this.frames.length - 1; // the nodes have done more than this step shows
    return next && !isAhead ? `On its way: ${nodes[next.from].name} to ${nodes[next.to].name} (${next.label})${more.length ? `, and ${more.length} more` : ""}` : "";
  }

  showPresses() {
    const { name, presses } = this.present.nodes[this.chosen];
    this.network?.choose([this.chosen]);
    setText(this.owner, name);
    PRESSES.forEach((group, i) => {
      const all = Object.entries(group);
      const [press, words] = all.find(([p]) => presses.includes(p)) ?? all[0];
      const el = this.buttons[i];
      setText(el, words);
      el.dataset.press = press;
      el.disabled = !presses.includes(press);
    });
  }
}

/**
 * @param {string} classes
 * @param {string} words
 * @param {() => void} onclick
 */
function button(classes, words, onclick) {
  return h(`button.btn${classes}`, { type: "button", onclick }, words);
}

/**
 * askServer asks `parley stage`, which has served the page.
 * @param {object} question
 * @returns {Promise<Answer>}
 */
export async function askServer(question) {
  const answer = await fetch("press", { method: "POST", body: JSON.stringify(question), headers: { "Content-Type": "application/json" } })
    .then((response) => response.json())
    .catch(() => ({ error: "parley stage does not answer. Start it again, and use the page that it opens." }));
  if (answer.error) throw new Error(answer.error);
  return answer;
}
