// The map of possible texts, and the last text of each room. Texts further to the right are
// worth more to one capital, and texts further up are worth more to another one.

import { h, put, s } from "../../../web/shared/dom.js";

const EDGE = { left: 14, right: 18, top: 16, bottom: 14 }; // pixels around the texts
const PAPER = [660, 400]; // the width and the height of the map on a printed page, in pixels

export class Chart {
  /** this.walk has the points below which each capital walks away, by its id. */
  constructor({ texts, rooms, sheets, axis }) {
    Object.assign(this, { texts, rooms, sheets, walk: Object.fromEntries(sheets.filter((sheet) => sheet.walkAway !== undefined).map((sheet) => [sheet.id, sheet.walkAway])) });
    this.points = new Map(rooms.map((room) => [room.room, room.points]));
    const choose = (chosen, label) => h("select", { "aria-label": label, onchange: () => this.draw() }, sheets.map((a) => h("option", { value: a.id, selected: a.id === chosen }, a.name)));
    this.x = choose(sheets[0].id, "Capital on the horizontal axis");
    this.y = choose((sheets.slice(1).find((sheet) => sheet.id === axis) ?? sheets[1] ?? sheets[0]).id, "Capital on the vertical axis");
    this.svg = s("svg", { role: "img" });
    this.plot = h("div.plot", {}, this.svg);
    this.el = h("figure.card.map", {}, h("figcaption", {}, h("label", {}, "↑ worth more to ", this.y), h("span.gap"), h("span.ok", {}, "all would accept"), h("span.refused", {}, "somebody would refuse")), this.plot,
      h("label.right", {}, "worth more to ", this.x, " →"));
    addEventListener("resize", () => this.draw());
    addEventListener("beforeprint", () => this.draw(...PAPER));
    addEventListener("afterprint", () => this.draw());
  }

  /** move draws a room at another place of the map: at a text with these points. */
  move(room, points) {
    if (JSON.stringify(this.points.get(room)) === JSON.stringify(points)) return;
    this.points.set(room, points);
    this.draw();
  }

  draw(width = this.plot.clientWidth, height = this.plot.clientHeight) {
    const [x, y] = [this.x.value, this.y.value];
    const scale = (id, from, to) => {
      const all = [...this.texts.map((t) => t.points[id]), ...this.rooms.flatMap((r) => r.points?.[id] ?? []), this.walk[id]].filter(Number.isFinite);
      const [min, max] = [Math.min(...all), Math.max(...all)];
      return (n) => from + ((n - min) / (max - min || 1)) * (to - from);
    };
    const across = scale(x, EDGE.left, width - EDGE.right);
    const up = scale(y, height - EDGE.bottom, EDGE.top);
    const dots = (list) => [...new Set(list.map((t) => `M${across(t.points[x]).toFixed(1)} ${up(t.points[y]).toFixed(1)}h0`))].join("");
    const accepted = this.texts.filter((t) => !t.refused?.length);
    const [limitX, limitY] = [x in this.walk ? across(this.walk[x]) : 0, y in this.walk ? up(this.walk[y]) : height];
    const name = (id) => this.sheets.find((a) => a.id === id).name;
    const leftward = limitX > width - 220; // “walks away below” stands to the left of limitX
    this.svg.setAttribute("viewBox", `0 0 ${width} ${height}`);
    this.svg.setAttribute("aria-label", `${this.texts.length} possible deals, plotted by their value to ${name(x)} and to ${name(y)}. All capitals would accept ${accepted.length} of them. The table shows the points for each room's last version.`);
    const seen = new Map();
    put(this.svg,
      s("rect.zone", { x: limitX, y: 0, width: Math.max(0, width - limitX), height: Math.max(0, limitY) }),
      s("path.limit", { d: `${x in this.walk ? `M${limitX} 0V${height}` : ""}${y in this.walk ? `M0 ${limitY}H${width}` : ""}` }),
      s("path.dots", { d: dots(this.texts.filter((t) => t.refused?.length)) }), s("path.dots.ok", { d: dots(accepted) }),
      x in this.walk && s("text", { x: limitX + (leftward ? -8 : 8), y: height - 8, "text-anchor": leftward ? "end" : "start" }, `${name(x)} walks away below ${this.walk[x]}`),
      y in this.walk && s("text", { x: 4, y: limitY > height - 30 ? limitY - 8 : limitY + 18 }, `${name(y)} walks away below ${this.walk[y]}`),
      this.rooms.map(({ room, sign }) => {
        const points = this.points.get(room);
        if (!points) return null;
        const at = `${points[x]} ${points[y]}`;
        const beside = seen.get(at) ?? 0; // rooms with the same points for x and y stand side by side
        seen.set(at, beside + 1);
        return s(sign === "no" ? "g.room.no" : "g.room", { transform: `translate(${across(points[x]) + 30 * beside} ${up(points[y])})` }, s("circle", { r: 16 }), s("text", { y: 6 }, String(room)));
      }));
  }
}
