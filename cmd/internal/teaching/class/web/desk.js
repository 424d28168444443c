// The lecturer's desk: a table of all seats, the clock, who needs help, the news, and the machines.

import { h, put, setText } from "../../../web/shared/dom.js";
import { dialog } from "../../../web/shared/dialog.js";
import { sign } from "../../../web/shared/outcome.js";
import { follow } from "./follow.js";
import { Machines } from "./machines.js";
import { News } from "./news.js";
import { Clock, code, confirmed, Part, post, ready, STOPPED_AFTER_END, valueOf, worth } from "./shared.js";

const NO_PHONES = "Phones cannot join yet. Press Ctrl-C in the terminal and rerun the command with --network. The class will resume.";

class Desk {
  constructor() {
    this.title = h("h1");
    this.where = new Part(h("span.where"), ({ network, address, code }) => [h("span.sub", {}, `${network ? "Join" : "Only this laptop can join,"} at ${address} with`), h("b.code", {}, code)]);
    this.offline = h("p.notice", { role: "status", hidden: true });
    this.notice = h("p.notice", { role: "status", hidden: true });
    this.heads = new Part(h("thead"), (heads) => h("tr", {}, heads.map((words) => (words ? h("th", { scope: "col" }, words) : h("td"))), h("td")));
    this.table = h("table", {}, this.heads.el);
    this.rooms = new Map();
    this.text = new Part(h("div"), (text) => text && drawText(text));
    this.clock = new Clock();
    this.times = new Part(h("div.pair"), (phase) => this.drawTimes(phase));
    this.time = h("section.card.time", {}, h("span.sub", {}, "left to talk"), this.clock.el, this.times.el);
    this.ended = h("section.card", { hidden: true }, h("h2", {}, "The class has ended"));
    this.needs = new Part(h("div", { "aria-live": "polite" }), (needs) => needs && h("section.card.stop", {}, h("h2", {}, needs.title), h("p", {}, needs.text),
      h("div.pair", {}, needs.actions.map((action) => this.button(action.label, () => this.help(needs.room, action))))));
    this.waiting = new Part(h("div", { "aria-live": "polite" }), ({ names, places }) => names.length > 0 && h("section.card.column", {}, h("h2", {}, "Waiting for a seat"),
      names.map((name) => h("div.person", {}, h("b", {}, name), this.seatsFor(name, places))), this.button("Give them the emptiest seats", () => this.send("seat", { do: "deal" }))));
    this.claims = new Part(h("div", { "aria-live": "polite" }), (claims) => claims.map(({ person, number }) => h("section.card.stop", {}, h("h2", {}, `A phone wants to join as ${person}`),
      h("p", {}, `It shows the number ${number}. Does it belong to ${person}?`),
      h("div.pair", {}, this.button("Let it in", () => this.send("claim", { person, number, on: true })), this.button("Keep it out", () => this.send("claim", { person, number, on: false }))))));
    this.doors = new Part(h("div.row.doors"), ({ closed, full }) => [!full && this.button("Add a room", (e) => this.addRoom(e.target)),
      this.button(closed ? "Open joining" : "Close joining", () => this.send("joining", { on: closed })), closed && h("span.sub", {}, "Nobody new can join.")]);
    this.hint = new Part(h("div", { "aria-live": "polite" }), (words) => words && h("section.card.column", {}, h("p", {}, words), this.button("Try again", () => this.send("address"))));
    this.messages = new Part(h("div", { "aria-live": "polite" }), (list) => list.length > 0 && h("section.card", {}, h("h2", {}, "Messages"), h("ul", {}, list.slice(-3).reverse().map((m) => h("li", {}, `${m.minute} min: ${m.text}`)))));
    this.news = new News(this);
    this.machines = new Machines(this);
    this.qr = this.button("QR code", () => this.openCode());
    this.ender = h("button.btn.main", { type: "button", onclick: () => this.end() });
    put(document.body, h("header.bar", {}, h("span.brand", {}, "Parley"), this.title, h("span.gap"), this.where.el, this.qr,
      h("a.btn", { href: "wall", target: "wall" }, "Projector view"), this.ender),
    h("main", {}, this.offline, this.notice, this.table, this.doors.el, this.text.el),
    h("aside", { "aria-label": "Clock, help and news" }, this.time, this.ended, this.claims.el, this.needs.el, this.waiting.el, this.hint.el, this.news.el, this.machines.el, this.messages.el));
  }

  button(words, press) {
    return h("button.btn", { type: "button", "data-key": words, onclick: press }, words);
  }

