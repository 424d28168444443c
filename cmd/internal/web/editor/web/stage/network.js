// The network of the machine view, as the stage shows it: larger, with each node's term, role and vote,
// and with the messages that are on their way.

import { count, put, s, setText } from "../../../shared/dom.js";
import { LEAST, boxOf } from "../../../shared/labels.js";
import { termClass } from "../../../shared/logrows.js";
import { Wires } from "../../../shared/machines.js";
import { CANDIDATE, DOWN, FOLLOWER, LEADER } from "../../../shared/model.js";
import { along, arrow } from "../../../shared/network.js";
import { membershipOf } from "./members.js";

/** @typedef {import("./stage.js").Frame} Frame */
/** @typedef {import("./stage.js").Flight} Flight */
/** @typedef {{x: number, y: number}} Point */
/** @typedef {{end: Point, middle: Point}} Spot */

/** @type {Record<string, number>} */
const ROLES = { down: DOWN, follower: FOLLOWER, candidate: CANDIDATE, leader: LEADER };

const FIRST_TIP = 70; // how far from the middle of its sender an arrowhead ends
const LAST_TIP = 40; // how far from the middle of its receiver, when it arrives
const HEAD = 17; // the radius of the circle around an arrowhead
const FULL_RING = 300; // ms: see longestTimeout and travelTime in package stage
const TRAVEL = 10;

/** Three or five nodes leave room for their names beside and below them. Other numbers need a wider view. */
const FIVE = { view: { left: -62, top: -52, width: 544, height: 496 }, offsets: [[0, -90], [28, -90], [20, 58], [-20, 58], [-28, -90]] };
const THREE = { view: { left: -30, top: -64, width: 480, height: 480 }, offsets: [[0, -90], [10, 58], [-10, 58]] };
const WIDE = { left: -85, top: -52, width: 590, height: 524 };

/**
 * layoutOf returns the view, and where each name stands, seen from its node. The role and the vote are below the name.
 * @param {{a: number}[]} places with their angles
 */
function layoutOf(places) {
  if (places.length === FIVE.offsets.length) return FIVE;
  if (places.length === THREE.offsets.length) return THREE;
  const outward = (/** @type {number} */ cos) => (Math.abs(cos) < 0.1 ? 0 : Math.sign(cos) * Math.max(60 * Math.abs(cos), 44));
  return { view: WIDE, offsets: places.map(({ a }) => [outward(Math.cos(a)), Math.sin(a) > 0.1 ? 58 : -90]) };
}

export class StageNetwork extends Wires {
  /**
   * @param {Frame} frame
   * @param {(chosen: number[]) => void} choose
   * @param {(id: number) => void} [open] opens a message; without it, arrows are only drawn
   */
  constructor(frame, choose, open) {
    super(runOf(frame), choose, { radius: 152, node: 27 });
    this.open = open;
    this.frame = frame;
    /** @type {{flight: Flight, head: Element, tip: Point}[]} */
    this.moving = [];
    this.flying = s("g.flying");
    this.held = s("g.flying"); // above the arrows of later steps, which would hide them for good
    this.message.after(this.held);
    this.pointer = s("path.trace");
    this.held.after(this.pointer);
    this.captions = this.places.map((/** @type {{x: number, y: number}} */ { x, y }, /** @type {number} */ c) => {
      const [across, down] = layoutOf(this.places).offsets[c];
      const term = s("text.node-term", { x, y: y + 8 });
      const role = s("text.node-role", { x: x + across, y: y + down + 22 });
      const vote = s("text.node-vote", { x: x + across, y: y + down + 44 });
      const timer = s("circle.timer", { cx: x, cy: y, r: 36, pathLength: FULL_RING, transform: `rotate(-90 ${x} ${y})` });
      const outline = s("rect.node-outline", { x: x - 39, y: y - 39, width: 78, height: 78, rx: 10 });
      this.nodes[c].g.append(outline, timer, term, role, vote);
      this.nodes[c].g.addEventListener("click", () => choose([c]));
      return { term, role, vote, timer };
    });
  }

