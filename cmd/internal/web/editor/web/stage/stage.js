// The stage: some Raft nodes for a lecture. The engine (package stage) keeps the nodes, and answers each
// click with its steps. The page keeps the steps to go back in, and has the clicks in its address. Each click
// names that address, so the engine can go on from any step.

import { count, h, put, setText } from "../../../shared/dom.js";
import { onFragment } from "../../../shared/fragment.js";
import { AddressBar, addressIn } from "./address.js";
import { StageNetwork } from "./network.js";
import { StageCard, flightsOf } from "./card.js";
import { clientOf } from "./client.js";
import { COLUMNS, keyOf, leaderIn, logsOf } from "./logs.js";
import { ABOUT_MEMBERS, changeOf, fittedColumns, removedAt } from "./members.js";
import { button, copyLinkButton, fitSentence, sentenceOf, showOffer } from "./parts.js";
import { NEEDS_ALL_RULES, RuleLabel } from "./rules.js";
import { compactionOf } from "./snapshots.js";
import { Timers } from "./timers.js";
import { LIST } from "../puzzles/attempts.js";
import { Puzzles, isOfPuzzles } from "../puzzles/puzzles.js";

/** @typedef {{from: number, to: number, label: string, refuses?: boolean, lost?: boolean}} Arrow */
/** @typedef {Arrow & {id: number, held?: boolean, late?: boolean, due?: number}} Flight */
/**
 * @typedef {{id: number, kind: string, answers?: number, fields: Record<string, any>, extra?: Record<string, any>,
 *   snapshot?: import("./snapshots.js").Snapshot}} Message
 */
/**
 * @typedef {import("./client.js").Local & {
 *   name: string, role: string, term: number, commit: number, last: number, goneFrom?: number, answer?: string, presses: string[],
 *   forgotVote?: boolean,
 *   votedFor?: string, votes?: number, applied: number, next?: number[], match?: number[], entries: {term: number, what: string, by?: string}[]}} StageNode
 */
/**
 * @typedef {{head: string, rest: string, arrows?: Arrow[], nodes: StageNode[], first: number, cut?: number[][], plan: string,
 *   flying?: Flight[], ended?: Flight[], messages?: Message[], goal?: import("../puzzles/types.js").Verdict,
 *   clock?: import("./timers.js").Clock, columns?: number, members?: import("./members.js").Members,
 *   snapshots?: import("./snapshots.js").Snapshot[], without?: string, waived?: boolean, violates?: string, end?: string,
 *   violation?: {head: string, rest: string, nodes: number[], index?: number},
 *   aside?: string, timer?: string, own?: boolean, midway?: boolean, remark?: boolean, decided?: boolean, scene?: string, sceneEnds?: boolean}} Frame
 */
/**
 * @typedef {{stage: string, frames?: Frame[], from: number, scene: string, clicks: string, step?: number, note?: string,
 *   scenes?: {id: string, title: string, client?: number}[], unlisted?: {id: string, title: string}[],
 *   puzzles?: import("../puzzles/types.js").Puzzle[], switches?: import("./rules.js").Switch[]}} Answer
 */

/** The clicks on a node. Of each group, one button offers the first that is possible. */
const PRESSES = [{ consent: "Consent", abstain: "Abstain" }, { veto: "Veto", lift: "Lift veto" }, { amend: "Amend" }, { retry: "Retry" },
  { read: "Read" }, { timeout: "Time out" }, { isolate: "Isolate", reconnect: "Reconnect" }, { crash: "Crash", restart: "Restart" }];

const SIZES = [2, 3, 4, 5, 6, 7];
const USUAL_SIZE = 5;

const PLAY_ENDS = "Play ends at the violation. Go back, or start again.";

/** @type {Record<string, number>} */
const KEYS = { ArrowRight: 1, ArrowDown: 1, PageDown: 1, ArrowLeft: -1, ArrowUp: -1, PageUp: -1 };

