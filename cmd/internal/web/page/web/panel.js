// The controls of a local cluster. Each button runs one command.
// The panel knows no voting rule: the server says what to offer, and the command refuses what is not allowed.

import { buttons, row } from "../../shared/controls.js";
import { h, setText } from "../../shared/dom.js";
import { DOWN, PAUSED } from "../../shared/model.js";
import { articlesOf, textOf } from "../../shared/run/texts.js";
import { Commands, commandLine } from "./commands.js";
import { ExtendForm, extendCommand } from "./extendform.js";
import { MoveForm, versionOf } from "./moveform.js";
import { standingOf } from "./standing.js";
import { update } from "./update.js";

/** @import {Plan} from "../../shared/run/types.js" */
/** @import {RunView} from "../../shared/run/view.js" */
/** @import {Command, Entry} from "./commands.js" */
/** @import {Extension} from "./extendform.js" */
/** @import {Choices, Draft} from "./moveform.js" */
/** @import {Presence} from "./presence.js" */
/** @typedef {{name: string, start: number, end: number}} Caret name is that of its field */
/**
 * @typedef {object} Saved what outlasts a reload
 * @property {string} [capital]
 * @property {string} [selected]
 * @property {Draft} [draft]
 * @property {Caret} [caret]
 * @property {Choices} [choices]
 * @property {Entry[]} [entries]
 */

const NEW_VERSION = 1000; // ms for which a new version takes no consent, since the click was meant for the old one

export class Panel {
  /**
   * @param {RunView} view
   * @param {Presence} presence
   * @param {{again: string, record: string}} advice the commands that print a new link, and the recorded moves
   */
  constructor(view, presence, { again, record }) {
    const saved = load();
    this.view = view;
    this.presence = presence;
    this.again = again;
    this.capital = view.run.capitals.find(({ id }) => id === saved.capital)?.id ?? view.run.capitals[0].id;
    this.awaited = saved.selected ?? ""; // the plan to select as soon as the page has it
    /** @type {Plan | undefined} */
    this.plan = undefined;
    this.newVersionTimer = 0;
    this.isLoading = true; // the choices
    /** @type {Choices} */
    this.choices = saved.choices ?? { plans: [], values: {} };
    this.move = saved.draft && this.formOf(saved.draft);
    this.commands = new Commands(saved.entries ?? [], () => this.show(), record);
    this.body = h("div");
    this.message = h("p.why-not", { role: "status" });
    this.form = h("div.step-form", { role: "group", "aria-label": "Moves and faults" }, this.body, this.message);
    this.standing = h("div.standing", { role: "group", "aria-label": "State of the talks", tabindex: 0 });
    this.el = h("aside.panel", { "aria-label": "Controls" }, this.form, this.standing, this.commands.el);
    this.savedCaret = saved.caret;
  }

  /** attach puts the panel after the view, and keeps it up to date. */
  attach() {
    this.presence.onchange = () => this.show();
    this.view.el.after(this.el);
    this.draw();
    if (this.savedCaret) this.setCaret(this.savedCaret);
    this.listen();
    this.loadChoices();
  }

  listen() {
    const { view, form } = this;
    form.addEventListener("keydown", (/** @type {KeyboardEvent} */ e) => {
      if (e.key === "Escape" && !e.isComposing && this.presence.state !== "past") this.closeMove();
    });
    view.timeline.svg.addEventListener("click", (/** @type {MouseEvent} */ e) => this.clickName(e), { capture: true });
    view.el.addEventListener("click", () => this.show()); // the view does not report that another plan is selected
    window.addEventListener("pagehide", () => {
      const { capital, choices } = this;
      const selected = this.awaited || this.plan?.plan;
      save({ capital, selected, choices, draft: this.move?.draft, caret: this.caret(), entries: this.commands.entries });
    });
  }

  /** @returns {Caret | undefined} */
  caret() {
    const field = this.fields().find((one) => one === document.activeElement);
    return field && { name: field.name, start: field.selectionStart, end: field.selectionEnd };
  }

  /** @param {Caret} caret */
  setCaret({ name, start, end }) {
    const field = this.fields().find((one) => one.name === name);
    field?.focus();
    field?.setSelectionRange(start, end);
  }

  /** @returns {(HTMLInputElement | HTMLTextAreaElement)[]} */
  fields() {
    return [...this.form.querySelectorAll("input, textarea")];
  }

  /** @param {string} problem */
  say(problem) {
    setText(this.message, problem);
    if (problem) this.message.scrollIntoView({ block: "nearest" });
  }