  /**
   * @param {number} width
   * @param {number} height
   */
  fit(width, height) {
    const { view, offsets } = layoutOf(this.places);
    this.least = LEAST / Math.min(width / view.width, height / view.height);
    this.svg.setAttribute("viewBox", Object.values(view).join(" "));
    this.svg.style.setProperty("--least", `${this.least}px`);
    this.names = offsets.map(([across, down], c) => {
      const label = { text: this.run.name(c), x: this.places[c].x + across, y: this.places[c].y + down, size: 20, anchor: "middle" };
      const el = this.nodes[c].label;
      setText(el, label.text);
      el.setAttribute("x", label.x);
      el.setAttribute("y", label.y);
      return { ...boxOf(label), bottom: label.y + 50 };
    });
  }

  /**
   * @param {Frame} frame
   * @param {Map<number, string>} removed the labels of the nodes that are no longer members
   */
  showFrame(frame, removed) {
    this.frame = frame;
    this.run = runOf(frame);
    this.show({ t: 0 });
    frame.nodes.forEach((node, c) => {
      const { role, term } = node;
      this.nodes[c].g.classList.add(termClass(term)); // show has set the other classes again if a term has changed
      setText(this.captions[c].term, role === "down" ? "" : String(term));
      this.nodes[c].g.classList.toggle("removed", removed.has(c));
      this.nodes[c].g.classList.toggle("named", Boolean(frame.violation?.nodes.includes(c)));
      setText(this.captions[c].role, roleOf(node, removed.get(c)));
      setText(this.captions[c].vote, voteOf(node, membershipOf(frame, c).majority));
    });
    const flying = frame.flying ?? [];
    const spots = flying.map((m, i) => this.spotOf(m, flying.slice(i + 1).filter(isAlong(m)).length));
    const heads = flying.map((m, i) => this.arrowhead(m, spots[i]));
    const standing = spots.filter((_, i) => flying[i].held || !frame.clock);
    this.marks = standing.map(({ middle }) => boxAround(middle));
    this.moving = flying.map((flight, i) => ({ flight, head: heads[i], tip: spots[i].end })).filter((m) => !m.flight.held);
    if (frame.clock) this.message.after(this.flying); // a label cannot avoid what moves
    else this.message.before(this.flying);
    put(this.flying, this.moving.map((m) => m.head));
    put(this.held, heads.filter((_, i) => flying[i].held));
    this.showMessages(frame.clock && !frame.ended ? [] : frame.arrows); // while time runs, a whole arrow means that it has arrived
  }

  /**
   * showTime draws the timers and the messages at a time between this step and the next. All rings have one
   * scale, so that a longer timeout is a longer arc.
   * @param {number} [now]
   */
  showTime(now = 0) {
    const { clock } = this.frame;
    this.svg.classList.toggle("timed", Boolean(clock));
    if (!clock) return;
    clock.ends.forEach((end, c) => {
      this.captions[c].timer.setAttribute("stroke-dasharray", `${Math.max(end - now, 0)} ${FULL_RING}`);
    });
    this.moving.forEach(({ flight: { to, due = now }, head, tip }) => {
      const [across, down] = [this.places[to].x - tip.x, this.places[to].y - tip.y];
      const way = Math.max(1 - LAST_TIP / Math.hypot(across, down), 0);
      const part = way * Math.min(1 - (due - now) / TRAVEL, 1);
      head.setAttribute("transform", `translate(${part * across} ${part * down})`);
    });
  }

  /**
   * spotOf places a message on its way. Later ones on the same link are nearer to their sender.
   * @param {Flight} flight
   * @param {number} later how many there are
   * @returns {Spot}
   */
  spotOf({ from, to }, later) {
    const [a, b] = [this.places[from], this.places[to]];
    const length = Math.hypot(b.x - a.x, b.y - a.y);
    const tip = Math.min(FIRST_TIP + 22 * later, length - 36);
    return { end: along(a, b, tip / length), middle: along(a, b, (tip - 10) / length) };
  }

