// The page of a student's seat: the clock, the text, the brief, the notes, and what has happened.

import { and, h, put, setText } from "../../../web/shared/dom.js";
import { follow } from "./follow.js";
import { claimPart, Join } from "./join.js";
import { Clock, Part, postConfirmed, ready, sendOnce } from "./shared.js";
import { Table } from "./table.js";

const TABS = { text: "Terms", brief: "Brief", notes: "Notes", story: "Story" };

class Seat {
  constructor() {
    this.name = h("h1");
    this.who = h("span.sub");
    this.clock = new Clock();
    this.offline = h("p.notice", { role: "status", hidden: true });
    this.notice = h("p.notice", { role: "status", hidden: true });
    this.ended = h("p.notice", { role: "status", hidden: true }, "The class has ended.");
    this.machine = h("p.notice", { role: "status", hidden: true });
    this.repair = h("p.notice.good", { role: "status", hidden: true });
    this.claim = claimPart((body) => this.send("seat/claim", body));
    this.table = new Table(this);
    this.news = new Part(h("div", { "aria-live": "polite" }), ({ text }) => text && h("p.card.news", {}, h("b", {}, "News"), h("span", {}, text),
      h("button.btn", { type: "button", onclick: () => this.closeNews() }, "Close")));
    this.brief = new Part(h("div.column"), ({ common, own, limits }) => [common && h("section.card.words", {}, h("h2", {}, "For everyone"), h("p", {}, common)),
      (own || limits.length > 0) && h("section.card.words", {}, h("h2", {}, "For you"), h("p.sub", {}, "Only you can read this."), own && h("p", {}, own), limits.map((limit) => h("p", {}, h("b", {}, limit)))),
      !common && !own && !limits.length && h("p.sub", {}, "The scenario has no brief for you. Your teacher will explain your role.")]);
    this.hand = h("button.btn", { type: "button", onclick: () => this.send("seat/hand", { on: !this.state.hand }) });
    this.aboutHand = h("p.sub", {}, "This tells your teacher that you have a question.");
    this.notes = new Notes(this);
    this.story = new Part(h("ol.card.story"), (lines) => (lines.length ? lines.map((l) => h("li", {}, h("span.sub", {}, `${l.minute} min`), h(`span.${l.sign || "none"}`, {}, l.text)))
      : h("li", {}, "Nothing has happened yet.")));
    this.unread = h("sup");
    this.fresh = h("b.fresh", { hidden: true }, "new");
    this.tabs = h("nav", {}, Object.entries(TABS).map(([id, words]) => h("button", { type: "button", "data-tab": id, onclick: () => this.open(id) },
      h("span", {}, words, " ", { notes: this.unread, text: this.fresh }[id]))));
    this.parts = { text: [this.news.el, this.table.el], brief: [this.brief.el, h("div.column", {}, h("button.btn.main", { type: "button", onclick: () => this.open("text") }, "See the plan and try values"), this.hand, this.aboutHand)], notes: this.notes.el, story: this.story.el };
    this.body = h("div.body");
    this.el = h("div.seat", {}, h("header.head", {}, h("div", {}, this.name, this.who), this.clock.el),
      this.ended, this.offline, this.claim.el, this.machine, this.repair, this.notice, h("main", {}, this.body, this.table.acts.el), this.tabs);
    this.open("text");
  }

  open(tab) {
    this.tab = tab;
    this.el.dataset.tab = tab;
    for (const b of this.tabs.children) b.setAttribute("aria-current", String(b.dataset.tab === tab));
    put(this.body, this.parts[tab]);
    this.body.scrollTop = 0;
    if (this.state) this.count();
    if (tab !== "text") return;
    this.fresh.hidden = true;
    this.table.reveal();
  }

  /** show draws the state. It returns true for the first state. */
  show(state) {
    const { title, clock, seat, person, others, pen, brief, news, story, room, rooms } = state;
    const before = this.state;
    this.state = state;
    if (before && before.text.version !== state.text.version && this.tab !== "text") this.fresh.hidden = false;
    if (before?.clock.phase === "lobby" && clock.phase === "talk") this.say("The talks have started.", 5);
    if (before?.clock.phase !== "over" && clock.phase === "over") this.say(""); // nobody can try a failed move again
    this.claim.show(state.claim ?? null);
    document.title = `${seat.name} · ${title}`;
    setText(this.name, seat.name);
    setText(this.who, (rooms > 1 ? `Room ${room} · ` : "") + (others.length ? `you and ${and(others)} · ${pen === person ? "you hold" : `${pen} holds`} the pen` : person));
    this.clock.show(clock);
    this.ended.hidden = !state.ended;
    for (const el of [this.clock.el, this.hand, this.aboutHand]) el.hidden = Boolean(state.ended);
    this.machine.hidden = !state.machine;
    setText(this.machine, state.machine ?? "");
    this.showRepair(before, state);
    this.table.show(state);
    this.brief.show({ ...brief, limits: state.limits ?? [] });
    setText(this.hand, state.hand ? "Lower your hand" : "Raise your hand");
    this.hand.setAttribute("aria-pressed", String(Boolean(state.hand)));
    this.notes.show(state);
    this.forget(state);
    this.showNews(news);
    this.story.show([...story, ...news.map((n) => ({ ...n, text: `News: ${n.text}` }))].sort((a, b) => a.minute - b.minute));
    this.count();
    return !before;
  }