export class Stage {
  /**
   * @param {(question: object) => Promise<Answer>} ask
   * @param {import("../roster.js").Roster} roster has the students, and their progress in the puzzles
   * @param {boolean} canLeave whether there is a workbench behind the stage
   * @param {boolean} isOnWebSite whether other people can open the page at its address
   */
  constructor(ask, roster, canLeave, isOnWebSite) {
    this.ask = ask;
    this.canLeave = canLeave;
    this.isOpen = false;
    this.id = ""; // of the nodes in the engine
    this.scene = ""; // the first part of the address
    this.clicks = ""; // its last part
    this.addressBar = new AddressBar(isOnWebSite);
    /** @type {Frame[]} */
    this.frames = [];
    this.at = 0; // the frame that is shown
    this.chosen = 0; // the node whose clicks are offered
    this.opensNodes = true; // whether a click on a node opens its card: not after the reader has closed that
    this.turns = Promise.resolve();

    this.scenes = h("select.scenes", { onchange: () => this.begin(this.scenes.value) });
    this.size = h("select.stage-size", { onchange: () => this.beginFree() },
      SIZES.map((size) => h("option", { selected: size === USUAL_SIZE }, String(size))));
    this.rules = h("select.stage-rules", { onchange: () => this.changeRules() });
    this.rule = new RuleLabel();
    this.picture = h("div.network");
    this.owner = h("b");
    this.buttons = PRESSES.map((group) => h("button.btn", { type: "button", disabled: true,
      onclick: (/** @type {Event} */ e) => this.pressCapital(/** @type {HTMLElement} */ (e.target)) }, Object.values(group)[0]));
    this.change = button("", "Remove", () => this.pressOffer(changeOf), { "aria-disabled": "true" });
    this.compact = button("", "Snapshot", () => this.pressOffer(compactionOf), { "aria-disabled": "true" });
    this.logs = h("div");
    this.logKey = h("span");
    this.marks = h("input", { type: "checkbox", onchange: () => this.showChoice() });
    this.marksSwitch = h("label", { hidden: true }, this.marks, "nextIndex, matchIndex");
    this.card = new StageCard((press) => this.press(press), (id) => this.openCard("message", id), () => this.closeCard());
    this.state = h("button.link", { type: "button", onclick: () => (this.card.shows === "node" ? this.closeCard() : this.openCard("node")) }, "State");
    this.opener = h("button.link", { type: "button", hidden: true, onclick: () => this.openCard("message", this.nextMessage?.id) }, "Open");
    this.plan = h("section.card.stage-plan", { "aria-label": "The selected node and its client" });
    this.sentence = h("p", {}, "Starting nodes …");
    this.hint = h("span");
    this.note = h("p.stage-hint.urgent", { role: "status" });
    this.without = h("button.link", { type: "button", hidden: true, onclick: () => this.press({ do: "next" }) }, "Continue without it");
    const close = () => this.close();
    const brand = () => (canLeave ? button(".plain.brand", "‹ Parley", close) : h("span.brand", {}, "Parley"));
    this.puzzles = new Puzzles(ask, roster, this.addressBar, brand());
    this.next = button(".main", "Next", () => this.step(1));
    this.drop = button("", "Drop the next message", () => this.press({ do: "lose" }));
    this.auto = button("", "Autoplay", () => this.pressAuto());
    this.timers = new Timers(this);
    this.el = h("div.stage", {},
      h("header.bar", {}, brand(), h("h1", {}, "Raft visualizer"), h("span.gap"),
        h("label", {}, "Scene", this.scenes), h("label", {}, "Nodes", this.size), h("label", {}, "Rules", this.rules),
        button("", "Start again", () => this.beginFree()), h("a.btn", { href: LIST }, "Puzzles"), copyLinkButton(this.addressBar)),
      h("main", {},
        h("section.card.stage-net", { "aria-label": "The nodes" }, this.rule.el, this.timers.el, this.picture,
          h("div.stage-presses", {}, h("p", {}, this.owner, this.state, h("span", {}, "Click a node, link or arrow.")),
            h("div.stage-all-presses", {}, this.buttons, this.change, this.compact))),
        h("section.card.logs", { "aria-label": "The logs" }, this.logs, h("p.stage-about", {}, ABOUT_MEMBERS),
          h("p.key", {}, this.logKey, this.marksSwitch)),
        this.card.el, this.plan),
      h("footer", {}, h("div.stage-says", { "aria-live": "polite", "aria-atomic": "true" }, this.sentence),
        h("div.stage-steps", {}, h("div.stage-hints", {}, this.note, h("p.stage-hint", {}, this.hint, " ", this.without, this.opener)),
          h("div.stage-keys", {}, button("", "Back", () => this.step(-1)), this.drop, this.auto, this.next))));
    document.addEventListener("keydown", (e) => this.key(e));
  }

