// One order places all marks and bars, across all rows: of two events, the later is never left of the earlier.
//
// Faults, decisions and deadlines are fixed at their times. The marks spread out between them, and the ends of all
// other bars follow the marks.

import { GRIP, MARK, areSame, deadlinesOf, endsOf, extentOf, faultsOf, isFault, marksOf, tracksOf } from "./layout.js";

/** @import {Mark, Run, Span} from "./types.js" */
/** @import {Frame, Lane} from "./frame.js" */
/** @typedef {Lane | import("./blocks.js").Block} Row */
/** @typedef {{at: number, order?: number}} Event without an order, it ties with all events of its time */
/** @typedef {Event & {x: number}} Fixed */
/** @typedef {{mark: Mark, rank: number, others: Mark[], x: number}} Spot what is drawn as one mark */
/** @typedef {{mark: Mark, row: Row, column: Column}} Member */
/**
 * @typedef {object} Column consecutive marks that have one place; those of one row share a spot
 * @property {Member[]} members
 * @property {number} x
 * @property {number} from the place of the last fixed event before it
 * @property {number} to the place of the first fixed event after it
 * @property {number} least the earlier marks leave it no place left of this
 * @property {number} most right of this, it covers the grip of a fault
 */

const PITCH = 2 * MARK + 2; // px from one mark to the next
const FARTHEST = 3 * PITCH; // px that a mark may stand behind its time

/**
 * inOrder is negative if a came before b, positive if it came after b, and 0 if the run does not say.
 * @param {Event} a
 * @param {Event} b
 */
export const inOrder = (a, b) => a.at - b.at || (a.order && b.order ? a.order - b.order : 0);

/** Placement is an axis that also tells apart the events of one time. */
export class Placement {
  /**
   * @param {Run} run
   * @param {Frame} frame
   * @param {(mark: Mark) => number} rankOf a shared spot shows the mark with the highest rank
   */
  constructor(run, frame, rankOf) {
    this.frame = frame;
    this.left = frame.left;
    this.right = frame.right;
    this.rankOf = rankOf;
    this.fixed = fixedEventsOf(run, frame);
    /** @type {Column[]} */
    this.columns = [];
    /** @type {Map<Row, Member[]>} */
    this.rows = new Map([...frame.blocks, ...frame.lanes].map((row) => [row, /** @type {Member[]} */ ([])]));
    /** @type {Map<Row, Fixed[]>} */
    this.grips = new Map(frame.lanes.map((lane) => [lane, gripsOf(run, lane, frame)]));
    for (const mark of marksOf(run, frame.plan).sort(inOrder)) {
      const row = mark.lane < 0 ? frame.blocks.find(({ plan }) => plan === mark.plan) : frame.laneOf(mark.lane);
      if (row && frame.reaches(mark.at)) this.add(mark, row);
    }
    this.pushBack();
    this.members = this.columns.flatMap(({ members }) => members);
  }

  /**
   * add places the next mark. If its row has no room, it shares the row's last spot. So do equal moves of several
   * capitals that would touch.
   * @param {Mark} mark
   * @param {Row} row
   */
  add(mark, row) {
    const neighbour = this.rows.get(row)?.at(-1);
    const column = this.columnFor(mark, row);
    const member = { mark, row, column };
    column.members.push(member);
    this.columns.push(column);
    this.rows.get(row)?.push(member);
    if (!neighbour) return;

    const last = neighbour.column;
    const touches = last.x + PITCH > column.x;
    const isTooFar = touches && last.x + PITCH - this.frame.xOf(mark.at) > FARTHEST;
    const hasRoom = last.least + PITCH <= column.to && !isTooFar;
    const isInBloc = touches && last.to === column.to && neighbour.mark.lane !== mark.lane && areSame(neighbour.mark, mark);
    const canShare = column.from <= last.to;
    if (canShare && (isInBloc || !hasRoom)) {
      this.mergeInto(last);
      return;
    }
    column.x = clamp(last.x + PITCH, column.x, column.to);
    column.least = clamp(last.least + PITCH, column.least, column.to);
  }

  /**
   * columnFor returns an empty column for the next mark, not left of any earlier event.
   * @param {Mark} mark
   * @param {Row} row
   * @returns {Column}
   */
  columnFor(mark, row) {
    const previous = this.columns.at(-1);
    const exact = this.frame.xOf(mark.at);
    const [from, to] = boundsOf(mark, this.fixed, this.left, this.right);
    const [gripBefore, gripAfter] = boundsOf(mark, this.grips.get(row) ?? [], -Infinity, Infinity);
    const x = clamp(gripBefore + MARK + GRIP, Math.max(exact, previous?.x ?? from), to);
    const least = Math.max(from, exact - PITCH, previous?.least ?? from);
    return { members: [], x, from, to, least, most: gripAfter - MARK - GRIP };
  }