  /**
   * arrowhead draws a message on its way.
   * @param {Flight} flight
   * @param {Spot} spot
   */
  arrowhead({ id, from, to, label, held, refuses }, { end, middle }) {
    const name = `Message from ${this.run.name(from)} to ${this.run.name(to)}: ${label}${held ? ", held back" : ""}`;
    const onkeydown = (/** @type {KeyboardEvent} */ e) => {
      if (e.key !== "Enter" && e.key !== " ") return;
      e.preventDefault();
      this.open(id);
    };
    const onclick = () => this.open(id);
    const props = this.open && { role: "button", tabindex: 0, "aria-label": name, "data-id": id, onclick, onkeydown };
    return s(`g${held ? ".held" : ""}${refuses ? ".refusal" : ""}`, props,
      s("circle", { cx: middle.x, cy: middle.y, r: HEAD }), s("path", { d: arrow(this.places[from], end, 1, 19) }));
  }

  /**
   * showMessages lets a click on an arrow of the step open its message.
   * @param {import("./stage.js").Arrow[]} arrows
   */
  showMessages(arrows = []) {
    super.showMessages(arrows);
    arrows.forEach((drawn, i) => {
      const flight = this.frame.ended?.find(isAlong(drawn)) ?? this.frame.flying?.findLast((m) => isAlong(drawn)(m) && !m.held);
      if (flight && this.open) this.message.children[i].addEventListener("click", () => this.open(flight.id));
    });
  }

  /**
   * trace draws the whole way of a message, or of none.
   * @param {Flight} [flight]
   */
  trace(flight) {
    this.pointer.removeAttribute("d");
    if (!flight) return;
    const [a, b] = [this.places[flight.from], this.places[flight.to]];
    const gap = 2 * HEAD / Math.hypot(b.x - a.x, b.y - a.y);
    const [from, to] = [along(a, b, gap), along(a, b, 1 - gap)];
    this.pointer.setAttribute("d", `M${from.x} ${from.y}L${to.x} ${to.y}${arrow(a, to, 1, 19)}`);
  }

  /** @param {number} id of the message that is open, or 0 */
  mark(id) {
    const heads = [...this.flying.children, ...this.held.children];
    for (const el of heads) el.setAttribute("aria-pressed", String(el.dataset.id === String(id)));
  }
}

/** @param {Point} middle of an arrowhead */
function boxAround({ x, y }) {
  return { left: x - HEAD, right: x + HEAD, top: y - HEAD, bottom: y + HEAD };
}

/**
 * isAlong returns a test for the messages with the same sender and receiver as one.
 * @param {import("./stage.js").Arrow} one
 */
function isAlong({ from, to }) {
  return (/** @type {Flight} */ m) => m.from === from && m.to === to;
}

/**
 * @param {import("./stage.js").StageNode} node
 * @param {string} [removal] the label of a node that the leader does not count
 */
function roleOf({ role, term }, removal) {
  if (removal) return { leader: `★ ${removal}`, down: `down, ${removal}` }[role] ?? removal;
  return { leader: "★ leader", down: `down, in term ${term}` }[role] ?? role;
}

/**
 * voteOf says for whom a node has voted in its term. A candidate has voted for itself, and shows its count.
 * @param {import("./stage.js").StageNode} node
 * @param {number} majority
 */
function voteOf({ name, votedFor, votes, forgotVote }, majority) {
  if (votes) return `${count(votes, "vote")}, needs ${majority}`;
  if (forgotVote) return "forgot its vote";
  if (!votedFor) return "has not voted";
  return `voted for ${votedFor === name ? "itself" : votedFor}`;
}

/**
 * runOf returns a frame as a run with one moment.
 * @param {Frame} frame
 */
function runOf({ nodes, cut = [] }) {
  const leaders = nodes.filter((n) => n.role === "leader").sort((a, b) => b.term - a.term);
  return {
    capitals: nodes.map(({ name }) => ({ name, votes: true })),
    name: (/** @type {number} */ c) => nodes[c].name,
    votes: () => true,
    reach: { at: /** @returns {null} */ () => null },
    voteless: /** @returns {number[]} */ () => [],
    leader: () => nodes.indexOf(leaders[0]),
    role: nodes.map(({ role, term }) => ({ at: () => [ROLES[role], term] })),
    linesAt: () => cut.flatMap(([a, b]) => [{ from: a, to: b, cut: true }, { from: b, to: a, cut: true }]),
  };
}