  /** followAddress shows the moment that the page's address names: now, and whenever the reader changes it. */
  followAddress() {
    const follow = (/** @type {string} */ fragment) => {
      const address = addressIn(fragment);
      if (address === null && this.canLeave) {
        this.hide();
        return;
      }
      if (address && isOfPuzzles(address)) {
        this.show(this.puzzles.el);
        this.puzzles.visit(address);
        return;
      }
      this.show();
      this.inTurn(() => this.load({ address }, false).catch(async (err) => {
        if (!this.frames.length) await this.load({}, true);
        throw err;
      }));
    };
    onFragment(follow);
    follow(location.hash);
  }

  /** open shows the stage as it was left. */
  open() {
    this.show();
    if (this.frames.length) this.go(this.at, true);
    else this.begin("");
  }

  openPuzzles() {
    location.hash = LIST;
  }

  close() {
    this.hide();
    this.addressBar.write(null, true);
  }

  /** show puts the stage, or the puzzles, in place of the rest of the page. */
  show(el = this.el) {
    if (el.isConnected) return;
    this.hide();
    this.isOpen = true;
    this.before = { title: document.title, focus: /** @type {HTMLElement | null} */ (document.activeElement) };
    document.title = "Raft visualizer · Parley";
    document.body.append(el);
    document.body.classList.add("staged");
    this.focusNext();
  }

  hide() {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.el.remove();
    this.puzzles.el.remove();
    document.body.classList.remove("staged");
    document.title = this.before?.title ?? "";
    this.before?.focus?.focus();
  }

  focusNext() {
    this.next.focus({ focusVisible: false, preventScroll: true });
  }

  /** @param {KeyboardEvent} e */
  key(e) {
    const isShortcut = e.ctrlKey || e.metaKey || e.altKey;
    if (this.puzzles.el.isConnected) {
      if (!isShortcut) this.puzzles.key(e);
      return;
    }
    if (this.isOpen && e.key === "Escape" && this.card.shows) this.closeCard();
    const isInMenu = e.target instanceof HTMLSelectElement;
    if (!this.isOpen || isShortcut || isInMenu || !(e.key in KEYS)) return;
    e.preventDefault();
    this.step(KEYS[e.key]);
  }

  /**
   * inTurn does something after all earlier clicks, and shows its error.
   * @param {() => Promise<void> | void} action
   */
  inTurn(action) {
    this.turns = this.turns.then(() => {
      setText(this.note, "");
      return action();
    }).catch((err) => setText(this.note, sentenceOf(err)));
  }

  /** @param {string} scene "" for none */
  begin(scene) {
    this.inTurn(async () => {
      await this.load({ scene }, true);
      this.focusNext(); // so that the keys play the scene, and do not choose another
    });
  }

  /** freeScene is the free play that the menus describe. */
  get freeScene() {
    const size = Number(this.size.value);
    if (this.rules.value) return `free${size}-without-${this.rules.value}`;
    return size === USUAL_SIZE ? "" : `free${size}`;
  }

  beginFree() {
    this.begin(this.freeScene);
  }