  async loadChoices() {
    try {
      const response = await fetch("choices");
      if (!response.ok) throw new Error(await response.text());
      const { plans, values } = await response.json();
      Object.assign(this.choices, { plans: plans ?? [], values: values ?? {} });
    } catch (error) {
      this.say(`Cannot load the scenario's plans and values: ${error.message}`);
    }
    this.isLoading = false;
    this.draw();
  }

  /**
   * clickName lets a click on a capital's name in the timeline choose it.
   * @param {MouseEvent} e
   */
  clickName(e) {
    const { geometry, run, timeline } = this.view;
    const { left, top } = timeline.svg.getBoundingClientRect();
    const [x, y] = [e.clientX - left, e.clientY - top];
    const name = geometry?.names.find(({ box }) => box.left <= x && x < box.right && box.top <= y && y < box.bottom);
    if (name?.lane.capitals.length !== 1) return;
    e.stopImmediatePropagation();
    this.choose(run.capitals[name.lane.capital].id);
  }

  /** @param {string} capital */
  choose(capital) {
    this.capital = capital;
    this.show();
  }

  /** pinPlan returns the selected plan. Only this page changes that, or a click could go to another plan. */
  pinPlan() {
    const { run, columns: [column] } = this.view;
    /** @type {Plan[]} */
    const all = run.plansAt(Infinity);
    const named = (/** @type {string | undefined} */ id) => all.find(({ plan }) => plan === id);
    const awaited = named(this.awaited);
    const plan = awaited ?? named(column.pinned) ?? named(this.plan?.plan) ?? all.at(-1);
    if (awaited) this.awaited = "";
    if (plan && plan.plan !== column.pinned) {
      column.chosen = plan.plan;
      column.redraw();
    }
    return plan;
  }

  /** @param {string} plan */
  selectPlan(plan) {
    this.awaited = plan;
    this.show();
  }

  /** members returns the capitals that are not expelled. */
  members() {
    const { capitals, course } = this.view.run;
    const expulsions = (course?.spans ?? []).filter((span) => span.kind === "expelled" && span.open);
    return capitals.filter((_, c) => !expulsions.some((span) => span.lanes?.includes(c)));
  }

  show() {
    const capitals = this.members();
    if (!capitals.some(({ id }) => id === this.capital)) this.capital = capitals[0].id; // expelled, or another cluster
    const plan = this.pinPlan();
    const isNewVersion = plan && plan.plan === this.plan?.plan && plan.version !== this.plan.version;
    if (isNewVersion) this.holdConsent();
    this.plan = plan;
    this.draw();
  }

  /** draw leaves the focus in its part of the form, even if its button is off now. */
  draw() {
    const focused = document.activeElement;
    const part = /** @type {HTMLElement | null} */ (focused?.closest("[data-part]"));
    update(this.body, this.rows());
    update(this.standing, this.isOff ? [] : standingOf(this.view.run));
    const hasLostFocus = part && (!focused.isConnected || focused.matches(":disabled"));
    if (hasLostFocus) part.focus({ preventScroll: true });
  }

  holdConsent() {
    clearTimeout(this.newVersionTimer);
    this.newVersionTimer = window.setTimeout(() => {
      this.newVersionTimer = 0;
      this.show();
    }, NEW_VERSION);
  }

  /** node returns what the page knows of the chosen capital's node. */
  node() {
    const { run } = this.view;
    const c = run.capitals.findIndex(({ id }) => id === this.capital);
    const broken = run.linesAt(Infinity).filter(({ from, to }) => from === c || to === c);
    const cutTo = broken.filter(({ from, cut }) => cut && from === c).length;
    return {
      name: run.name(c),
      role: run.roleAt(c, run.raftEnd),
      isDown: run.role[c].at(Infinity)[0] === DOWN,
      isPaused: run.role[c].at(Infinity)[0] === PAUSED,
      isIsolated: cutTo > 0 && cutTo === run.members(Infinity).length - 1,
      hasLinkFaults: broken.length > 0 || Boolean(run.reach.at(Infinity)?.impaired?.includes(c)),
    };
  }

  get isOff() {
    return this.presence.state === "gone" || this.presence.state === "past";
  }

  whyOff() {
    const why = this.presence.state === "gone"
      ? [h("p", {}, "For a new link, run this in a terminal:"), commandLine(this.again)]
      : h("p", {}, "You are looking at the past. To make a move, click Back to now, or press Esc.");
    return h("div.why-off", {}, h("h2", {}, "The controls are off"), why);
  }

