// The proposed text: its points for this seat, who accepts it, its values, and the buttons below.

import { h, put, setText } from "../../../web/shared/dom.js";
import { dialog } from "../../../web/shared/dialog.js";
import { sign } from "../../../web/shared/outcome.js";
import { Terms } from "../../../web/shared/terms.js";
import { Part, valueOf, worth } from "./shared.js";

const WHY_LOCKED = { lobby: "The talks have not started.", paused: "The clock is stopped.", over: "The talks are over." };
const CHANGED = "The plan has changed, so nothing was sent. Read it again.";
const READING_TIME = 1000; // for so many ms after a change of the text, answer() sends nothing

export class Table {
  constructor(seat) {
    this.seat = seat;
    this.own = null; // a draft from this phone that the server may not have yet
    this.sending = 0; // how many drafts are being sent
    this.worth = new Part(h("div"), (sheet) => drawWorth(sheet));
    this.from = h("span.sub");
    this.headline = h("p.sr", { "aria-live": "polite" });
    this.parties = new Part(h("div"), (answers) => drawParties(answers));
    this.computer = h("p");
    this.promise = h("p.unsure", { role: "status" });
    this.terms = new Terms((term, value) => this.press(term, value), "Tap a value to draft your own version.");
    this.el = h("fieldset", {}, this.worth.el, h("section.card.terms", { "aria-labelledby": "table" }, h("h2", { id: "table" }, h("span", {}, "Proposed"), " ", this.from),
      this.headline, this.terms.list, this.parties.el, this.promise, this.computer, this.terms.legend));
    this.acts = new Part(h("fieldset.acts"), (what) => this.drawActs(what));
  }

  /** hasPen says whether this person can answer for the capital. */
  get hasPen() {
    return this.state.pen === this.state.person;
  }

  /** values returns the values of the draft that differ from the proposed text. */
  get values() {
    if (!this.own) return this.state.draft?.values ?? {};
    const isProposed = (term) => this.state.text.rows.find((row) => row.term === term)?.now === this.own[term];
    return Object.fromEntries(Object.entries(this.own).filter(([term]) => !isProposed(term)));
  }

  /** isLocked says whether the phone shows the result. Before the talk and in a pause, students can try values. */
  get isLocked() {
    return this.state.clock.phase === "over" || this.state.text.signed;
  }

  show(state) {
    const before = this.state?.text;
    const hadPen = before && this.hasPen;
    if (before && (this.state.text.room !== state.text.room || this.state.seat.id !== state.seat.id)) this.own = null; // the draft was for another seat
    this.state = state;
    const isAllProposed = !same(this.own) && same(this.values);
    if (this.isLocked || isAllProposed) this.own = null;
    if (before && before.version !== state.text.version) {
      this.changed = Date.now();
      this.open?.close();
    }
    // Without the pen, the draft was only on this phone. With the pen, the server must have it.
    if (this.hasPen && !hadPen && !this.sending && !same(this.own)) this.store(this.own);
    else if (this.hasPen && (!this.sending || same(this.own, state.draft?.values))) this.own = null;
    this.draw();
    if (before && before.version !== state.text.version) this.reveal();
  }

  /** reveal scrolls to the terms that the present text has changed, if they are out of view. */
  reveal() {
    for (const row of [...this.terms.list.querySelectorAll(".changed")].reverse()) row.scrollIntoView({ block: "nearest" });
  }

  /** markChanges writes beside each term what the text before this one said. */
  markChanges(changed = {}) {
    for (const { el, term } of this.terms.rows) {
      const was = Object.hasOwn(changed, term.term) ? changed[term.term] : "";
      el.classList.toggle("changed", Boolean(was));
      put(el.firstChild, term.title, was ? h("small", {}, ` changed, was ${was}`) : null);
    }
  }

  /** points returns what the draft is worth or, without one, the proposed text. The server does not
      have the draft of a student without the pen, so its points are added up from its values. */
  get points() {
    const { draft, sheet, text } = this.state;
    if (!this.own) return draft?.points ?? sheet?.points;
    const of = (row, value) => (value === "" ? 0 : row.values?.find((v) => v.value === value)?.points);
    const sum = text.rows.reduce((n, row) => (row.term in this.own ? n + of(row, this.own[row.term]) - of(row, row.now) : n), sheet?.points);
    return Number.isFinite(sum) ? Number(sum.toFixed(6)) : sheet?.points;
  }

