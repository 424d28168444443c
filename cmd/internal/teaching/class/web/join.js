// Joining a class: its code, a name, and a seat.

import { and, h, put, setText } from "../../../web/shared/dom.js";
import { dialog } from "../../../web/shared/dialog.js";
import { Part, post, ready } from "./shared.js";

const ENDED = 410; // the HTTP status of a class that has ended

export class Join {
  /** Join calls joined when the person has joined, or the class has ended. */
  constructor(joined) {
    this.joined = joined;
    this.code = /\d{4}$/.exec(location.pathname)?.[0] ?? "";
    this.notice = h("p.notice", { role: "status", hidden: true });
    this.offline = h("p.notice", { role: "status", hidden: true });
    this.digits = h("input", { id: "code", inputmode: "numeric", autocomplete: "off", maxlength: 4, oninput: () => this.digits.value.length === 4 && this.find(this.digits.value) });
    this.room = h("select", { "aria-label": "Room", onchange: () => this.choose("", Number(this.room.value)) });
    this.chosen = { room: 0, seat: "" }; // what the student has chosen; the server chooses the rest
    this.claim = claimPart((body) => post("seat/claim", body).catch(() => {}));
    this.name = h("input", { id: "name", autocomplete: "given-name", maxlength: 30, required: true });
    this.seats = new Part(h("div"), ({ seats, any }) => [this.drawAny(any), seats.map((seat) => this.drawSeat(seat))]);
    this.sit = h("button.btn.main.wide", {});
    this.places = h("form.join", { onsubmit: (e) => this.send(e) });
    this.unanswered = ""; // a code that has not reached the server
  }

  /** open is called whenever the server says that this browser has no seat. */
  async open() {
    this.opened = true;
    document.title = "Join · Parley";
    if (this.places.isConnected) return document.hidden || this.refresh();
    if (this.digits.isConnected) return this.unanswered && this.unanswered === this.digits.value && this.find(this.unanswered);
    if (this.code) await this.find(this.code);
    else this.ask();
    if (this.asked) this.showNotice(`You cannot join as ${this.asked}. Add a letter to your name.`);
    this.asked = "";
    ready();
  }

  /** ask shows the field for the code of the class. If the page asks again, the parameter
      words says why. */
  ask(words) {
    this.showNotice(words);
    this.digits.value = "";
    put(document.body, h("main", {}, h("form.join", { onsubmit: (e) => e.preventDefault() }, h("div", {}, h("h1", {}, "Join the class"), this.offline, this.notice,
      h("label", { for: "code" }, "The code on the projector"), h("div.digits", {}, h("i"), h("i"), h("i"), h("i"), this.digits)))));
    this.digits.focus();
  }

  /** showNotice shows a notice, or hides it if there are no words. */
  showNotice(words) {
    this.notice.hidden = !words;
    setText(this.notice, words ?? "");
  }

  lost(lost) {
    this.offline.hidden = !lost;
    this.sit.disabled = lost;
    setText(this.offline, lost ? "No connection. Trying again." : "");
  }

  /** find asks the server for the seats of the class with this code. */
  async find(code) {
    this.unanswered = "";
    const response = await fetch(`join/${code}`, { cache: "no-store" }).catch(() => null);
    if (!response || response.status >= 500) { // a proxy answers so while the class is stopped
      if (!this.digits.isConnected) this.ask();
      this.showNotice("");
      this.unanswered = this.digits.value = code;
      return this.lost(true);
    }
    if (response.status === ENDED) return this.joined();
    const answer = await response.json().catch(() => ({}));
    if (!response.ok) return this.ask(answer.error ?? "No class has this code. Check the code on the projector.");
    if (code !== this.code) this.chosen = { room: 0, seat: "" }; // that was a seat of another class
    this.code = code;
    this.showNotice("");
    if (!location.pathname.endsWith(code)) history.replaceState(null, "", code); // a reload keeps the code
    this.show(answer);
  }

  /** refresh shows who has sat down meanwhile. Without an answer, the page stays as it is. */
  async refresh() {
    const response = await fetch(`join/${this.code}`, { cache: "no-store" }).catch(() => null);
    const answer = response?.ok && await response.json().catch(() => null);
    if (answer && this.places.isConnected) this.show(answer);
    if (response?.status === 404 && this.places.isConnected) this.ask("Type the code shown on the projector.");
  }

