// The network of the machines at a moment: who leads, which lines have faults, and who can reach a
// majority.

import { and, h, put, s, setText } from "./dom.js";
import { LEAST, crosses, boxOf, keepApart, widthOf } from "./labels.js";
import { ASKS_ONLY, CANDIDATE, DOWN, EXPELLED, LEADER, NOT_ADMITTED, STARTING } from "./model.js";
import { faultSign, kindOf, legendOf } from "./signs.js";

/** @param {number} role */
const isAbsent = (role) => role === DOWN || role === EXPELLED || role === STARTING || role === NOT_ADMITTED;

const SIZE = 420; // the machines are drawn in a square of this size
const CENTRE = SIZE / 2;
const ABOVE = 6; // the largest number of machines whose names stand above and below them
export const FEW = 9; // the largest number of machines for which all lines are drawn

export class Network {
  /** sizes can have the radius of the circle of machines, and that of a node. */
  constructor(run, sizes = {}) {
    this.run = run;
    const n = run.capitals.length;
    this.radius = sizes.radius ?? (n > 12 ? 150 : 138);
    this.node = sizes.node ?? (n > 24 ? 7 : n > 12 ? 11 : 16);
    this.places = run.capitals.map((_, i) => {
      const a = (2 * Math.PI * i) / n - Math.PI / 2;
      return { x: CENTRE + this.radius * Math.cos(a), y: CENTRE + this.radius * Math.sin(a), a };
    });
    this.lines = s("g");
    this.message = s("g");
    this.marks = []; // further boxes that a label must avoid
    this.nodes = run.capitals.map((c, i) => this.makeNode(c, i));
    this.svg = s("svg", { "aria-hidden": "true", focusable: "false" }, this.lines, this.nodes.map((x) => x.g), this.message);
    this.words = h("p");
    this.legend = h("ul.signs");
    this.fit(SIZE, SIZE);
    new ResizeObserver(() => requestAnimationFrame(() => this.resized())).observe(this.svg);
  }

  makeNode(c, i) {
    const { x, y } = this.places[i];
    const r = this.node;
    const label = s("text");
    const ring = s("circle.ring", { cx: x, cy: y, r: r + 5 });
    const disc = s("circle.disc", { cx: x, cy: y, r: c.votes ? r : r * 0.7 });
    const star = s("path.star", { d: starPath(x, y, r * 0.72) });
    const cross = s("path.cross", { d: `M${x - r * 0.5} ${y - r * 0.5}L${x + r * 0.5} ${y + r * 0.5}M${x + r * 0.5} ${y - r * 0.5}L${x - r * 0.5} ${y + r * 0.5}` });
    const bars = s("path.bars", { d: `M${x - r * 0.28} ${y - r * 0.45}v${r * 0.9}m${r * 0.56} 0v${-r * 0.9}` });
    return { g: s("g.node", {}, ring, disc, star, cross, bars, label), label };
  }

  /** @returns {{width: number, height: number}} the room that the page gives the picture now */
  measure() {
    const width = this.svg.clientWidth;
    return { width, height: parseFloat(getComputedStyle(this.svg).maxHeight) || width };
  }

  /** resized fits the picture into its room. */
  resized({ width, height } = this.measure()) {
    const isSame = this.room?.width === width && this.room.height === height;
    if (!width || isSame) return;
    this.room = { width, height };
    this.fit(width, height);
    this.showMessages(this.arrows);
  }

  /** fit writes the names for a picture of at most so many pixels. It sets least, the smallest size of
      letters in the picture's units, and names, the boxes that a message's label must not cross. */
  fit(width, height) {
    const { view, labels } = this.places.length > ABOVE ? this.namesAround(width, height) : this.namesAbove(width, height);
    this.svg.setAttribute("viewBox", `${view.left} ${view.top} ${view.right - view.left} ${view.bottom - view.top}`);
    const written = keepApart(labels, this.least, this.places.length <= FEW);
    written.forEach(({ text, x, y, size, anchor }, i) => {
      const { label } = this.nodes[i];
      setText(label, text);
      for (const [name, value] of Object.entries({ x, y, "text-anchor": anchor })) label.setAttribute(name, value);
      label.style.fontSize = `${size}px`;
    });
    this.names = written.filter((l) => l.text).map(boxOf);
  }

