// The picture of the timeline: it places the spans and marks of a run in a frame.

import { s } from "../dom.js";
import { boxOf, crosses, widthOf } from "../labels.js";
import { kindOf } from "../marks.js";
import { when } from "../time.js";
import { BAR, LINE, PLAIN } from "./blocks.js";
import { FEW_ROWS } from "./folding.js";
import { NAME_ABOVE, SIZE, UNOBSERVED } from "./frame.js";
import {
  GRIP, MARK, TRACK, TROUBLES, areSame, bandsOf, deadlinesOf, endsOf, extentOf, faultsOf,
  placesIn, rectOf, tracksOf,
} from "./layout.js";
import { Placement, inOrder } from "./placement.js";
import { reactionsOf } from "./reactions.js";
import { rulerOf } from "./ruler.js";
import { Stakes } from "./stakes.js";

/** @typedef {import("./types.js").Span} Span */
/** @typedef {import("./types.js").Mark} Mark */
/** @typedef {import("./frame.js").Lane} Lane */
/** @typedef {import("../labels.js").Box} Box */
/** @typedef {import("../labels.js").Words & {isInside?: boolean}} Words */
/** @typedef {{mark: Mark, lane?: Lane, x: number, y: number, box: Box, rank: number, others: Mark[], el: Element}} PlacedMark */
/**
 * @typedef {object} Geometry says where everything is, in px of the picture. What has no lane is on the bar of the plan.
 * @property {number} width
 * @property {number} height
 * @property {number} left
 * @property {number} right
 * @property {string | undefined} plan
 * @property {(at: number) => number} xOf
 * @property {(x: number) => number} timeAt
 * @property {number} barTop
 * @property {Stakes["values"]} values
 * @property {Lane[]} lanes
 * @property {{span: Span, lane?: Lane, box: Box}[]} spans the box of a fault ends with its track
 * @property {{span: Span, lane: Lane, box: Box}[]} bands
 * @property {{lane: Lane, box: Box}[]} names
 * @property {PlacedMark[]} marks
 * @property {(import("./types.js").Deadline & {x: number, isUnused: boolean})[]} deadlines
 */

// Of two labels or marks that would touch, that of the lower rank gives way.
const RANK = { usual: 1, leader: 2, text: 3, no: 4, fault: 5, deciding: 6 };

/** @type {Record<string, string>} */
const GLYPHS = { consent: "M-4 0l3 3l5 -6", object: "M-3 -3l6 6m0 -6l-6 6", text: "M-4 -3h8M-4 0h8M-4 3h8", pledge: "M0 -4v8M-4 0h8", abstain: "M-4 0h8",
  condition: "M-4.5 0h2m1.5 0h2m1.5 0h2" };

const STRIKE = { x1: -11, y1: 7, x2: 11, y2: -7 };

const MOST_DIRECTIONS = 6;
const MOST_TOLD = 30; // moves in the tooltip of one mark
const NEARER = 1.5; // px by which a label is nearer to its own mark than to any other