  /** changeRules replays the clicks up to the step that is shown, under the rules in the menu. */
  changeRules() {
    const scene = this.freeScene;
    this.inTurn(async () => {
      await this.load({ do: "rules", scene, address: this.addressAt(this.at) }, true);
      this.focusNext();
    });
  }

  /**
   * load starts new nodes, at the beginning of a scene or at an address.
   * @param {{do?: string, scene?: string, address?: string | null}} where
   * @param {boolean} drops see go
   */
  async load(where, drops) {
    const answer = await this.ask({ do: "open", ...where, stage: this.id });
    const { stage, scene, clicks, step = 0, frames = [], scenes = [], unlisted = [], switches = [] } = answer;
    const isNewScene = scene !== this.scene;
    Object.assign(this, { id: stage, scene, clicks, frames });
    if (!this.scenes.children.length) {
      put(this.scenes, [{ id: "", title: "Free play" }, ...scenes].map(({ id, title }) => h("option", { value: id }, title)),
        unlisted.map(({ id, title }) => h("option", { value: id, hidden: true }, title)));
      put(this.rules, [{ id: "", label: "All rules" }, ...switches].map(({ id, label }) => h("option", { value: id }, label)));
      this.rule.switches = switches;
    }
    this.rules.value = frames[0].without ?? "";
    const size = frames[0].nodes.length;
    const client = scenes.find(({ id }) => id === scene)?.client;
    const startsOver = where.scene && !clicks;
    if (startsOver || (isNewScene && client) || this.chosen >= size) this.chosen = client ?? 0;
    this.size.value = String(size);
    this.el.classList.toggle("many", size > USUAL_SIZE);
    this.el.classList.toggle("wide", Boolean(frames[0].columns));
    this.el.style.setProperty("--columns", String(frames[0].columns ?? ""));
    this.timers.isRunning = false;
    if (this.network?.frame.nodes[0].name !== frames[0].nodes[0].name) this.network = undefined; // exercises have other names
    this.card.open(this.card.shows); // other nodes give their messages the same ids
    this.go(step, drops);
    setText(this.note, answer.note ?? "");
  }

  /** @param {number} step */
  addressAt(step) {
    return this.clicks ? `${this.scene}.${step}.${this.clicks}` : `${this.scene}.${step}`;
  }

  /**
   * send has the nodes carry out a click after a step. Its steps replace the later ones, and the first is shown.
   * @param {object} press
   * @param {number} after
   */
  async send(press, after) {
    if (this.frames.find((f, i) => i >= after && !f.midway)?.end) {
      setText(this.note, PLAY_ENDS);
      return;
    }
    const { stage, from, clicks, frames = [], note = "" } = await this.ask({ ...press, stage: this.id, address: this.addressAt(after) });
    const drops = from < this.frames.length;
    this.id = stage;
    setText(this.note, note);
    if (!frames.length) {
      if (!drops) this.clicks = clicks; // so that the engine need not replay them
      this.timers.run(false);
      return;
    }
    if (from > after + 1) {
      setText(this.note, "A node handles each message atomically, so your click took effect after it finished. Click Back to see those steps.");
    }
    this.clicks = clicks;
    this.frames.splice(from, Infinity, ...frames);
    this.go(from, drops);
  }

  /**
   * press goes on from the step that is shown.
   * @param {object} press
   */
  press(press) {
    this.inTurn(() => this.send(press, this.at));
  }

  /** @param {HTMLElement} el */
  pressCapital(el) {
    this.press({ do: el.dataset.press, capital: this.chosen });
  }

  /**
   * pressOffer makes a click on the chosen node, or says why it is not possible.
   * @param {(frame: Frame, c: number) => import("./parts.js").Offer} offerOf
   */
  pressOffer(offerOf) {
    const { chosen } = this;
    this.inTurn(async () => {
      if (!this.frames.length) return;
      const { press, why } = this.offer(offerOf, chosen);
      if (press) await this.send(press, this.at);
      else setText(this.note, why);
    });
  }