  /** namesAbove is for few machines: large names above or below them, where no message is drawn. */
  namesAbove(width, height) {
    const isAbove = ({ y }) => y < CENTRE - 1;
    const top = Math.min(...this.places.map((p) => p.y - this.node - (isAbove(p) ? 46 : 8)));
    const bottom = Math.max(...this.places.map((p) => p.y + this.node + (isAbove(p) ? 8 : 46)));
    const scale = Math.min(width / SIZE, height / (bottom - top));
    this.least = LEAST / scale;
    const size = Math.max(24, this.least);
    const half = width / scale / 2;
    const view = { left: CENTRE - half, right: CENTRE + half, top, bottom };
    const sideOf = ({ x }) => (x < CENTRE - 1 ? { ...view, right: CENTRE - 3 } : x > CENTRE + 1 ? { ...view, left: CENTRE + 3 } : view);
    return { view, labels: this.places.map((p, i) => ({ text: this.run.capitals[i].name, size, anchor: "middle", room: sideOf(p),
      x: p.x + 20 * Math.cos(p.a), y: isAbove(p) ? p.y - this.node - 12 : p.y + this.node + 8 + 0.9 * size })) };
  }

  /** namesAround is for many machines: each name points away from the centre. */
  namesAround(width, height) {
    const out = this.radius + this.node + 9;
    const longest = this.run.capitals.reduce((most, c) => Math.max(most, widthOf(c.name, LEAST)), 0);
    const scale = Math.min((width - 2 * Math.min(longest + 4, width / 4)) / (2 * out), (height - 4 * LEAST) / (2 * out), 1.2);
    this.least = LEAST / scale;
    const size = Math.max(15, this.least);
    const [half, high] = [width / scale / 2, out + 2 * this.least];
    const view = { left: CENTRE - half, right: CENTRE + half, top: CENTRE - high, bottom: CENTRE + high };
    return { view, labels: this.places.map(({ a }, i) => {
      const [across, down] = [Math.cos(a), Math.sin(a)];
      const anchor = Math.abs(across) < 0.1 ? "middle" : across > 0 ? "start" : "end";
      return { text: this.run.capitals[i].name, size, anchor, room: view, x: CENTRE + out * across, y: CENTRE + out * down + size * (0.35 + 0.5 * down ** 7) };
    }) };
  }

  /** clearState makes the next call of show draw the network again. */
  clearState() {
    this.state = null;
  }

  show({ t }) {
    const { run } = this;
    const reach = run.reach.at(t);
    const leader = run.leader(t);
    const roles = run.role.map((track) => track.at(t));
    const lines = run.linesAt(t);
    const voteless = run.voteless(t);
    const paused = run.pausedAt?.(t) ?? []; // a class and the visualizer have no pauses
    const state = JSON.stringify([reach?.t, leader, roles, lines, voteless, paused]);
    if (state === this.state) return;
    this.state = state;
    run.capitals.forEach((_, c) => {
      const classes = ["node"];
      const [role] = roles[c];
      if (role === DOWN) classes.push("down");
      if (paused.includes(c)) classes.push("paused");
      if (role === EXPELLED) classes.push("expelled");
      if (role === CANDIDATE || role === ASKS_ONLY) classes.push("candidate");
      if (role === LEADER) classes.push(c === leader ? "leader" : "deposed");
      if (voteless.includes(c) || role === STARTING || role === NOT_ADMITTED) classes.push("voteless");
      const follows = !run.votes(c, t) && reach?.record.includes(c); // reach.majority has only voters
      if (reach && !reach.majority.includes(c) && !follows) classes.push(reach.record.includes(c) ? "relayed" : "apart");
      this.nodes[c].g.setAttribute("class", classes.join(" "));
    });
    put(this.lines, this.drawWorkingLines(lines, roles, leader, paused), this.drawFaults(lines));
    put(this.legend, legendOf(lines));
    setText(this.words, this.sentence(leader, roles, reach, lines, voteless, paused));
  }