  show(state) {
    if (state.ended && !this.state?.ended) document.querySelector("dialog[open]")?.close(); // another tab has ended the class
    this.state = state;
    const { title, code, address, network, clock, people, rooms } = state;
    document.title = `${title} · your desk`;
    setText(this.title, title);
    this.where.show({ network, code, address });
    this.clock.show(clock);
    this.times.show(clock.phase);
    for (const el of [this.time, this.where.el, this.qr, this.doors.el, this.waiting.el, this.news.el]) el.hidden = Boolean(state.ended);
    this.machines.el.hidden = Boolean(state.ended) && !rooms.some((room) => room.text.open); // a vote that is still open waits for a repair
    setText(this.ender, state.ended ? "Discuss" : "End and discuss");
    this.ended.hidden = !state.ended;
    const scored = rooms.some((room) => room.seats.some((seat) => typeof seat.points === "number"));
    this.heads.show(["Room", "Seat", people === 1 ? "1 student" : `${people} students`, "Vote", scored ? "Worth to them" : "", "Since"]);
    for (const { machines, lines, text, notes, stuck, ...room } of rooms) {
      if (!this.rooms.has(room.room)) this.rooms.set(room.room, new Part(this.table.appendChild(h("tbody")), (r) => this.drawRoom(r)));
      const part = this.rooms.get(room.room);
      part.el.className = stuck ? "stuck" : "";
      part.show({ ...room, state: text.state, ended: state.ended });
    }
    this.text.show(rooms.length === 1 ? rooms[0].text : null);
    this.doors.show({ closed: Boolean(state.closed), full: state.full });
    this.claims.show(state.claims ?? []);
    this.needs.show(state.needs ?? null);
    this.waiting.show({ names: state.waiting, places: this.places });
    this.hint.show(state.hint ?? "");
    this.messages.show(state.messages);
    this.news.show(state);
    this.machines.show(rooms);
    this.redrawDialog?.();
  }

  drawRoom({ room, state, since, seats, ended }) {
    return seats.map((seat, i) => h("tr", {}, i === 0 && h("th", { rowspan: seats.length, scope: "rowgroup" },
      h("button.room", { type: "button", "data-key": "room", onclick: () => this.openRoom(room) }, h("b", {}, h("span.sr", {}, "Room "), String(room)), h("span", {}, state, h("small", {}, since)))),
    h("td.who", {}, h("b", {}, seat.name)),
    h("td.people", {}, seat.people.length ? seat.people.join(", ") : h("em", {}, "nobody"), seat.people.length > 0 && !seat.online && h("small", {}, "no connection"), seat.hand && h("small.hand", {}, "hand raised")),
    h(`td.says.${seat.sign || "none"}`, {}, h("span", {}, sign(seat.sign), h("span.word", {}, seat.word))),
    h("td.worth-cell", {}, typeof seat.points === "number" && h("span", {}, h("span", {}, String(seat.points)), worth(seat))),
    h("td.since", {}, seat.minutes ? `${seat.minutes} min` : "now"),
    h("td.more", {}, !ended && h("button.btn.plain", { type: "button", "data-key": seat.id, "aria-label": `More for ${seat.name}, room ${room}`, onclick: () => this.openSeat(room, seat.id) }, "⋯"))));
  }

  /** drawTimes returns the buttons below the clock. */
  drawTimes(phase) {
    const button = (words, does, look, seconds) => h(`button.btn${look}`, { type: "button", "data-key": does, onclick: () => this.send("clock", { do: does, seconds }) }, words);
    const first = { lobby: ["Begin", "go", ".main"], talk: ["Pause", "pause", ""], paused: ["Resume", "go", ".main"] }[phase];
    return [first && button(...first), button("+ 5 min", "add", "", 300)];
  }

  /** addRoom adds a room. Its machines need a moment, and a second press would add another one. */
  async addRoom(button) {
    button.disabled = true;
    await this.send("room");
    button.disabled = false;
  }

  /** help carries out an action that the server offers because somebody needs help. */
  help(room, { do: does, seat }) {
    if (does === "hint") this.news.write(seat ? `${room}/${seat}` : String(room));
    else if (does === "close") this.send("close", { room });
    else this.send("seat", { room, seat, do: does });
  }

  async send(address, body) {
    this.say("");
    try {
      await post(`desk/${address}`, body);
      return true;
    } catch (err) {
      this.say(err.message);
      return false;
    }
  }

  say(words) {
    this.notice.hidden = !words;
    setText(this.notice, words);
  }

  lost(lost) {
    this.offline.hidden = !lost;
    const words = this.state?.ended ? STOPPED_AFTER_END : "Parley is not responding. If it has stopped, run the same command again to resume the class.";
    setText(this.offline, lost ? words : "");
  }