export class Drawing {
  /**
   * @param {import("./types.js").Run} run
   * @param {import("./frame.js").Frame} frame
   */
  constructor(run, frame) {
    this.run = run;
    this.frame = frame;
    /** @type {import("./types.js").Plan | undefined} */
    this.plan = run.plans.get(frame.plan)?.at(Infinity);
    /** @type {Element[]} */
    this.shapes = [];
    /** @type {Geometry["spans"]} */
    this.spans = [];
    /** @type {Geometry["bands"]} */
    this.bands = [];
    /** @type {PlacedMark[]} */
    this.marks = [];
    /** @type {{rank: number, look: string, forms: Words[], once?: string, owners?: PlacedMark[]}[]} */
    this.labels = [];
    /** @type {Box[]} names, and where another page puts a grip: no label may stand there */
    this.grips = [];
    /** @type {Box[]} faults and bands, which carry only their own words */
    this.solids = [];
    this.placement = new Placement(run, frame, (mark) => this.rankOf(mark));

    const phases = run.course.spans.filter((span) => span.plan && span.plan === frame.plan && frame.reaches(span.from));
    const decisions = phases.filter((span, i) => span.kind !== "open" && phases[i - 1]?.kind === "open");
    if (frame.hasUnobserved) this.drawUnobserved();
    for (const lane of frame.lanes) this.drawLane(lane);
    for (const span of run.course.spans) this.drawDirections(span);
    const isOpenAt = (/** @type {number} */ at) => phases.some((span) => span.kind === "open" && (span.open || span.to === at));
    const deadlines = deadlinesOf(run, frame.plan).filter(({ at }) => frame.reaches(at))
      .map((one) => ({ ...one, x: frame.xOf(one.at), isUnused: !isOpenAt(one.at) }));
    for (const { at, x, isUnused } of deadlines) {
      if (!isUnused) this.drawDeadline(x, phases.some((span) => !span.open && span.to === at));
    }
    for (const block of frame.blocks) this.placeMarks(undefined, block.bar.top + BAR / 2, block);
    for (const lane of frame.lanes) this.placeMarks(lane, lane.y, lane);
    const stakes = new Stakes(this);
    this.drawTies();
    this.shapes.push(...reactionsOf(this.marks, this.spans));
    const ruler = rulerOf(frame, run, [...decisions.map((span) => span.from), ...deadlines.filter((one) => !one.isUnused).map(({ at }) => at)]);
    const groups = frame.isNarrow ? frame.lanes.map((lane) => groupOf(lane, frame.width)) : [];
    this.elements = [groups, ruler, stakes.poles, this.shapes, stakes.shapes, this.marks.map(({ el }) => el), this.writeLabels(this.marks)];

    const { width, height, left, right, plan, lanes } = frame;
    /** @type {Geometry} */
    this.geometry = { width, height, left, right, plan, lanes, deadlines, spans: this.spans, bands: this.bands, marks: this.marks,
      barTop: frame.barTop, values: stakes.values,
      names: lanes.map((lane) => ({ lane, box: frame.boxOfName(lane) })), xOf: (at) => frame.xOf(at), timeAt: (x) => frame.timeAt(x) };
  }

  /**
   * label asks for a label. The first of its forms that finds room is written.
   * @param {number} rank
   * @param {string} look
   * @param {{text: string, x: number, y: number, anchor?: string}[]} forms
   * @param {string} [once] of the labels with this key, only one is written
   * @param {PlacedMark[]} [owners] the marks that it names
   */
  label(rank, look, forms, once, owners) {
    const size = look === "plain" || look === "of-phase" ? PLAIN : SIZE;
    this.labels.push({ rank, look, once, owners, forms: forms.map((form) => ({ size, anchor: "start", ...form })) });
  }

  /** @param {PlacedMark[]} marks */
  writeLabels(marks) {
    const { frame } = this;
    const taken = marks.map(({ x, y }) => ({ left: x - MARK + 2, right: x + MARK - 2, top: y - MARK, bottom: y + MARK }));
    taken.push(...this.grips);
    const told = new Set();
    return this.labels.sort((a, b) => b.rank - a.rank).flatMap(({ look, forms, once, owners }) => {
      if (once && told.has(once)) return [];
      const form = forms.find((words) => {
        const box = boxOf(words);
        const isInPicture = box.left >= frame.left - 2 * MARK - 4 && box.right <= frame.right + MARK && box.bottom <= frame.height;
        const isOnOther = !words.isInside && this.solids.some((other) => crosses(box, other));
        const isFree = isInPicture && !isOnOther && !taken.some((other) => crosses(box, other));
        return isFree && (!owners || isNearestTo(owners, box, marks));
      });
      if (!form) return [];
      taken.push(boxOf(form));
      told.add(once);
      return [s(`text.${look}`, { x: form.x, y: form.y, "text-anchor": form.anchor }, form.text)];
    });
  }

  /**
   * place gives a span its box.
   * @param {Span} span
   * @param {Lane | undefined} lane
   * @param {number} top
   * @param {number} bottom
   */
  place(span, lane, top, bottom) {
    const box = { ...extentOf(span, this.placement), top, bottom };
    this.spans.push({ span, lane, box });
    return box;
  }

  /**
   * @param {Span} span
   * @param {string} words
   */
  titleOf({ from, to, open }, words) {
    return s("title", {}, `${when(from, this.run)}${open || to === from ? "" : ` to ${when(to, this.run)}`} · ${words}`);
  }

  /**
   * @param {number} x
   * @param {boolean} hasClosed whether a vote lasted until then
   */
  drawDeadline(x, hasClosed) {
    const { frame } = this;
    const text = hasClosed ? "the vote closes" : "deadline";
    this.shapes.push(s(hasClosed ? "path.decision" : "path.decision.unused", { d: `M${x} ${frame.barTop + BAR}V${frame.height}` }));
    this.grips.push({ left: x - 2, right: x + 2, top: frame.barTop, bottom: frame.barTop + BAR });
    const beside = frame.lanes.flatMap(({ y }) => [{ text, x: x - 5, y: y - 6, anchor: "end" }, { text, x: x + 5, y: y - 6 }]);
    this.label(RANK.text, "faint", beside);
  }