  /** showMessages draws the messages of a step (see Arrow in package raftsteps). They share one label. */
  showMessages(arrows = []) {
    this.arrows = arrows;
    put(this.message, arrows.map((m, i) => {
      const [a, b] = [this.places[m.from], this.places[m.to]];
      const gap = (this.node + 7) / Math.max(Math.hypot(b.x - a.x, b.y - a.y), 3 * (this.node + 7));
      const [p, q] = [along(a, b, gap), along(a, b, m.lost ? 0.5 : 1 - gap)];
      const end = m.lost ? [s("circle", { cx: q.x, cy: q.y, r: 13 }), s("path.lost", { d: `M${q.x - 5} ${q.y - 5}l10 10m0 -10l-10 10` })] : s("path", { d: arrow(p, q, 1, 18) });
      return s(m.refuses || m.lost ? "g.message.refuses" : "g.message", {}, s("line", { x1: p.x, y1: p.y, x2: along(p, q, 0.93).x, y2: along(p, q, 0.93).y }), end,
        i === arrows.length - 1 && this.messageLabel(arrows));
    }));
  }

  /** messageLabel writes what messages are: near their line, but where it hides no name, machine or loss. */
  messageLabel(arrows) {
    const [{ from, to, label, lost }] = arrows;
    const [a, b] = [this.places[from], this.places[to]];
    const size = Math.max(17, this.least);
    const start = arrows.length > 1 ? a : along(a, b, lost ? 0.7 : 0.5);
    const around = ({ x, y }, r) => ({ left: x - r, right: x + r, top: y - r, bottom: y + r });
    const ends = lost ? arrows.map((m) => along(a, this.places[m.to], 0.5)) : [];
    const taken = [...this.names, ...this.marks, ...this.places.map((p) => around(p, this.node + 4)), ...ends.map((p) => around(p, 10))];
    const isShort = Math.hypot(b.x - a.x, b.y - a.y) < 1.5 * this.radius; // the label would hide the whole arrow
    for (const inwards of [0, 0.2, 0.35, 0.5, 0.65, 0.8, 1].slice(isShort ? 2 : 0)) {
      const { x, y } = along(start, { x: CENTRE, y: CENTRE }, inwards);
      const [wide, high] = [widthOf(label, size) / 2 + 0.6 * size, 0.9 * size];
      if (taken.some((box) => crosses(box, { left: x - wide, right: x + wide, top: y - high, bottom: y + high }))) continue;
      const text = s("text", { x, y: y + 0.35 * size, "text-anchor": "middle" }, label);
      text.style.fontSize = `${size}px`;
      return [s("rect", { x: x - wide, y: y - high, width: 2 * wide, height: 2 * high, rx: high }), text];
    }
    return null; // the step's sentence says it, too
  }

  /** drawWorkingLines draws the lines without faults. In a large conference, it draws only the
      lines of the leader. */
  drawWorkingLines(lines, roles, leader, paused) {
    const n = this.run.capitals.length;
    const bad = new Set(lines.filter((l) => l.cut || l.held || l.drop >= 1).flatMap((l) => [l.from * 1000 + l.to, l.to * 1000 + l.from]));
    const all = [];
    for (let a = 0; a < n; a++) {
      for (let b = a + 1; b < n; b++) {
        if ([a, b].some((c) => isAbsent(roles[c][0]) || paused.includes(c)) || bad.has(a * 1000 + b)) continue;
        const leads = a === leader || b === leader;
        if (n > FEW && !leads) continue;
        const [p, q] = [this.places[a], this.places[b]];
        all.push(s(leads ? "line.wire.leads" : "line.wire", { x1: p.x, y1: p.y, x2: q.x, y2: q.y }));
      }
    }
    return all;
  }

