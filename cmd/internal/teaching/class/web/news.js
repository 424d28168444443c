// The part of the desk for news: messages from the lecturer or the scenario to the students.

import { and, h, put, setText } from "../../../web/shared/dom.js";
import { dialog } from "../../../web/shared/dialog.js";
import { Part, sendOnce } from "./shared.js";

const MINUTES_LEFT = [20, 15, 10, 5, 2]; // the times to choose from, in minutes before the end

export class News {
  constructor(desk) {
    this.desk = desk;
    this.text = h("textarea", { "aria-label": "News", maxlength: 500, required: true });
    this.sendText = sendOnce(this.text, (body) => desk.send("news", body));
    this.to = new Part(h("select", { "aria-label": "To" }), (places) => places.map(({ to, name }) => h("option", { value: to }, `To ${name}`)));
    this.when = h("select", { "aria-label": "When" }, h("option", { value: "" }, "Now"), MINUTES_LEFT.map((m) => h("option", { value: m * 60 }, `${m} min left`)));
    this.prepared = new Part(h("p.sub.line"), (prepared) => {
      const next = Math.max(0, ...prepared.map((p) => p.left ?? 0));
      return prepared.length > 0 && [h("button.link", { type: "button", "data-key": "prepared", onclick: () => this.open(prepared) }, `Prepared: ${prepared.length}`),
        next > 0 && `next ${Math.round(next / 60)} min before the end`];
    });
    this.notes = h("input", { type: "checkbox", onchange: () => desk.send("notes", { on: this.notes.checked }) });
    this.el = h("form.card.news", { onsubmit: (e) => this.send(e) }, h("h2", {}, "News"), this.text, this.to.el, h("div.line", {}, this.when, h("button.btn", {}, "Send")), this.prepared.el,
      h("label.row", {}, this.notes, "Students can write notes"));
  }

  show({ rooms, news, notesOn }) {
    const several = rooms.length > 1;
    this.places = [{ to: "all", name: several ? "all rooms" : "all" },
      ...rooms.flatMap((room) => [...(several ? [{ to: String(room.room), name: `room ${room.room}` }] : []),
        ...room.seats.map((seat) => ({ to: `${room.room}/${seat.id}`, name: several ? `room ${room.room}, ${seat.name}` : seat.name }))])];
    this.to.show(this.places);
    this.prepared.show(news.map((one, index) => ({ ...one, index })).filter((one) => !one.sent));
    this.notes.checked = notesOn;
  }

  /** write chooses who gets the news, a room or a seat, and moves the focus to the text. */
  write(to) {
    this.to.el.value = to;
    this.when.value = "";
    this.text.focus();
  }

  /** whom says who gets prepared news: all, a room, a seat, or some capitals in all rooms. */
  whom(to) {
    const place = this.places.find((p) => p.to === to);
    const names = Object.fromEntries(this.desk.state.rooms[0].seats.map((seat) => [seat.id, seat.name]));
    return `to ${place?.name ?? and(to.split(",").map((id) => names[id] ?? id))}`;
  }

  /** open shows the prepared news, each with a button that sends it now. */
  open(prepared) {
    const el = dialog("Prepared news", prepared.map(({ index, text, to, left }) => h("div.prepared", {}, h("span", {}, text, h("span.sub", {}, `${this.whom(to)} · ${left ? `will be sent ${Math.round(left / 60)} min before the end` : "sent only if you click the button"}`)),
      this.desk.button("Send now", () => {
        el.close();
        this.desk.send("news", { index });
      }))));
  }

  send(e) {
    e.preventDefault();
    this.sendText({ to: this.to.el.value, seconds: Number(this.when.value) || undefined });
  }
}