  /** drawUnobserved marks the time before a live page began, which would otherwise seem to have had no leader. */
  drawUnobserved() {
    const { frame, run } = this;
    const right = frame.xOf(run.start + Math.floor(run.observedFrom / 1000));
    const box = { left: frame.left, right, top: frame.lanesTop, bottom: frame.lanesTop + 3 };
    this.shapes.push(s("rect.unobserved", rectOf(box)));
    const texts = ["Raft leader not observed", "not observed"];
    const y = frame.lanesTop + UNOBSERVED - 1; // above the rows, because the label is about all nodes
    const beside = { text: "← not observed", x: right + MARK, y }; // if the line is too short
    this.label(RANK.usual - 1, "faint", [...within(box, y, texts, false), beside]);
  }

  /** @param {Lane} lane */
  drawLane(lane) {
    const { frame, run } = this;
    const { lines, capital, y } = lane;
    const first = frame.namesAbove ? y - NAME_ABOVE + 4 - (lines.length - 1) * LINE : y + 4 - ((lines.length - 1) * LINE) / 2;
    if (frame.namesAbove) {
      const right = frame.namesAt + Math.max(...lines.map((text) => widthOf(text, SIZE)));
      this.grips.push({ left: 0, right, top: lane.box.top, bottom: y - MARK });
    }
    this.shapes.push(...lines.map((text, i) => s("text.name", { x: frame.namesAt, y: first + i * LINE }, text)));
    this.shapes.push(s("path.lane", { d: `M${frame.left} ${y}H${frame.right}` }));
    for (const span of run.course.spans) {
      if (span.lanes?.[0] !== capital) continue;
      if (span.kind === "leader") this.drawLeader(span, lane);
      if (span.kind === "stalled") this.drawStall(span, lane);
      if (span.kind === "expelled") this.drawExpulsion(span, lane);
    }
    const bands = bandsOf(run, frame.plan, capital);
    const beneath = bands.map((band) => rectOf({ ...extentOf(band, this.placement), top: y - MARK, bottom: y + MARK }));
    this.shapes.push(...beneath.map((rect) => s("rect.beneath", rect))); // a band hides the line, but not a fault
    const faults = faultsOf(run, capital);
    const lowest = Math.floor((lane.box.bottom - y - MARK) / TRACK); // a drag can bring more faults together than the row has tracks
    tracksOf(faults, frame).forEach((track, i) => this.drawFault(faults[i], lane, Math.min(track, lowest)));
    for (const band of bands) this.drawBand(band, lane);
  }

  /**
   * @param {Span} span
   * @param {Lane} lane
   */
  drawLeader(span, lane) {
    const box = this.place(span, lane, lane.y - 3, lane.y + 3);
    const d = `M${box.left} ${lane.y}H${Math.max(box.right, box.left + 2)}`;
    this.shapes.push(s("path.leads", { d }, this.titleOf(span, `${lane.name}: ${span.words[0]}`)));
    const texts = span.words.map((text) => `★ ${text}`);
    const heights = [lane.y - 6, lane.y + 16].filter((y) => y <= lane.box.bottom);
    const between = heights.flatMap((y) => placesIn(box, y, texts.slice(-1), SIZE)).map((form) => ({ ...form, isInside: false }));
    this.label(RANK.leader, "raft", [...within(box, lane.y - 6, texts, true), ...between]);
  }

  /**
   * @param {Span} span
   * @param {Lane} lane
   */
  drawStall(span, lane) {
    const box = this.place(span, lane, lane.y - 4, lane.y + 4);
    this.shapes.push(s("rect.trouble.stalled", rectOf(box), this.titleOf(span, span.words[0])));
    this.label(RANK.text, "raft.fault", within(box, lane.y - 12, span.words, false));
  }

  /**
   * @param {Span} span
   * @param {Lane} lane
   */
  drawExpulsion(span, lane) {
    const box = this.place(span, lane, lane.y - 4, lane.y + 4);
    this.shapes.push(s("rect.expelled", rectOf(box), this.titleOf(span, `${lane.name} is ${span.words[0]}`)));
    this.label(RANK.text, "expelled", within(box, lane.y - 12, span.words, false));
  }