  drawFaults(lines) {
    const by = new Map(lines.map((l) => [l.from * 1000 + l.to, l]));
    const drawn = [];
    const many = lines.length > 40;
    for (const l of lines) {
      const back = by.get(l.to * 1000 + l.from);
      const both = back && same(l, back);
      if (both && l.from > l.to) continue;
      drawn.push(this.drawLine(l, both, many));
    }
    return drawn;
  }

  drawLine(l, both, many) {
    let [p, q] = [this.places[l.from], this.places[l.to]];
    const kind = kindOf(l);
    if (!both) { // leave room for the line of the other direction
      const length = Math.hypot(q.x - p.x, q.y - p.y) || 1;
      const [ox, oy] = [(-(q.y - p.y) / length) * 6, ((q.x - p.x) / length) * 6];
      [p, q] = [{ x: p.x + ox, y: p.y + oy }, { x: q.x + ox, y: q.y + oy }];
    }
    const parts = [s(`line.bad.${kind}`, { x1: p.x, y1: p.y, x2: q.x, y2: q.y })];
    if (!both) parts.push(s(`path.arrow.${kind}`, { d: arrow(p, q, l.cut ? 0.48 : 0.8, 14) }));
    if (!many) parts.push(faultSign(kind, along(p, q, both ? this.freeSpot(p, q) : 0.6)));
    return s("g", {}, parts);
  }

  /**
   * freeSpot returns how far along a link its sign lies clearest of the others, which can cross it in the middle.
   * @param {{x: number, y: number}} p
   * @param {{x: number, y: number}} q
   */
  freeSpot(p, q) {
    const ENOUGH = 20;
    if (this.places.length > FEW) return 0.5;
    const others = this.places.filter((place) => place !== p && place !== q);
    const links = others.flatMap((a, i) => others.slice(0, i).map((b) => [a, b]));
    const room = (share) => Math.min(ENOUGH, ...links.map(([a, b]) => distanceToLine(along(p, q, share), a, b)));
    return [0.5, 0.42, 0.38, 0.33, 0.28].reduce((best, share) => (room(share) > room(best) ? share : best));
  }