  /**
   * mergeInto moves all later marks into a column: what came between two moves of one spot can only be at that spot.
   * @param {Column} column
   */
  mergeInto(column) {
    for (const later of this.columns.splice(this.columns.lastIndexOf(column) + 1)) {
      for (const member of later.members) member.column = column;
      column.members.push(...later.members);
      column.least = clamp(later.least, column.least, column.to);
      column.x = clamp(later.x, column.x, column.to);
      column.most = Math.min(column.most, later.most);
    }
  }

  /** pushBack moves columns to the left, as far as they can go, until they cover no later mark or grip. */
  pushBack() {
    /** @type {Map<Row, number>} */
    const nextInRow = new Map();
    let limit = this.right;
    for (const column of this.columns.toReversed()) {
      for (const { row } of column.members) limit = Math.min(limit, (nextInRow.get(row) ?? Infinity) - PITCH);
      column.x = Math.max(Math.min(column.x, column.most, limit), column.least);
      for (const { row } of column.members) nextInRow.set(row, column.x);
      limit = column.x;
    }
  }

  /**
   * spotsOf returns the marks of a row, from the left.
   * @param {Row} row
   * @returns {Spot[]}
   */
  spotsOf(row) {
    /** @type {Map<Column, Spot>} */
    const spots = new Map();
    for (const { mark, column } of this.rows.get(row) ?? []) {
      const rank = this.rankOf(mark);
      const spot = spots.get(column);
      if (!spot) spots.set(column, { mark, rank, others: [], x: column.x });
      else if (rank > spot.rank) Object.assign(spot, { mark, rank, others: [...spot.others, spot.mark] });
      else spot.others.push(mark);
    }
    return [...spots.values()];
  }

  /**
   * xOf returns the place of a bar's end: as near to its time as the marks before and after it allow.
   * @param {number} at
   * @param {number} [order]
   */
  xOf(at, order) {
    const { members } = this;
    const event = { at, order };
    const before = members[countWhile(members, ({ mark }) => inOrder(mark, event) < 0) - 1];
    const after = members[countWhile(members, ({ mark }) => inOrder(mark, event) <= 0)];
    return clamp(this.frame.xOf(at), before?.column.x ?? this.left, after?.column.x ?? this.right);
  }
}

/**
 * @param {number} x
 * @param {number} least
 * @param {number} most
 */
function clamp(x, least, most) {
  return Math.min(Math.max(x, least), most);
}

/**
 * countWhile counts by binary search.
 * @param {Member[]} members
 * @param {(member: Member) => boolean} holds for the first members, and for none after them
 */
function countWhile(members, holds) {
  let [low, high] = [0, members.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(members[middle])) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * eventsOf returns the start of a span and, if it has one, its end.
 * @param {Span} span
 * @returns {Event[]}
 */
function eventsOf({ from, fromOrder, to, toOrder, open }) {
  const start = { at: from, order: fromOrder };
  return open ? [start] : [start, { at: to, order: toOrder }];
}

/**
 * fixedEventsOf returns the events that stand at their times. A new version or stage does not if it is too near the
 * change before it for a mark to stand between them.
 * @param {Run} run
 * @param {Frame} frame
 * @returns {Fixed[]}
 */
function fixedEventsOf(run, frame) {
  /** @type {Span[]} */
  const spans = run.course.spans;
  /** @type {Event[]} */
  const events = [...spans.filter(isFault).flatMap(eventsOf), ...deadlinesOf(run, frame.plan)];
  const changes = spans.filter((span, i) => span.plan && span.plan === spans[i - 1]?.plan);
  let last = -Infinity;
  for (const span of changes.sort((a, b) => a.from - b.from)) {
    const x = frame.xOf(span.from);
    const isCrowded = x > last && x - last < PITCH;
    if (isCrowded && span.kind === "open") continue;
    events.push({ at: span.from, order: span.fromOrder });
    last = x;
  }
  return events.filter(({ at }) => frame.reaches(at)).map(({ at, order }) => ({ at, order, x: frame.xOf(at) }));
}

/**
 * gripsOf returns the grips of the faults on a row's line.
 * @param {Run} run
 * @param {Lane} lane
 * @param {Frame} frame
 * @returns {Fixed[]}
 */
function gripsOf(run, lane, frame) {
  const faults = faultsOf(run, lane.capital);
  const tracks = tracksOf(faults, frame);
  return faults.filter((_, i) => tracks[i] === 0).flatMap((span) => {
    const [start, end = { at: Infinity }] = eventsOf(span);
    const [left, right] = endsOf(extentOf(span, frame));
    return [{ ...start, x: left }, { ...end, x: right }];
  });
}

/**
 * boundsOf narrows a range to the places of the events before and after a mark.
 * @param {Mark} mark
 * @param {Fixed[]} events
 * @param {number} from
 * @param {number} to
 */
function boundsOf(mark, events, from, to) {
  for (const event of events) {
    const side = inOrder(mark, event);
    if (side > 0) from = Math.max(from, event.x);
    if (side < 0) to = Math.min(to, event.x);
  }
  return [from, to];
}
