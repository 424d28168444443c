// The page on the wall. It shows no names of people and no points. Keys choose what it shows.

import { h, put, setText } from "../../../web/shared/dom.js";
import { sign } from "../../../web/shared/outcome.js";
import { Network } from "../../../web/shared/network.js";
import { follow } from "./follow.js";
import { runOf } from "./room.js";
import { Clock, code, Part, ready, valueOf } from "./shared.js";

const KEYS = { l: "Lobby", t: "Terms", r: "Rooms", n: "Nodes", d: "Dark", b: "Blank" };
// If a text has more parties than this, its list names at most FEW - 1 parties that say no, and
// counts the others.
const FEW = 6;
const ROWS = 12; // more rooms stand in several columns, without the names of the parties
// For each answer, the words after the number of parties that gave it: for one party, and for more.
const COUNTED = {
  no: ["also says no", "also say no"], yes: ["accepts", "accept"], unsure: ["accepts if …", "accept if …"], abstain: ["abstains", "abstain"], none: ["has not voted", "have not voted"],
  // By the values of Text.Faults.
  unknown: ["has no vote recorded", "have no vote recorded"], lost: ["vote was lost", "votes were lost"],
  down: ["with its node down", "with their nodes down"], "no-quorum": ["cut off from a quorum", "cut off from a quorum"],
};

class Wall {
  constructor() {
    this.chosen = ""; // the view that somebody has chosen; "" if nobody has chosen one yet
    this.room = 0; // the views "text" and "machines" show the room with the index this.room % rooms.length
    this.clock = new Clock();
    this.headline = h("h1", { "aria-live": "polite" });
    this.view = new Part(h("div.view"), (shown) => this[shown.view](shown));
    this.keys = h("nav", { "aria-label": "Projector views" }, Object.entries(KEYS).map(([key, words]) => h("button", { type: "button", onclick: () => this.press(key) }, h("u", {}, words[0]), words.slice(1))));
    this.offline = h("p.away", { role: "status", hidden: true });
    this.el = h("main", {}, this.view.el);
    put(document.body, this.el, this.keys, this.offline);
    document.addEventListener("keydown", (e) => {
      const typed = e.key.toLowerCase();
      const key = typed === "m" ? "n" : typed; // teachers' notes may still say M
      if (!e.ctrlKey && !e.metaKey && !e.altKey && key in KEYS) this.press(key);
    });
    addEventListener("resize", () => this.fit());
  }

  press(key) {
    const root = document.documentElement;
    if (key === "d") root.dataset.theme = root.dataset.theme === "dark" ? "light" : "dark";
    else if (key === "b") this.blank = !this.blank;
    else {
      const view = { l: "lobby", t: "text", r: "table", n: "machines" }[key];
      if (["text", "machines"].includes(view) && this.shown === view && !this.blank) this.room++; // the next room
      this.chosen = view;
      this.blank = false;
    }
    this.draw();
  }

  show(state) {
    this.state = state;
    document.title = `${state.title} · projector view`;
    this.clock.show(state.clock);
    this.draw();
  }

  draw() {
    const { state } = this;
    if (!state) return;
    const { rooms } = state;
    this.shown = this.chosen || (state.clock.phase === "lobby" ? "lobby" : rooms.length > 1 ? "table" : "text");
    const room = rooms[this.room % rooms.length];
    const several = rooms.length > 1;
    this.el.hidden = Boolean(this.blank);
    const { headline, reason, address, qr, people, closed } = state;
    const shown = { lobby: { view: "lobby", code: state.code, address, qr, people, closed }, text: { view: "text", ...room, several }, table: { view: "table", headline, reason, rooms },
      machines: { view: "machines", ...state.machines?.[this.room % rooms.length], several } }[this.shown];
    this.view.show({ ...shown, ended: state.ended });
    this.fit();
  }

  /** time is what stands in the corner of a view. */
  get time() {
    return this.state.ended ? h("p.ended", {}, "The class has ended.") : this.clock.el;
  }

  lobby({ code: digits, address, qr, people, closed, ended }) {
    const here = h("p.quiet", {}, people === 1 ? "1 student is here" : `${people} students are here`);
    const refusal = ended ? "The class has ended." : closed && "Joining is closed.";
    setText(this.headline, refusal || digits || "Ask your teacher for the code.");
    if (refusal || !digits) return h("section.text", {}, h("div"), h("div.why", {}, this.headline, here));
    return h("section.lobby", {}, code(qr), h("div", {}, h("p", {}, address.startsWith("127.") ? "Only on this laptop:" : "Scan, or open", h("br"), h("b", {}, address)), this.headline, here));
  }