  sentence(leader, roles, reach, lines, voteless, paused) {
    const { run } = this;
    const parts = [];
    if (leader >= 0) {
      const cut = reach && !reach.majority.includes(leader) && !paused.includes(leader) ? ", but cannot reach a quorum" : "";
      parts.push(`${run.name(leader)}'s node is the Raft leader (Raft term ${roles[leader][1]})${cut}.`);
    } else parts.push("There is no Raft leader.");
    const down = roles.flatMap(([role], c) => (role === DOWN ? [run.name(c)] : []));
    if (down.length) parts.push(`${and(down)} ${down.length === 1 ? "is" : "are"} ${run.live ? "not responding" : "down"}.`);
    for (const c of paused) {
      const keeps = roles[c][0] === LEADER && c !== leader ? `, and still has the role of leader in Raft term ${roles[c][1]}` : "";
      parts.push(`${run.name(c)}'s node is paused${keeps}.`);
    }
    const expelled = roles.flatMap(([role], c) => (role === EXPELLED ? [run.name(c)] : []));
    if (expelled.length) parts.push(`${and(expelled)} ${expelled.length === 1 ? "is" : "are"} expelled.`);
    const waiting = roles.flatMap(([role], c) => (role === NOT_ADMITTED ? [run.name(c)] : []));
    if (waiting.length) parts.push(`${and(waiting)} ${waiting.length === 1 ? "is" : "are"} not admitted.`);
    const starting = roles.flatMap(([role], c) => (role === STARTING ? [run.name(c)] : []));
    if (starting.length) parts.push(`${and(starting)} ${starting.length === 1 ? "is" : "are"} starting.`);
    if (voteless.length) {
      parts.push(`${and(voteless.map((c) => run.name(c)))} cannot vote in Raft yet: ` +
        `on startup, a node must first verify that its record is complete.`);
    }
    if (reach) {
      const voters = run.capitals.filter((_, c) => run.votes(c, reach.t)).length;
      const apart = run.capitals.flatMap((c, i) => (!reach.record.includes(i) && !isAbsent(roles[i][0]) && !paused.includes(i) ? [c.name] : []));
      const relayed = run.capitals.flatMap((c, i) => (run.votes(i, reach.t) && reach.record.includes(i) && !reach.majority.includes(i) ? [c.name] : []));
      if (reach.blocked) parts.push(reach.blocked);
      else if (reach.near_limit) parts.push("The quorum depends on links that are near Raft's time limit.");
      else if (!reach.majority.length) parts.push(`No quorum: too few of the ${voters} voting nodes are connected. ` +
        `Moves cannot be committed.`);
      else if (!apart.length && !relayed.length && !voteless.length) parts.push("All running nodes can reach a quorum.");
      if (reach.majority.length && apart.length) parts.push(`${and(apart)} cannot reach a quorum.`);
      if (relayed.length) parts.push(`${and(relayed)} ${relayed.length === 1 ? "reaches" : "reach"} a quorum only through ` +
        `another node.`);
    }
    const cut = new Set(lines.filter((l) => l.cut).map((l) => l.from * 1000 + l.to));
    const pairs = lines.filter((l) => l.cut && (l.from < l.to || !cut.has(l.to * 1000 + l.from)));
    if (pairs.length > 4) parts.push(`${pairs.length} links are cut.`);
    else for (const l of pairs) {
      const both = cut.has(l.to * 1000 + l.from);
      parts.push(both ? `The link between ${run.name(l.from)} and ${run.name(l.to)} is cut.` : `Messages from ${run.name(l.from)} to ${run.name(l.to)} are lost.`);
    }
    run.capitals.forEach(({ name }, c) => {
      const without = lines.filter((l) => l.from === c && l.entries && !l.cut).map((l) => run.name(l.to));
      if (without.length && roles[c][0] === LEADER) parts.push(`${name}'s entries do not reach ${and(without)}.`);
    });
    return parts.join(" ");
  }
}

function same(a, b) {
  return !!a.cut === !!b.cut && !!a.held === !!b.held && (a.drop ?? 0) === (b.drop ?? 0) && (a.slow ?? 0) === (b.slow ?? 0) &&
    a.jitter === b.jitter && !!a.entries === !!b.entries;
}

/** along returns the point at a share of the way from a to b. */
export function along(a, b, share) {
  return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share };
}

export function arrow(p, q, at, size = 9) {
  const [x, y] = [p.x + (q.x - p.x) * at, p.y + (q.y - p.y) * at];
  const a = Math.atan2(q.y - p.y, q.x - p.x);
  const wing = (d) => `${x - size * Math.cos(a + d)} ${y - size * Math.sin(a + d)}`;
  return `M${x} ${y}L${wing(0.45)}L${wing(-0.45)}Z`;
}

function starPath(x, y, r) {
  let d = "";
  for (let i = 0; i < 10; i++) {
    const a = (Math.PI * i) / 5 - Math.PI / 2;
    const k = i % 2 ? r * 0.45 : r;
    d += `${i ? "L" : "M"}${(x + k * Math.cos(a)).toFixed(2)} ${(y + k * Math.sin(a)).toFixed(2)}`;
  }
  return `${d}Z`;
}

/** @type {(...points: {x: number, y: number}[]) => number} */
const distanceToLine = (point, a, b) =>
  Math.abs((b.x - a.x) * (a.y - point.y) - (b.y - a.y) * (a.x - point.x)) / Math.hypot(b.x - a.x, b.y - a.y);