  draw() {
    const { state, own, values, hasPen, isLocked: locked } = this;
    const { text, draft, seat, sheet, clock, person, pen, penAsked, computer } = state;
    const drafting = Object.keys(values).length > 0;
    const { points } = this;
    this.worth.show(sheet ? { ...sheet, points, name: seat.name, drafting: points !== sheet.points } : null);
    setText(this.from, text.title);
    setText(this.headline, text.headline);
    const parties = text.parties.map((p) => ({ ...p, veto: text.vetoes?.includes(p.id), fault: text.faults?.[p.id] }));
    this.parties.show({ rule: text.rule, parties: parties.map((p) => (p.id === seat.id && !computer ? asYou(p, text.answers?.[p.id]?.yours) : p)),
      faults: parties.filter((p) => p.fault && p.fault !== "unknown" && p.fault !== "lost").map((p) => `${p.name}: ${p.word}.`), lost: text.lost });
    this.promise.hidden = !state.acceptIf;
    setText(this.promise, state.acceptIf ?? "");
    this.computer.hidden = !computer;
    setText(this.computer, `The computer has voted for ${seat.name}.`);
    const rows = text.rows.map((row) => (row.term in values ? { ...row, now: values[row.term], was: row.now } : row));
    const drawn = JSON.stringify(rows);
    // Without this check, each new state could move a slider that somebody holds.
    if (drawn !== this.drawn) this.terms.show(rows);
    this.drawn = drawn;
    this.markChanges(text.changed);
    if (locked !== this.terms.locked) this.terms.lock(locked);
    this.terms.legend.hidden = locked;
    const by = drafting && !own && draft.by !== person ? draft.by : "";
    const not = drafting && !own ? draft.not : "";
    this.acts.show(locked || clock.phase !== "talk" ? { result: text.result || WHY_LOCKED[clock.phase], tries: !locked, drafting: drafting && (hasPen || Boolean(own)), not: !locked && not } : {
      hasPen, drafting, by, pen, asked: penAsked, me: person, own: Boolean(own), not, answer: text.answer, open: text.open, noVote: text.noVote, votes: text.abstain, result: text.result,
      isOut: Boolean(state.machine),
    });
  }

  /** press changes the draft. Without the pen, the draft stays on this phone until the student
      suggests it. */
  async press(term, value) {
    const values = { ...this.values, [term]: value };
    if (this.state.text.rows.find((row) => row.term === term).now === value) delete values[term];
    this.own = values;
    this.draw();
    if (this.hasPen) this.store(values);
  }

  /** store sends the draft to the server. Then all people at this seat see it. */
  async store(values) {
    this.sending++;
    const done = await this.seat.send("seat/draft", { values });
    this.sending--;
    // After a success with the pen, show() clears this.own. After a failure without the pen,
    // this.own stays, so that the student can try again.
    if (this.sending || done === this.hasPen) return;
    this.own = null;
    this.draw();
  }

  /** back removes the draft, so the proposed text is shown again. */
  back() {
    this.own = this.hasPen ? {} : null;
    this.draw();
    if (this.hasPen) this.store({});
  }

  /** drawActs returns the buttons and messages below the text. The parameter votes says whether the
      seat may abstain. The parameter by names the person who changed the draft last, if it was not
      this student. The parameter not says why the draft is not allowed. */
  drawActs({ hasPen, drafting, by, pen, asked, me, own, not, answer, open, noVote, votes, result, tries, isOut }) {
    const button = (look, label, press, props) => h(`button.btn${look}`, { type: "button", "data-key": label, onclick: press, ...props }, label);
    const rows = [result && h("p.result", {}, result)];
    if (not) rows.push(h("p.not", {}, not));
    if (tries) rows.push(drafting ? button(".long", "Back to the proposal", () => this.back()) : h("p.sub", {}, "You can try values."));
    if (!pen) return rows; // nobody can answer now
    if (hasPen && asked) {
      rows.push(h("p.long", {}, `${asked} is asking for the pen.`), button("", "Give the pen", () => this.seat.send("seat/pen", { person: asked })), button("", "Keep the pen", () => this.seat.send("seat/pen")));
    }
    if (by) rows.push(h("p", {}, hasPen ? `${by} suggests this.` : `${by} is drafting this.`));
    if (hasPen && (drafting || !open)) rows.push(button(".main.long", "Propose these terms", () => this.propose(), { disabled: Boolean(not) }));
    if (!hasPen && own) rows.push(button(".main.long", "Suggest these terms", () => this.store(this.values)));
    if (drafting && (hasPen || own)) rows.push(button(".long", "Back to the proposal", () => this.back()));
    else if (noVote) rows.push(h("p.long", {}, noVote));
    else if (hasPen && open) {
      const pressed = (a) => ({ "aria-pressed": String(answer === a) });
      rows.push(button(".yes", "✓ Accept", () => this.answer({ answer: "yes" }), pressed("yes")), button(".if", "Accept if …", () => this.acceptIf(), pressed("if")),
        votes && button(".if", "Abstain", () => this.answer({ answer: "abstain" }), pressed("abstain")), button(".no", "✕ Say no …", () => this.sayNo(), pressed("no")));
      if (answer && !isOut) rows.push(h("p.sub", {}, "You can change your vote until voting closes."));
    }
    if (!hasPen) rows.push(asked === me ? h("p.long", {}, `You asked ${pen} for the pen.`) : [h("p", {}, `${pen} holds the pen, and ${noVote ? "makes proposals" : "votes"} for all of you.`), button("", "Give me the pen", () => this.seat.send("seat/pen"))]);
    return rows;
  }