  /**
   * @param {(frame: Frame, c: number) => import("./parts.js").Offer} offerOf
   * @param {number} c
   * @returns {import("./parts.js").Offer}
   */
  offer(offerOf, c) {
    return this.whole.without ? { why: NEEDS_ALL_RULES } : offerOf(this.whole, c);
  }

  /**
   * pressNetwork chooses a node, or cuts or heals a link.
   * @param {number[]} chosen
   */
  pressNetwork([capital, other]) {
    if (other === undefined) {
      this.chosen = capital;
      if (this.opensNodes) this.card.open("node");
      this.showChoice();
      return;
    }
    this.inTurn(() => {
      const isCut = this.whole.cut?.some(([a, b]) => a === capital && b === other);
      return this.send({ do: isCut ? "heal" : "cut", capital, other }, this.at);
    });
  }

  /**
   * @param {"node" | "message"} what
   * @param {number} [id] of the message
   */
  openCard(what, id) {
    if (!this.frames.length) return;
    this.opensNodes ||= what === "node";
    this.card.open(what, id);
    this.showChoice();
    this.card.el.scrollIntoView({ block: "nearest" });
    if (!this.card.el.contains(document.activeElement)) this.card.el.focus({ preventScroll: true });
  }

  closeCard() {
    this.opensNodes &&= this.card.shows !== "node";
    this.card.open("");
    this.showChoice();
    this.focusNext();
  }

  /**
   * @param {number} by 1 or -1
   * @param {number} [due] the step whose time has run out; without it, the reader steps, which stops the time
   */
  step(by, due) {
    if (due === undefined && this.timers.isRunning) this.timers.run(false);
    this.inTurn(async () => {
      const isOvertaken = due !== undefined && (due !== this.at || !this.timers.isRunning); // by a click
      if (isOvertaken) return;
      if (this.frames[this.at + by]) this.go(this.at + by);
      else if (by > 0 && this.frames.length) await this.send({ do: "next" }, this.at);
    });
  }

  pressAuto() {
    if (this.frames[this.at]?.clock) this.timers.run(!this.timers.isRunning);
    else this.runOn();
  }

  /** runOn stops before a click that the lecturer has gone back over, since Next has to announce it. */
  runOn() {
    this.inTurn(async () => {
      const start = this.at;
      const isNotable = (/** @type {Frame} */ f) => f.decided || f.remark || f.sceneEnds || f.waived || f.end;
      const stop = () => this.frames.findIndex((f, i) => i > start && (isNotable(f) || this.frames[i + 1]?.own));
      if (stop() < 0) await this.send({ do: "run" }, this.frames.length - 1);
      this.go(stop() < 0 ? this.frames.length - 1 : stop());
    });
  }

  /** whole is the last step of the click that is shown: only there can the nodes go on. */
  get whole() {
    return /** @type {Frame} */ (this.frames.find((f, i) => i >= this.at && !f.midway));
  }

  /** nextMessage is the one that the hint names: in the middle of a click, the one that a node handles. */
  get nextMessage() {
    const frame = this.frames[this.at];
    if (frame.midway) return frame.ended?.[0];
    return frame.flying?.find((m) => !m.lost) ?? flightsOf(frame).at(-1);
  }

  /**
   * @param {number} at
   * @param {boolean} drops whether steps are gone, to which the browser's Back must return
   */
  go(at, drops = false) {
    const frame = this.frames[at];
    this.at = at;
    if (!this.puzzles.el.isConnected) this.addressBar.write(this.isOpen ? this.addressAt(at) : null, drops);
    if (this.network?.places.length !== frame.nodes.length) {
      this.network = new StageNetwork(frame, (chosen) => this.pressNetwork(chosen), (id) => this.openCard("message", id));
      put(this.picture, this.network.svg);
      this.network.resized();
    }
    this.network.showFrame(frame, removedAt(this.frames, at));
    this.el.classList.toggle("changed", Boolean(frame.members?.changed));
    this.rule.show([frame]);
    this.timers.show();
    put(this.sentence, h("b", {}, frame.head, frame.rest[0]), frame.rest.slice(1));
    fitSentence(this.sentence);
    setText(this.hint, this.hintAt(at));
    if ([this.without, this.opener].includes(document.activeElement)) this.focusNext();
    this.without.hidden = !this.frames[at + 1]?.own;
    this.opener.hidden = !this.without.hidden || !this.nextMessage;
    setText(this.opener, frame.flying && !frame.midway ? "Open" : "Open the message");
    this.scenes.value = frame.scene ?? "";
    this.showChoice();
  }