  text({ room, several, headline, reason, result, title, rule, veto, rows, cited, parties, answers = {}, faults = {}, lost }) {
    setText(this.headline, headline);
    const many = parties.length > FEW;
    const kind = (p) => answers[p.id]?.kind;
    const named = many ? parties.filter((p) => p.sign === "no").sort((a, b) => (kind(b) === "veto") - (kind(a) === "veto")).slice(0, FEW - 1) : parties;
    const group = (p) => (kind(p) === "abstain" ? "abstain" : !kind(p) && p.sign !== "yes" && faults[p.id] || p.sign);
    const others = Object.entries(COUNTED).flatMap(([answer, [one, more]]) => {
      const same = parties.filter((p) => !named.includes(p) && group(p) === answer);
      return same.length ? { sign: same[0].sign, name: String(same.length), word: same.length > 1 ? more : one } : [];
    });
    // Each reason is beside its party, unless there is a text below the headline or little room.
    const refusal = (p) => {
      if (faults[p.id] === "lost") return "said no; its later vote was lost";
      if (many || result || reason) return kind(p) === "veto" ? "vetoes" : answers[p.id]?.notYet ? "not yet" : "says no";
      if (answers[p.id]?.notYet) return p.word;
      return kind(p) === "no" && !answers[p.id].still && answers[p.id].ground || p.word;
    };
    return h("section.text", {}, h("header", {}, h("p.quiet", {}, several ? `Room ${room} · ${title}` : title, h("br"), rule, veto && [h("br"), veto]), this.time),
      h("div.why", {}, this.headline, h("p", {}, [result || reason, lost].filter(Boolean).join(" "))),
      h(rows.length > 4 ? "dl.terms.many" : "dl.terms", {}, rows.map((row) => h(cited.includes(row.term) ? "div.cited" : "div", {}, h("dt", {}, row.title), h("dd", {}, valueOf(row) || "–")))),
      h("ul.seats", {}, [...named.map((p) => (p.sign === "no" ? { ...p, word: refusal(p) } : p)), ...others]
        .map((p) => h(`li.${p.sign || "none"}`, {}, sign(p.sign), h("span", {}, h("b", {}, p.name), h("span.word", {}, p.word))))));
  }

  table({ headline, reason, rooms }) {
    setText(this.headline, headline);
    const columns = Math.ceil(rooms.length / ROWS);
    const party = (p) => h("span.party", {}, sign(p.sign), h(columns > 1 ? "span.sr" : "span", {}, p.name), h("span.sr", {}, ` ${p.word}`));
    const counted = (parties) => ["yes", "no", "unsure", "none"].map((kind) => h("span.party", {}, sign(kind), String(parties.filter((p) => p.sign === kind).length)));
    const list = h(columns > 2 ? "ol.columns.narrow" : columns > 1 ? "ol.columns" : "ol", {}, rooms.map(({ room, state, signed, parties }) => h(signed ? "li.signed" : "li", {},
      h("b", {}, h("span.sr", {}, "Room "), String(room)), h(columns > 2 ? "span.sr" : "span", {}, state), parties.length > FEW ? counted(parties) : parties.map(party))));
    list.style.setProperty("--rows", Math.ceil(rooms.length / columns));
    return h("section.rooms", {}, h("header", {}, h("div", {}, this.headline, h("p", {}, reason)), this.time),
      list);
  }

  machines({ room, several, headline, reason, machines = [], lines = [], story = [] }) {
    setText(this.headline, headline ?? "");
    const network = new Network(runOf({ machines, lines }));
    network.show({ t: 0 });
    const many = machines.length > FEW;
    const row = (m) => h(m.up ? "tr" : "tr.down", {}, h("th", { scope: "row" }, m.name), h("td", {}, m.noVote ? "non-voter" : m.role), [m.term, m.last, m.commit].map((n) => h("td", {}, m.up ? String(n) : "")));
    const table = (some) => h("table", {}, h("thead", {}, h("tr", {}, ["Node", "Role", "Term", "Log", "Commit"].map((words) => h("th", { scope: "col" }, words)))), h("tbody", {}, some.map(row)));
    const half = Math.ceil(machines.length / 2);
    return h("section.machines", {}, h("header", {}, h("div", {}, this.headline, h("p", {}, several ? `Room ${room} · ${reason}` : reason)), this.time),
      h("div.both", {}, many ? [table(machines.slice(0, half)), table(machines.slice(half))] : [h("div.network", {}, network.svg), table(machines)]),
      h("p.sr", {}, network.words.textContent),
      h("ol", {}, story.map((s) => h("li", {}, h("span.quiet", {}, `${s.minute} min `), s.text))));
  }

  /** fit makes large letters smaller, and if necessary wraps the headline, until all is visible. */
  fit() {
    const { el } = this.view;
    for (const [wraps, least] of [[false, 0.7], [true, 0.5]]) {
      el.classList.toggle("wraps", wraps);
      for (let scale = 1; scale >= least; scale -= 0.05) {
        el.style.setProperty("--fit", scale);
        if (el.scrollHeight <= el.clientHeight && el.scrollWidth <= el.clientWidth) return;
      }
    }
  }

  lost(lost) {
    this.offline.hidden = !lost;
    setText(this.offline, lost ? "No connection. Trying again." : "");
  }
}

const wall = new Wall();
follow(`wall/events${location.search}`, { lost: (lost) => wall.lost(lost), show: (state) => {
  wall.show(state);
  ready();
} });