  /**
   * drawBand says what a node holds, on its line.
   * @param {Span} span
   * @param {Lane} lane
   */
  drawBand(span, lane) {
    const box = { ...extentOf(span, this.placement), top: lane.y - MARK, bottom: lane.y + MARK };
    this.solids.push(box);
    this.bands.push({ span, lane, box });
    this.shapes.push(s("rect.copy", { ...rectOf(box), rx: 4 }));
    const above = { x: box.left + GRIP, y: lane.y - 12 }; // clear of the line that marks the moment at which the band begins
    const placesOf = (/** @type {string[]} */ texts) =>
      [...placesIn(box, lane.y + 5, texts, PLAIN), ...texts.map((text) => ({ text, ...above }))];
    this.label(RANK.no, "of-phase", [...placesOf(span.words.slice(0, -1)), ...placesOf(span.words.slice(-1))]); // the last says least
  }

  /**
   * drawFault draws a fault in its track.
   * @param {Span} span
   * @param {Lane} lane
   * @param {number} track
   */
  drawFault(span, lane, track) {
    const top = lane.y + (track - 0.5) * TRACK;
    const box = this.place(span, lane, top, top + TRACK);
    this.solids.push({ ...box, top: top + 1 });
    const look = TROUBLES[span.kind] ?? `link.of-${span.kind}`;
    this.shapes.push(s(`rect.trouble.${look}`, rectOf(box), this.titleOf(span, span.words[0])));
    const [start, end] = endsOf(box);
    this.grips.push(...[start, end].map((x) => ({ left: x - 4, right: x + 4, top: top + 1, bottom: box.bottom })));
    const y = box.bottom - 4;
    const text = span.words[span.words.length - 1];
    const beside = [{ text: `← ${text}`, x: end + GRIP + 2, y }, { text: `${text} →`, x: start - GRIP - 2, y, anchor: "end" }];
    const bands = track ? [] : bandsOf(this.run, this.frame.plan, lane.capital).map((band) => extentOf(band, this.placement));
    const right = Math.min(box.right, ...bands.filter((band) => band.right > box.left).map((band) => band.left));
    const above = [{ text, x: box.left, y: lane.y - 12 }, { text, x: box.right, y: lane.y - 12, anchor: "end" }];
    if (this.frame.isNarrow) above.push(...above.map((form) => ({ ...form, y: lane.y + 23 })));
    const hasSecondLine = this.frame.isNarrow && lane.y + 44 <= lane.box.bottom;
    if (hasSecondLine) above.push(...above.slice(0, 2).map((form) => ({ ...form, y: lane.y + 40 })));
    const inside = placesIn({ ...box, right }, y, span.words, SIZE);
    this.label(RANK.fault, "raft.fault", [...inside, ...(track ? [...beside, ...above] : [...above, ...beside])]);
  }

  /**
   * drawDirections draws each link that has a fault in one direction only: a dotted line that stops before its receiver.
   * @param {Span} span
   */
  drawDirections(span) {
    const { left, right } = extentOf(span, this.placement);
    span.arrows?.slice(0, MOST_DIRECTIONS).forEach((link, i) => {
      const [sender, receiver] = link.map((c) => this.frame.laneOf(c));
      if (!sender || !receiver) return;
      const x = Math.min(left + 12 * (i + 1), (left + right) / 2);
      const end = receiver.y + 10 * Math.sign(sender.y - receiver.y);
      this.shapes.push(s("path.direction", { d: `M${x} ${sender.y}V${end}` }), s("path.stop", { d: `M${x - 3} ${end - 3}l6 6m0 -6l-6 6` }));
    });
  }

  /**
   * @param {Lane | undefined} lane without one, the marks are on the bar
   * @param {number} y
   * @param {import("./placement.js").Row} row
   */
  placeMarks(lane, y, row) {
    /** @type {PlacedMark[][]} */
    const groups = [];
    for (const { mark, rank, x, others } of this.placement.spotsOf(row)) {
      const box = { left: x - MARK, right: x + MARK, top: y - MARK, bottom: y + MARK };
      const placed = { mark, lane, x, y, box, rank, others, el: this.drawMark(mark, x, y, others) };
      if (!groups.length || !areAlike(this.marks[this.marks.length - 1], placed)) groups.push([]);
      groups[groups.length - 1].push(placed);
      this.marks.push(placed);
      const waiting = [mark, ...others].filter(({ kind, givenUp }) => kind === "waiting" && !givenUp);
      for (const one of waiting) this.drawWait(one, x, y);
    }
    for (const group of groups) this.nameMark(group);
  }