  /** showChoice shows all that depends on what the reader has chosen and opened. */
  showChoice() {
    const { frames, at, whole, chosen } = this;
    const leader = this.marks.checked ? leaderIn(frames[at], chosen) : undefined;
    put(this.logs, logsOf(frames[at], leader, { columns: frames[at].columns }));
    this.logs.style.setProperty("--fitted", fittedColumns(frames[at], frames[at].columns ?? COLUMNS));
    put(this.plan, clientOf(frames[at], chosen));
    setText(this.logKey, keyOf(leader));
    this.marksSwitch.hidden = !this.card.shows && !this.marks.checked;
    this.state.setAttribute("aria-expanded", String(this.card.shows === "node"));
    this.el.classList.toggle("opened", Boolean(this.card.shows));
    this.el.classList.toggle("marked", this.marks.checked);
    this.network?.mark(this.card.show({ frames, at, whole, chosen, isLocked: Boolean(whole.end) }));
    this.showPresses();
  }

  /** @param {number} at */
  hintAt(at) {
    const { flying = [], nodes, sceneEnds, midway, timer, aside, waived, end } = this.frames[at];
    if (end) return PLAY_ENDS;
    const ahead = this.frames[at + 1];
    const place = ahead && !this.frames.slice(at, -1).every((f) => f.midway) ? `Step ${at} of ${this.frames.length - 1}. ` : "";
    const opening = aside ? `${aside} ` : place;
    if (ahead?.own) return `${opening}Next repeats your click: ${ahead.head}.`;
    const hints = sceneEnds ? ["End of the scene."] : [];
    if (waived) hints.push("The missing rule would have acted here.");
    if (timer) hints.push(`Next: ${timer}'s election timer expires.`);
    const [next, ...more] = flying.filter((m) => !m.lost && !m.held);
    const held = flying.filter((m) => m.held).length;
    const others = more.length ? `, and ${more.length} more` : "";
    if (next && !midway) hints.push(`In flight: ${nodes[next.from].name} to ${nodes[next.to].name} (${next.label})${others}.`);
    if (held && !midway) hints.push(`${held} held back.`);
    else if (flying.length && !next && !midway) hints.push(`${count(flying.length, "message")} cannot be delivered.`);
    return opening + hints.join(" ");
  }

  showPresses() {
    const { end, nodes } = this.whole;
    const { name } = nodes[this.chosen];
    const presses = end ? [] : nodes[this.chosen].presses;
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
    const isRemoved = removedAt(this.frames, this.frames.indexOf(this.whole)).has(this.chosen);
    setText(this.change, isRemoved ? "Add" : "Remove");
    showOffer(this.change, this.offer(changeOf, this.chosen));
    showOffer(this.compact, this.offer(compactionOf, this.chosen));
    this.drop.disabled = this.timers.range.disabled = Boolean(end);
    const isLast = Boolean(this.frames[this.at].end);
    for (const el of [this.auto, this.next]) el.setAttribute("aria-disabled", String(isLast)); // they keep the focus
  }
}

/**
 * askServer asks `parley stage`, which has served the page.
 * @param {object} question
 */
export async function askServer(question, route = "press") {
  const answer = await fetch(route, { method: "POST", body: JSON.stringify(question), headers: { "Content-Type": "application/json" } })
    .then((response) => response.json())
    .catch(() => ({ error: "“parley stage” is not responding. " +
      "Restart it, then copy everything from the # in this address to the end of the new one" }));
  if (answer.error) throw new Error(answer.error);
  return answer;
}