  /** rows keeps an open form even while the controls are off, so that the user can go on typing. */
  rows() {
    if (this.isOff && !this.move) return this.whyOff();
    const { name } = this.node();
    const choices = buttons("capital", this.members(), [this.capital], (id) => this.choose(id));
    return [
      h("div.actors", {}, h("h2", {}, "Act as"), row(choices)),
      h("div.faults", { "data-part": "faults", tabindex: -1 }, this.faultRows()),
      h("div.moves", { "data-part": "moves", tabindex: -1 }, this.move ? this.formRows(name) : this.moveRows(name)),
      this.isOff && this.whyOff(),
    ];
  }

  faultRows() {
    const { name, role, isDown, isPaused, isIsolated, hasLinkFaults } = this.node();
    /** @type {(label: string, applies: boolean) => HTMLElement} */
    const fault = (label, applies) => {
      const verb = label.toLowerCase();
      return this.button("btn", label, applies, (key) => this.commands.run(key, { verb, subject: this.capital }));
    };
    return [
      h("h2", {}, `${name}'s node `, h("span.sub", {}, role, isIsolated && " · isolated")),
      h("p.opts.even", {}, fault("Crash", !isDown), fault("Restart", isDown),
        fault("Pause", !isDown && !isPaused), fault("Resume", isPaused), fault("Isolate", !isIsolated), fault("Heal", hasLinkFaults)),
    ];
  }

  /** @param {string} name */
  moveRows(name) {
    const { plan } = this;
    const look = plan ? "link" : "btn.main";
    const propose = this.button(look, "Propose a plan…", !this.isLoading, () => this.openMove(this.newProposal()));
    if (!plan) return [h("h2", {}, `${name}'s move`), row(propose), this.requestRows()];
    const answer = (/** @type {string} */ verb) => this.openMove({ verb, ...versionOf(this.view.run, this.plan) });
    const opener = (/** @type {string} */ word) => this.button("btn", `${word}…`, true, () => answer(word.toLowerCase()));
    const skip = this.button("link", "Skip to the next deadline", true, (key) => this.commands.run(key, { verb: "skip" }));
    const isOpen = plan.outcome === "open";
    const { hasVeto, rivals, extensions } = this.offersOn(plan.plan);
    const forms = ["Object", hasVeto && "Veto", plan.outcome !== "adopted" && "Amend"].filter(Boolean);
    const replaced = textOf(this.view.run, plan)?.replaces;
    const extend = extensions.length > 0 && this.button("btn", "Ask for more time…", true, () => this.openMove(this.newExtension()));
    return [
      h("h2", {}, `${name}'s move `, h("span.sub", {}, `on ${plan.title} v${plan.version}`, !isOpen && `, ${plan.result}`)),
      h("p.opts.even", {}, this.moveButton("Consent", "consent"), forms.map(opener)),
      Boolean(replaced) && h("p.replaces", {}, `Replaces ${replaced}`),
      h("p.opts.apart", {}, propose, skip), // above the rows that an update can add or remove
      isOpen && row(this.moveButton("Call the vote", "call"), h("span.sub", {}, "closes it as the votes stand")),
      extend && h("p.opts.more-time", {}, extend),
      Boolean(rivals) && h("p.replaces", {}, `Rival of ${rivals}`),
      this.requestRows(),
      this.plansRow(),
      articlesOf(this.view.run, plan),
    ];
  }

  /**
   * offersOn returns what the server offers the chosen capital on a plan.
   * @param {string} plan
   */
  offersOn(plan) {
    /** @type {{vetoHolders?: string[], rivals?: string, extensions?: Extension[]}} */
    const { vetoHolders = [], rivals, extensions = [] } = this.view.run.offers?.plans[plan] ?? {};
    return { hasVeto: vetoHolders.includes(this.capital), rivals, extensions: extensions.filter(({ by }) => by?.includes(this.capital)) };
  }

  /** requestRows gives each request a new button, so no click passes to another request. */
  requestRows() {
    /** @type {Extension[]} */
    const requests = this.view.run.offers?.requests ?? [];
    const rows = requests.map((request) => {
      const agree = (/** @type {string} */ key) => this.commands.run(key, extendCommand(request, request.for, this.capital));
      const button = Boolean(request.by?.includes(this.capital)) && this.button("btn", "Agree", true, agree);
      return h("li", { "data-key": `${request.subject} ${request.for} ${request.version}` }, h("span", {}, request.text), button);
    });
    return rows.length > 0 && h("ul.requests", { "aria-label": "Open requests" }, rows);
  }

