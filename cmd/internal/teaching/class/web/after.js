// The page for the discussion: the map of possible texts, and what has happened in each room.

import { h, put, setText } from "../../../web/shared/dom.js";
import { dialog } from "../../../web/shared/dialog.js";
import { Player } from "../../../web/shared/player.js";
import { Story } from "../../../web/shared/story.js";
import { Chart } from "./chart.js";
import { ready, STOPPED_AFTER_END } from "./shared.js";

class After {
  constructor(state, saved) {
    Object.assign(this, { state, sheets: state.sheets });
    const { title, about, headline, reason, texts, rooms, questions } = state;
    document.title = `${title} · what the rooms signed`;
    this.chart = texts.length ? new Chart(state) : null;
    this.table = h("table", {}, h("thead", {}, h("tr", {}, h("th", { scope: "col", colspan: 2 }, "Each room's last version"), this.sheets.map((s) => h("th", { scope: "col" }, s.name)))), h("tbody", {}, rooms.map((room) => this.row(room))));
    this.film = new Film(rooms, (room, points) => this.chart?.move(room, points), () => this.questions.hidden = false);
    this.questions = h("section", {}, h("h2", {}, "To discuss"), h("ul.questions", {}, questions.map((q) => h("li", {}, q))));
    const first = rooms.find((room) => room.sign === "no") ?? rooms[0];
    put(document.body, h("header.bar", {}, h("span.brand", {}, "Parley"), h("b.title", {}, title), h("span.sub", {}, about), h("span.gap"),
      this.sheets.length > 0 && this.button("Score sheets", () => this.openSheets()), first && this.button(`Replay room ${first.room}`, () => this.open(first.room, 0, true)),
      !saved && this.button("Save page and CSV", () => this.save())),
    h("main", {}, h("section.lead", {}, h("h1", { "aria-live": "polite" }, headline), h("p", {}, reason)),
      this.chart ? this.chart.el : state.table?.length ? refusals(state.table) : null,
      h("section.rooms", { "aria-label": "The rooms" }, this.table, h("p.key.sub", { "aria-hidden": "true" }, h("span", {}, h("i"), "new version"), h("span", {}, h("i.no"), "somebody says no"), h("span", {}, h("i.yes"), "signed"),
        rooms.some((room) => room.story.some((s) => s.sign === "machine")) && h("span", {}, h("i.machine"), "faults")),
        this.film.el, this.questions, incidents(rooms), people(state)),
      this.sheets.length > 0 && h("section.printed", {}, h("h2", {}, "Score sheets"), this.drawSheets())));
    this.chart?.draw();
  }

  button(words, press) {
    return h("button.btn", { type: "button", onclick: press }, words);
  }

  row({ room, result, sign, points, rows, story }) {
    const { minutes } = this.state;
    const signed = sign === "yes" ? story.findLastIndex((s) => s.sign === "yes") : -1;
    const strip = h("span.strip", {}, story.map(({ minute, text: words, sign: says, isVersion, points: isNew = isVersion }, i) => {
      const kind = i === signed ? "yes" : says === "no" || says === "machine" ? says : isNew ? "none" : "";
      if (!kind) return null;
      const mark = h(`button.${kind}`, { type: "button", "aria-label": `Minute ${minute}: ${words}`, onclick: () => this.open(room, i) }, h("i"));
      mark.style.left = `${(minute / (minutes || 1)) * 100}%`;
      return mark;
    }));
    return h(`tr.${sign || "none"}`, {}, h("th", { scope: "row" }, h("button.num", { type: "button", "aria-label": `Room ${room}`, onclick: () => this.open(room) }, String(room))),
      h("td", {}, rows.filter((r) => r.says).map((r) => h("p", {}, h("span.sub", {}, `${r.title}: `), h("b", {}, r.says))), h("p.sub", {}, result), strip),
      this.sheets.map((s) => h(points[s.id] < s.walkAway ? "td.low" : "td", {}, String(points[s.id]))));
  }

  /** open shows the moves in a room. It begins at the move with the index place or, without place,
      at the last move. If plays is true, the player starts. */
  open(room, place, plays) {
    this.questions.hidden = true;
    this.film.open(room, place, plays);
  }

  openSheets() {
    dialog("Score sheets", this.drawSheets()).classList.add("wide");
  }

  drawSheets() {
    return h("div.sheets", {}, this.sheets.map(({ name, walkAway, limits, terms }) => h("section", {}, h("h3", {}, name), walkAway !== undefined && h("p.sub", {}, `walks away below ${walkAway}`), limits?.map((limit) => h("p.sub", {}, limit)),
      terms.filter((term) => term.values).map((term) => h("dl", {}, h("dt", {}, term.title), term.values.map((v) => h("dd", {}, h("span", {}, v.label), h("b", {}, String(v.points)))))))));
  }