  /**
   * @param {Mark} mark
   * @param {number} x
   * @param {number} y
   */
  drawWait(mark, x, y) {
    const end = mark.open ? this.frame.right : this.frame.xOf(mark.to ?? mark.at);
    this.shapes.push(s(`path.waits.${lookOf(mark)}`, { d: `M${x} ${y + MARK + 1}H${end}` }));
  }

  /**
   * nameMark writes what a mark is, and what it is about if there is room: beside it or, in a high row, below or above it.
   * @param {PlacedMark[]} group marks of one kind, side by side
   */
  nameMark(group) {
    const [{ mark, lane, x, y, rank, others }] = group;
    const isMixed = others.some((other) => !areSame(mark, other));
    const own = isMixed ? [`${mark.words.at(-1)}, and ${others.length} more`, `${others.length + 1} moves`] : mark.words;
    if (!lane) {
      const beside = own.map((text) => ({ text, x: x + MARK + 3, y: y + 5 }));
      return this.label(RANK.usual, "of-phase", beside, undefined, group);
    }
    const plain = group.length > 1 && lane.capitals.length === 1 ? [`${own.at(-1)} (${group.length})`] : own;
    const title = this.run.plans.get(mark.plan)?.at(Infinity).title ?? mark.plan;
    const isAside = this.isAside(mark);
    const named = plain.map((text) => `${text} · ${title}`);
    const texts = isAside ? [...named, `${plain.at(-1)} (other plan)`] : plain;
    if (isAside && lookOf(mark) === "text") texts.push(...plain.slice(-1)); // unlike a vote, it cannot be misread without its plan
    const hasRoomBelow = lane.box.bottom - y >= 17 && (this.frame.namesAbove || rank >= RANK.text);
    const hasRoomAbove = y - lane.box.top >= 20;
    const forms = texts.flatMap((text) => [
      { text, x: group[group.length - 1].x + MARK + 3, y: y - 6 },
      ...(hasRoomAbove ? [{ text, x: x - MARK, y: y - 12 }, { text, x: x + MARK, y: y - 12, anchor: "end" }] : []),
      ...(hasRoomBelow ? [{ text, x: x - MARK, y: y + 23 }, { text, x: x + MARK, y: y + 23, anchor: "end" }] : []),
    ]);
    const before = texts.map((text) => ({ text, x: x - MARK - 3, y: y - 6, anchor: "end" }));
    if (mark.setsOff?.length) forms.unshift(before[0]); // the arrow to a reaction leaves to the right, and would cross the label
    const isPlain = rank === RANK.usual && this.frame.lanes.length > FEW_ROWS;
    const isOnce = isPlain || lane.capitals.length > 1;
    const once = lane.capitals.length > 1 ? `${y} ${own[0]}` : own[0];
    this.label(isAside ? rank - 0.5 : rank, "plain", [...forms, ...before], isOnce ? once : undefined, group);
  }

  /**
   * isAside says whether a move is on another plan than the chosen one.
   * @param {Mark} mark
   */
  isAside({ plan, lane }) {
    return Boolean(plan) && plan !== this.frame.plan && lane >= 0;
  }

  /** drawTies joins the marks of one step, since they move together. */
  drawTies() {
    /** @type {Map<number, PlacedMark>} */
    const above = new Map();
    for (const placed of this.marks) {
      const { step, kind, at } = placed.mark;
      if (!step || kind === "arrival") continue;
      const other = above.get(step.index);
      if (other?.mark.at === at) this.shapes.push(s("path.tie", { d: `M${other.x} ${other.y}L${placed.x} ${placed.y}` }));
      above.set(step.index, placed);
    }
  }

  /** @param {Mark} mark */
  rankOf(mark) {
    const { plan } = this;
    const isHindered = mark.kind === "waiting" || mark.kind === "arrival";
    const id = this.run.capitals[mark.lane]?.id;
    const isKeptOut = isHindered && plan?.parties.some((party) => party.id === id && party.sign === "fault");
    if (isKeptOut || mark.decides) return RANK.deciding;
    const look = lookOf(mark);
    if (isHindered || look === "object" || look === "condition") return RANK.no;
    return look === "text" || mark.refused ? RANK.text : RANK.usual;
  }