  /**
   * showRepair says that the seat's outage has ended, until the student sends something.
   * @param {any} before the state that the page has shown last, if any
   * @param {any} state
   */
  showRepair(before, { machine, room, seat, clock, text }) {
    const isSameSeat = before?.room === room && before.seat.id === seat.id;
    if (machine || !isSameSeat || clock.phase === "over") this.repair.hidden = true;
    else if (before.machine) this.repair.hidden = false;
    const canVote = clock.phase === "talk" && text.open && !text.noVote;
    setText(this.repair, canVote ? "Your node is back. Voting works again." : "Your node is back.");
  }

  /** forget makes all news and notes unread if this phone now shows another seat or class. */
  forget({ room, seat }) {
    const place = `${location.pathname} ${room} ${seat.id}`;
    if (sessionStorage.place !== place) sessionStorage.clear();
    sessionStorage.place = place;
  }

  showNews(news) {
    this.newest = news.length; // how many pieces of news the seat has received
    this.news.show({ text: news.length > Number(sessionStorage.news ?? 0) ? news[news.length - 1].text : "" });
  }

  closeNews() {
    sessionStorage.news = this.newest;
    this.news.show({ text: "" });
  }

  /** count shows how many notes have come since this phone last showed the notes. */
  count() {
    const theirs = this.state.notes.filter((n) => n.from !== this.state.seat.id).length;
    if (this.tab === "notes") sessionStorage.notes = theirs;
    const n = theirs - Number(sessionStorage.notes ?? 0);
    put(this.unread, n > 0 ? [String(n), h("span.sr", {}, " new")] : null);
  }

  /** say shows a notice. If seconds are given, the notice disappears after them. */
  say(words, seconds) {
    clearTimeout(this.timer);
    this.notice.hidden = !words;
    setText(this.notice, words);
    if (seconds) this.timer = setTimeout(() => this.say(""), 1000 * seconds);
  }

  lost(lost) {
    this.offline.hidden = !lost || Boolean(this.state?.ended);
    setText(this.offline, lost ? "No connection. Trying again." : "");
    if (lost) this.repair.hidden = true;
    for (const part of [this.table.el, this.table.acts.el, this.notes.send, this.hand]) part.disabled = lost;
  }

  /** send sends one request at a time, and shows errors. It returns a promise: true if the request
      succeeded. */
  send(address, body, yes) {
    this.say("");
    this.repair.hidden = true;
    const sent = (this.last ?? Promise.resolve()).then(() => postConfirmed(address, body, yes)).catch((err) => this.say(err.message));
    this.last = sent;
    return sent.then(Boolean);
  }
}

/** Notes shows the notes that the capitals write to each other. */
class Notes {
  constructor(seat) {
    this.about = h("p.sub");
    this.list = new Part(h("ol.column"), ({ list, name, own }) => list.map((n) => h(n.from === own ? "li.card.own" : "li.card", {},
      h("span.sub", {}, `${n.from === own ? "You" : name[n.from] ?? n.from} to ${n.to === "all" ? "all" : n.to === own ? "you" : name[n.to] ?? n.to} · ${n.minute} min`), h("p", {}, n.text))));
    this.to = new Part(h("select", { "aria-label": "To" }), (others) => [h("option", { value: "all" }, "To all"), others.map((c) => h("option", { value: c.id }, `To ${c.name}`))]);
    this.text = h("textarea", { "aria-label": "Your note", maxlength: 500, rows: 3, required: true });
    this.send = h("button.btn.main", {}, "Send");
    const sendText = sendOnce(this.text, (body) => seat.send("seat/note", body));
    this.form = h("form.card.column", { onsubmit: (e) => {
      e.preventDefault();
      sendText({ to: this.to.el.value });
    } }, this.text, h("div.row", {}, this.to.el, this.send));
    this.el = [this.about, this.list.el, this.form];
  }

  show({ seat, capitals, notes, notesOn, ended }) {
    setText(this.about, notesOn ? "Your teacher can read the notes." : "Your teacher has turned off notes. Talk to the others in person.");
    this.form.hidden = !notesOn || Boolean(ended);
    this.to.show(capitals.filter((c) => c.id !== seat.id));
    this.list.show({ list: notes, name: Object.fromEntries(capitals.map((c) => [c.id, c.name])), own: seat.id });
  }
}

let seat = new Seat();
const join = new Join(() => connect());
const connect = follow("seat/events", {
  lost: (lost) => {
    seat.lost(lost);
    join.lost(lost);
  },
  none: () => {
    if (seat.state) seat = new Seat(); // the next seat may be in another class
    join.open();
  },
  show: (state) => {
    if (state.ended) join.code = ""; // the next class would count it as a wrong one
    if (!state.seat) return state.ended ? join.end() : join.wait(state);
    const first = seat.show(state);
    if (first && !join.opened) seat.say(`Welcome back, ${state.person}.`, 4);
    if (first && (join.opened || state.clock.phase === "lobby")) seat.open("brief");
    join.asked = "";
    if (!seat.el.isConnected) put(document.body, seat.el);
    ready();
  },
});