  /** open shows a dialog. For each new state, the function pick returns the data of the dialog. If
      the data has changed, the function draw returns the new elements of the dialog. */
  open(title, pick, draw) {
    const part = new Part(h("div.column"), draw);
    const el = dialog(title, part.el);
    this.redrawDialog = () => part.show(pick(this.state));
    el.addEventListener("close", () => (this.redrawDialog = null));
    this.redrawDialog();
    return el;
  }

  room(number) {
    return this.state.rooms.find((room) => room.room === number);
  }

  /** places returns all seats. */
  get places() {
    const { rooms } = this.state;
    return rooms.flatMap(({ room, seats }) => seats.map((seat) => ({ room, seat: seat.id, words: rooms.length > 1 ? `room ${room}, ${seat.name}` : seat.name })));
  }

  /** seatsFor returns the list from which the lecturer chooses a seat for a person. */
  seatsFor(person, places) {
    const choose = (e) => {
      const { room, seat } = places[e.target.value] ?? {};
      this.send("seat", { do: seat ? "move" : "remove", person, room, seat });
    };
    return h("select", { "aria-label": `Seat for ${person}`, "data-key": `seat ${person}`, onchange: choose }, h("option", { value: "", disabled: true, selected: true }, "Move to …"),
      places.map((p, i) => h("option", { value: i }, p.words)), h("option", { value: "out" }, "out of the class"));
  }

  openCode() {
    this.open(`Join with the code ${this.state.code}`, ({ qr, address, addresses, network }) => ({ qr, address, addresses, network }), ({ qr, address, addresses, network }) => (!network ? h("p", {}, NO_PHONES) : [code(qr),
      h("fieldset.column", {}, h("legend", {}, "Address for phones"), addresses.map((a) => h("label.row", {},
        h("input", { type: "radio", name: "address", checked: a === address, "data-key": a, onchange: () => this.send("address", { text: a }) }), a)))]));
  }

  openRoom(number) {
    const pick = () => {
      const { text, notes, seats } = this.room(number);
      const closes = text.open && this.state.clock.phase !== "lobby" && !this.state.ended;
      return { text, notes, closes, names: Object.fromEntries([["all", "all"], ...seats.map((seat) => [seat.id, seat.name])]) };
    };
    const el = this.open(`Room ${number}`, pick, ({ text, notes, closes, names }) => [drawText(text),
      closes && this.button("Close the vote", () => {
        el.close();
        this.send("close", { room: number });
      }), notes.length > 0 && h("section.notes", {}, h("h3", {}, "Notes"), h("ol", {}, notes.map((n) => h("li", {}, h("span.sub", {}, `${n.minute} min · ${n.person}, ${names[n.from]} to ${names[n.to]}: `), n.text))))]);
  }

  openSeat(number, id) {
    const find = () => this.room(number).seats.find((seat) => seat.id === id);
    const el = this.open(`${find().name}, room ${number}`, () => ({ ...find(), places: this.places.filter((p) => p.room !== number || p.seat !== id) }), ({ people, pen, policy, places }) => {
      const change = (does, more) => this.send("seat", { room: number, seat: id, do: does, ...more });
      if (!people.length) {
        return h("p", {}, "Nobody sits here, so the computer plays this seat. " +
          "To seat a student here, choose “Move to …” beside the student's name, in the menu of their seat.");
      }
      return [people.map((person) => h("div.person", {}, h("b", {}, person), person === pen ? h("span.sub", {}, "holds the pen") : h("button.btn", { type: "button", "data-key": `pen ${person}`, onclick: () => change("pen", { person }) }, "Give the pen"),
        this.seatsFor(person, places))),
      h("div.row", {}, this.button("Write to them", () => {
        el.close();
        this.news.write(`${number}/${id}`);
      }), policy ? this.button("Let the students play", () => change("people")) : this.button("Let the computer play", () => change("policy")))];
    });
  }

  async end() {
    const words = "The next page shows everybody's points. If this screen is on the projector, the class will see them.";
    const { ended, clock } = this.state;
    const effect = clock.phase === "lobby" ? "The talks have not started, and cannot start afterwards." : "This closes all votes.";
    const agrees = ended ? await confirmed("Open the discussion?", "Discuss", h("p", {}, words))
      : await confirmed("End the talks and discuss?", "End and discuss", h("p", {}, `${effect} ${words}`));
    if (agrees && await this.send("end")) location.href = "after";
  }
}

function drawText({ title, headline, rows }) {
  return h("section.card.text", {}, h("h2", {}, title), h("p", {}, headline), h("dl", {}, rows.map((row) => h("div", {}, h("dt.sub", {}, row.title), h("dd", {}, valueOf(row) || "–")))));
}

const desk = new Desk();
follow("desk/events", { lost: (lost) => desk.lost(lost), show: (state) => {
  desk.show(state);
  ready();
} });