  /**
   * drawMark draws a mark. As in the answers, a no is square.
   * @param {Mark} mark
   * @param {number} x
   * @param {number} y
   * @param {Mark[]} others for which it also stands
   */
  drawMark(mark, x, y, others) {
    const all = [mark, ...others].sort(inOrder);
    const kind = others.every((other) => lookOf(other) === lookOf(mark)) ? lookOf(mark) : "mixed";
    const follows = all.every((one) => one.policy || ["arrival", "violation", "extension"].includes(one.kind));
    const isStruck = all.every((one) => one.refused || one.givenUp || one.kind === "dropped");
    const isAside = all.every((one) => this.isAside(one));
    const rows = all.slice(0, MOST_TOLD).map((one) => `${when(one.at, this.run)} · ${one.text ?? one.told?.text}`);
    if (all.length > MOST_TOLD) rows.push(`and ${all.length - MOST_TOLD} more`);
    if (!others.length) rows.push(...(mark.told?.lines ?? []).map((line) => line.text));
    const look = `g.move.${kind}${follows ? ".hollow" : ""}${isAside ? ".aside" : ""}`;
    const shape = shapeOf(kind, isStruck, all.length);
    return s(look, { transform: `translate(${x} ${y})` }, s("title", {}, rows.join("\n")), shape);
  }
}

/**
 * groupOf returns the ground on which a phone shows a capital's name together with its moves.
 * @param {Lane} lane
 * @param {number} width
 */
function groupOf({ box }, width) {
  return s("rect.group", { ...rectOf({ left: 0, right: width, top: box.top + 1, bottom: box.bottom - 2 }), rx: 6 });
}

/**
 * isNearestTo says whether a label would be read as that of its owners, and of no other mark.
 * @param {PlacedMark[]} owners
 * @param {Box} box of the label
 * @param {PlacedMark[]} marks
 */
function isNearestTo(owners, { left, right, top, bottom }, marks) {
  const distance = (/** @type {PlacedMark} */ { x, y }) =>
    Math.hypot(Math.max(left - x, x - right, 0), Math.max(top - y, y - bottom, 0));
  const reach = Math.min(...owners.map(distance)) + NEARER;
  const [first] = owners;
  const reachesBack = left < first.x - MARK;
  const isRival = (/** @type {PlacedMark} */ one) => {
    if (one.y < top - reach || one.y > bottom + reach) return false;
    const beginsBeside = reachesBack && one.y === first.y && one.x < left && left - one.x < 4 * MARK; // as its own would
    return beginsBeside || distance(one) < reach;
  };
  return marks.every((one) => !isRival(one) || owners.includes(one));
}

/**
 * shapeOf returns the parts of a mark, around the origin.
 * @param {string} kind
 * @param {boolean} isStruck
 * @param {number} count of its moves
 */
export function shapeOf(kind, isStruck, count = 1) {
  const r = GLYPHS[kind] || count > 1 ? MARK : MARK - 3;
  const half = count > 9 ? 4.5 * String(count).length + 1 : r;
  const glyph = GLYPHS[kind] && s("path", { d: GLYPHS[kind] });
  return [s("rect", { x: -half, y: -r, width: 2 * half, height: 2 * r, rx: kind === "object" ? 3 : r }),
    isStruck && count > 1 && s("line", STRIKE), // behind the count, which must stay legible
    count > 1 ? s("text.of-phase", { y: 4.5, "text-anchor": "middle" }, String(count)) : glyph,
    isStruck && count === 1 && s("line", STRIKE)];
}

/**
 * areAlike says whether two neighbours can share a label.
 * @param {PlacedMark} a
 * @param {PlacedMark} b
 */
function areAlike(a, b) {
  const arePlain = [a, b].every(({ rank, others }) => rank === RANK.usual && !others.length);
  return arePlain && a.mark.words.at(-1) === b.mark.words.at(-1) && a.mark.plan === b.mark.plan && b.x - a.x < 5 * MARK;
}

/**
 * within returns the places for a label at either end of a box.
 * @param {Box} box
 * @param {number} y
 * @param {string[]} texts
 * @param {boolean} prefersEnd
 */
function within({ left, right }, y, texts, prefersEnd) {
  return texts.filter((text) => widthOf(text, SIZE) < right - left - MARK - 3).flatMap((text) => {
    const ends = [{ text, x: left + MARK + 3, y }, { text, x: right - MARK, y, anchor: "end" }];
    return prefersEnd ? ends.reverse() : ends;
  });
}

/** @param {Mark} mark */
function lookOf({ kind, verb, conditional, holdsBack }) {
  if (kind === "violation") return "object";
  if (kind === "extension") return "pledge";
  if (holdsBack) return "abstain";
  if (kind === "fault") return "of-node";
  return conditional ? "condition" : kindOf({ verb });
}