  show({ rooms, next, closed }) {
    Object.assign(this, { rooms, closed });
    if (this.room.length !== rooms.length) put(this.room, rooms.map(({ room }) => h("option", { value: room }, `Room ${room}`)));
    if (document.activeElement !== this.room) this.room.value = this.chosen.room || next?.room || rooms[0].room;
    this.room.hidden = rooms.length < 2;
    if (this.places.isConnected) return this.drawSeats();
    put(document.body, h("main", {}, put(this.places, h("div", {}, h("p.where", {}, this.room, ` Code ${this.code}`), h("h1", {}, "Who are you?"), this.offline, this.notice,
      h("label", { for: "name" }, "Your name"), this.name, h("fieldset", {}, h("legend", {}, "Your seat"), this.seats.el)),
    h("div", {}, this.sit, h("p.sub", {}, "No account is needed. Your teacher can see your name, but it is not shown on the projector.")))));
    this.drawSeats();
  }

  /** choose stores the student's choice. The seat "" is any seat, and the room 0 any room. */
  choose(seat, room) {
    this.chosen = { seat, room };
    this.drawSeats();
  }

  drawSeats() {
    const { seats } = this.rooms.find(({ room }) => String(room) === this.room.value);
    this.seats.show({ seats, any: this.chosen.room && this.rooms.length > 1 ? `the next free one in room ${this.chosen.room}` : "the next free one" });
    for (const radio of this.seats.el.querySelectorAll("input")) radio.checked = radio.value === this.chosen.seat;
    const full = this.rooms.every((room) => room.seats.every((s) => s.free === 0));
    const seat = seats.find((s) => s.id === this.chosen.seat);
    setText(this.sit, this.closed ? "Joining is closed. Return to your seat" : seat ? `Sit down for ${seat.name}` : full ? "Wait for a seat" : "Sit down");
  }

  drawAny(words) {
    return h("label.place", {}, h("input", { type: "radio", name: "seat", value: "", "data-key": "any seat", onchange: () => this.choose("", 0) }), h("b", {}, "Give me a seat"), h("span.sub", {}, words));
  }

  drawSeat({ id, name, people, free }) {
    return h("label.place", {}, h("input", { type: "radio", name: "seat", value: id, disabled: free === 0, "data-key": id, onchange: () => this.choose(id, Number(this.room.value)) }), h("b", {}, name),
      h("span.sub", {}, people.length ? and(people) : "nobody yet"), h(free ? "span.free" : "span.free.sub", {}, free ? `${free} free` : "full"));
  }

  async send(e, sure) {
    e.preventDefault();
    const { room, seat } = this.chosen;
    try {
      await post("sit", { code: this.code, person: this.name.value.trim(), room, seat, any: seat ? undefined : true, sure });
      this.joined();
    } catch (err) {
      if (err.ask) return this.askWho(err.ask);
      await this.refresh();
      this.showNotice(err.message);
    }
  }

  /** askWho asks a student whose name the class has already whether they are that person. */
  askWho(question) {
    const other = () => {
      el.close();
      this.showNotice("Add a letter to your name.");
      this.name.focus();
    };
    const same = (e) => {
      el.close();
      this.send(e, true);
    };
    const el = dialog(question, h("button.btn", { type: "button", onclick: other }, "No, I am somebody else"), h("button.btn.main", { type: "button", onclick: same }, "Yes, that is me"));
  }

  /** end tells a person without a seat that the class has ended. */
  end() {
    this.asked = "";
    put(document.body, h("main.join", {}, h("div", {}, h("h1", {}, "The class has ended."), h("p", {}, "To join the next class, keep this page open."))));
    ready();
  }

  /** wait shows a page to a person who has no seat, or whose other phone must agree first. */
  wait({ title, person, asks, claim }) {
    this.opened = true;
    this.asked = asks ? person : "";
    this.claim.show(claim ?? null);
    put(document.body, h("main.join", {}, h("div", {}, h("p.where", {}, title), h("h1", {}, asks ? `Are you ${person}?` : `Welcome, ${person}.`), this.offline, this.claim.el,
      asks ? [h("p", {}, `Confirm on the phone that ${person} joined with, or show your teacher this number:`), h("p.n", {}, String(asks))]
        : h("p", {}, "All seats are taken. Your teacher can give you a seat. Keep this page open."))));
    ready();
  }
}

/** claimPart returns the part of a page that asks a student whether another phone is theirs. The
    function send gets the answer. */
export function claimPart(send) {
  const button = (words, number, on) => h("button.btn", { type: "button", onclick: () => send({ number, on }) }, words);
  return new Part(h("div", { role: "alert" }), (claim) => claim && h("div.notice.claim", {},
    h("p", {}, claim.admitted ? "Another phone has joined with your name. Is it yours?" : `Another phone wants to join with your name. It shows the number ${claim.number}. Is it yours?`),
    button("No, keep it out", claim.number, false), button("Yes, it is mine", claim.number, true)));
}