  propose() {
    this.seat.send("seat/propose", { version: this.state.text.version, values: this.values }, "Propose");
  }

  /** answer sends the seat's answer to a version of the text, unless the text has changed. */
  answer(answer, version = this.state.text.version) {
    if (version !== this.state.text.version || Date.now() - this.changed < READING_TIME) return this.seat.say(CHANGED);
    return this.seat.send("seat/answer", { version, ...answer }, "Accept");
  }

  /** ask opens a question, which closes if the text changes. It returns an object. The
      function done of this object closes the question and sends the answer. */
  ask(title, ...content) {
    const { version } = this.state.text;
    const el = (this.open = dialog(title, content));
    el.addEventListener("close", () => {
      this.open = null;
      if (version !== this.state.text.version) this.seat.say(CHANGED);
    });
    return { done: (answer) => {
      el.close();
      this.answer(answer, version);
    } };
  }

  acceptIf() {
    const values = {};
    const { rows } = this.state.text;
    const terms = new Terms((term, value) => {
      values[term] = value;
      if (rows.find((row) => row.term === term).now === value) delete values[term];
      draw();
    });
    const yes = h("button.btn.main", { type: "button", onclick: () => question.done({ answer: "if", values }) }, "Accept on these terms");
    const draw = () => {
      terms.show(rows.map((row) => (row.term in values ? { ...row, now: values[row.term], was: row.now } : row)));
      yes.disabled = !Object.keys(values).length;
    };
    draw();
    const effect = "You accept automatically if the plan is amended to exactly these terms before the vote closes, also in several steps. " +
      "Your next vote or proposal cancels this.";
    const question = this.ask("What must change before you accept?", h("div.terms", {}, terms.list), h("p.sub", {}, effect), yes);
  }

  sayNo() {
    const { rows } = this.state.text;
    const boxes = rows.map((row) => h("input", { type: "checkbox", value: row.term, onchange: () => check() }));
    const no = h("button.btn.main", { type: "button", disabled: true, onclick: () => question.done({ answer: "no", terms: boxes.filter((b) => b.checked).map((b) => b.value) }) }, "Say no");
    const check = () => (no.disabled = !boxes.some((b) => b.checked));
    const question = this.ask("Which terms do you object to?", rows.map((row, i) => h("label.check", {}, boxes[i], h("span", {}, row.title), h("b", {}, valueOf(row)))), no);
  }
}

/** same says whether two drafts have the same values. null is a draft without values. */
function same(a, b) {
  const [mine, theirs] = [a ?? {}, b ?? {}];
  return [...Object.keys(mine), ...Object.keys(theirs)].every((term) => mine[term] === theirs[term]);
}

function drawWorth(sheet) {
  if (!sheet) return null;
  const { points, walkAway, name, drafting } = sheet;
  const what = `${points === 1 ? "point" : "points"} for ${name}`;
  return h("div.card.mine", {}, h(points < walkAway ? "span.n.low" : "span.n", {}, String(points)),
    h("div", {}, h("b", {}, drafting ? `${what}, as drafted` : what), walkAway !== undefined && h("p", {}, `You walk away below ${walkAway}.`), worth(sheet)));
}

/**
 * asYou returns the student's own party. Only an answer has words that fit after "you". Other words
 * are about the capital, so they keep its name as their subject.
 * @param {{name: string, word: string}} party
 * @param {string} [yours] the party's answer, for the place after "you"
 * @returns {{name: string, word: string, subject?: string}}
 */
function asYou(party, yours) {
  return yours ? { ...party, name: "you", word: yours } : { ...party, name: "you", subject: party.name };
}

/** drawParties lists the parties with their signs, and below them all refusals and conditions. */
function drawParties({ rule, parties, faults, lost }) {
  const isOut = (p) => p.fault && p.fault !== "lost";
  const label = (p) => (p.subject ? ` (${p.subject}: ${p.word})` : ` ${p.word}`);
  const subject = (p) => p.subject ?? `${p.name[0].toUpperCase()}${p.name.slice(1)}`;
  const reasons = parties.filter((p) => p.sign === "no" || p.sign === "unsure" && !isOut(p));
  return [h("ul.parties", {}, parties.map((p) => h("li", {}, sign(p.sign), p.name,
    p.veto && h("small.veto", {}, p.name === "you" ? "(have a veto)" : "(has a veto)"), reasons.includes(p) ? null : h("span.sr", {}, label(p))))),
    reasons.map((p) => h(`p.${p.sign}`, {}, `${subject(p)} ${p.word}`)),
    faults.length > 0 && h("p", {}, faults.join(" ")), lost && h("p", {}, lost), h("p.sub", {}, rule)];
}