  plansRow() {
    /** @type {Plan[]} */
    const all = this.view.run.plansAt(Infinity);
    const open = all.filter(({ outcome }) => outcome === "open").map(({ plan, title }) => ({ id: plan, name: title }));
    if (open.every(({ id }) => id === this.plan.plan)) return false;
    return h("p.opts.open-plans", {}, "Open plans:", buttons("open", open, [this.plan.plan], (id) => this.selectPlan(id)));
  }

  /**
   * moveButton makes a move that needs no form. Each version gets a new button, so no click passes to another text.
   * @param {string} label
   * @param {string} verb
   */
  moveButton(label, verb) {
    const { plan, version } = this.plan;
    const command = () => ({ verb, subject: plan, flags: [["version", String(version)], ["as", this.capital]] });
    const button = this.button("btn", label, !this.newVersionTimer, (key) => this.commands.run(key, command()));
    button.dataset.key = `${verb} ${plan} ${version}`;
    return button;
  }

  /** @param {string} name */
  formRows(name) {
    const { verb, plan } = this.move.draft;
    const lacksVeto = verb === "veto" && !this.offersOn(plan).hasVeto; // the capital or the stage has changed
    const send = this.button("btn.main", `${this.move.label} as ${name}`, !lacksVeto, (key) => this.sendMove(key));
    const cancel = h("button.btn.plain", { type: "button", name: "Cancel", onclick: () => this.closeMove() }, "Cancel");
    const rows = this.move.rows(this.view.run, name);
    return h("div.move-form", {}, rows, h("p.opts.apart.send", {}, send, cancel),
      lacksVeto && h("p.sub", { role: "status" }, `${name} has no veto on ${plan} now.`), this.newerVersionRow());
  }

  /** newerVersionRow lets the user carry the edits over, since a move on the old version would be refused. */
  newerVersionRow() {
    const { plan, version } = this.move.draft;
    const latest = version && this.view.run.plans.get(plan)?.at(Infinity);
    if (!latest || latest.version === version) return false;
    const carryOver = () => this.move.change(versionOf(this.view.run, latest));
    const button = this.button("link", `Continue with v${latest.version}`, true, carryOver);
    return h("p.opts.newer", { role: "status" }, "The plan has been amended.", button);
  }

  /**
   * button is off while its own command runs. The others stay on, so a node can be healed while its move waits.
   * @param {string} look
   * @param {string} label
   * @param {boolean} isOn
   * @param {(key: string) => void} act
   */
  button(look, label, isOn, act) {
    const key = () => `${label} ${this.capital}`;
    const onclick = (/** @type {MouseEvent} */ e) => e.detail < 2 && act(key()); // a double click acts once
    const disabled = !isOn || this.isOff || this.commands.running.has(key());
    return h(`button.${look}`, { type: "button", name: label, disabled, onclick }, label);
  }

  /** @returns {Draft} */
  newProposal() {
    return { verb: "propose", plan: this.choices.plans.find(({ id }) => !this.view.run.plans.has(id))?.id ?? "" };
  }

  /** @returns {Draft} */
  newExtension() {
    const { extensions } = this.offersOn(this.plan.plan);
    const [{ subject, version }] = extensions;
    return { verb: "extend", plan: this.plan.plan, subject, version, extensions, length: "" };
  }

  /** @param {Draft} draft */
  formOf(draft) {
    if (draft.verb === "extend") return new ExtendForm(draft, () => this.draw());
    return new MoveForm(draft, this.choices, () => this.draw());
  }

  /** @param {Draft} draft */
  openMove(draft) {
    this.move = this.formOf(draft);
    this.draw();
    (this.fields()[0] ?? this.form.querySelector(".moves")).focus(); // never a button that votes
  }

  closeMove() {
    this.say("");
    this.move = undefined;
    this.draw();
  }

  /** @param {string} key */
  async sendMove(key) {
    const { move } = this;
    this.say(move.problem);
    if (move.problem) return;
    if (move instanceof MoveForm) move.addTerm();
    const sent = move.draft;
    const command = move.command(this.capital);
    const isRecorded = await this.commands.run(key, command);
    if (!isRecorded) return; // the form keeps what was typed
    if (this.move?.draft === sent) this.closeMove(); // otherwise the user has typed more meanwhile
    if (command.verb === "propose") this.selectPlan(command.subject);
  }
}

/** @returns {Saved} */
function load() {
  try {
    return JSON.parse(sessionStorage.getItem(location.pathname)) ?? {};
  } catch {
    return {}; // the browser allows no storage
  }
}

/** @param {Saved} saved */
function save(saved) {
  try {
    sessionStorage.setItem(location.pathname, JSON.stringify(saved));
  } catch {
    // The panel then starts empty after a reload.
  }
}