  save() {
    const names = h("input", { type: "checkbox", onchange: () => draw() });
    const links = h("p.row");
    const draw = () => {
      const end = names.checked ? "?names=no" : "";
      put(links, h("a.btn.main", { href: `after/discussion.html${end}`, download: "" }, "Save the page"), h("a.btn", { href: `after/moves.csv${end}`, download: "" }, "Save the CSV"));
    };
    draw();
    dialog("Save", h("p", {}, "The page is a single file that opens without Parley. The CSV has a row for each move, fault, note, news item and student. Both include the private notes."), h("label.row", {}, names, "Leave out the students' names"), links);
  }
}

/** Film shows the moves in one room. It plays them one after another, or shows a chosen move. */
class Film {
  /** The function move draws a room at another place of the map. The function closed is called when
      the reader closes the film. */
  constructor(rooms, move, closed) {
    Object.assign(this, { rooms, move });
    this.title = h("h2", { tabindex: -1 });
    this.story = new Story((place) => {
      this.player.pause();
      this.player.go(place);
    });
    this.why = h("ul.questions");
    this.player = new Player((_, place) => {
      this.story.show(place);
      this.move(this.room.room, this.room.story.slice(0, place + 1).findLast((s) => s.points)?.points ?? this.room.points);
    });
    this.el = h("section.card.film", { hidden: true }, h("header.row", {}, this.title, h("span.gap"), h("button.btn", { type: "button", onclick: () => {
      this.close();
      closed();
    } }, "Close")), this.story.el, this.why, this.player.el);
  }

  open(number, place, plays) {
    this.close();
    this.room = this.rooms.find((r) => r.room === number);
    const { story, why, result } = this.room;
    setText(this.title, `Room ${number}: ${result}`);
    const places = story.map((s) => ({ time: `${s.minute} min`, story: s.person ? `${s.text} (${s.person})` : s.text, text: s.text, sign: s.sign, look: s.sign === "none" ? "" : s.sign }));
    this.story.set(places);
    put(this.why, why.map((w) => h("li", {}, w)));
    this.el.hidden = false;
    this.player.set(places, place ?? places.length - 1);
    if (plays) this.player.toggle();
    this.title.focus();
    this.el.scrollIntoView({ block: "nearest" });
  }

  close() {
    this.player.pause();
    if (this.room) this.move(this.room.room, this.room.points);
    this.el.hidden = true;
  }
}

/** incidents lists what happened to the machines of each room. */
function incidents(rooms) {
  return rooms.map(({ room, story }) => {
    const all = story.filter((s) => s.sign === "machine");
    return all.length > 0 && h("details", { open: rooms.length === 1 }, h("summary", {}, `Nodes in room ${room} (${all.length})`),
      h("ul", {}, all.map((s) => h("li", {}, h("span.sub", {}, `${s.minute} min: `), s.text))));
  });
}

/** people returns the students, their notes and the news. Each list is shut at first, since the
    page is often on the wall. */
function people({ students = [], seatChanges = [], notes = [], news = [], capitals = [] }) {
  const name = (id) => capitals.find((c) => c.id === id)?.name ?? id;
  const list = (title, lines) => lines.length > 0 && h("details", {}, h("summary", {}, `${title} (${lines.length})`), h("ul", {}, lines.map(([about, words]) => h("li", {}, h("span.sub", {}, `${about}: `), words))));
  return [list("Students", students.filter((s) => s.name).map((s) => [s.seat ? `Room ${s.room}, ${name(s.seat)}` : "No seat", s.left ? `${s.name} (left the class)` : s.name])),
    list("Changes of seat", seatChanges.map((s) => [`Room ${s.room}, ${s.minute} min, ${name(s.seat)}${s.person ? ` (${s.person})` : ""}`, s.text])),
    list("Private notes", notes.map((n) => [`Room ${n.room}, ${n.minute} min, ${name(n.from)}${n.person ? ` (${n.person})` : ""} to ${name(n.to)}`, n.text])),
    list("News", news.map((n) => [`${n.minute} min, to ${n.to}`, n.text]))];
}

/** refusals returns a table of the terms that each capital did not accept. */
function refusals(table) {
  return h("section.card.refusals", {}, h("table", {}, h("thead", {}, h("tr", {}, ["Room", "Who", "could not accept"].map((words) => h("th", { scope: "col" }, words)))),
    h("tbody", {}, table.map(({ room, seat, terms }) => h("tr", {}, h("td", {}, String(room)), h("th", { scope: "row" }, seat), h("td", {}, terms))))));
}

async function start() {
  const inside = document.getElementById("data");
  if (inside) new After(JSON.parse(inside.textContent), true);
  else {
    const response = await fetch("after/state", { cache: "no-store" }).catch(() => null);
    if (response?.ok) new After(await response.json(), false);
    else put(document.body, h("p.notice", { role: "alert" }, (await response?.json().catch(() => null))?.error ?? STOPPED_AFTER_END));
  }
  ready();
}

start();
