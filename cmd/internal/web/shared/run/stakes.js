// Draws the block of each plan: its bar, the values of its terms with their vetoes, and what it requires.

import { s } from "../dom.js";
import { widthOf, wrap } from "../labels.js";
import { BAR, BOLD, INDENT, LINE, PAD, PLAIN, leftOfOthers, othersOf, stakeOf, versionsOf } from "./blocks.js";
import { deadlinesOf, extentOf, placesIn, rectOf } from "./layout.js";

/** @import {Box} from "../labels.js" */
/** @import {Block, Slot} from "./blocks.js" */
/** @import {Drawing} from "./drawing.js" */
/** @import {Span, StakeRow} from "./types.js" */

/** @type {Record<string, string>} the look of a plan's state; any other is a failure */
const PHASES = { open: "open", adopted: "adopted", "in-force": "in-force", expired: "over" };

export class Stakes {
  /** @param {Drawing} drawing has its marks */
  constructor(drawing) {
    this.drawing = drawing;
    this.frame = drawing.frame;
    /** @type {Element[]} they pass behind the boxes */
    this.poles = [];
    /** @type {Element[]} */
    this.shapes = [];
    /** @type {{span: Span, box: Box, name: string}[]} a click on one opens its text */
    this.values = [];
    for (const block of this.frame.blocks) this.drawBlock(block);
  }

  /** @param {Block} block */
  drawBlock({ plan, bar, rows, others, bottom }) {
    const { frame, drawing: { run } } = this;
    const stake = stakeOf(run, plan);
    const parts = versionsOf(run, plan).filter(({ span }) => frame.reaches(span.from));
    for (const { span, stages } of parts) this.drawPart(span, stages, bar);
    this.poles.push(s("path.rule", { d: `M0 ${bottom - 2}H${frame.width}` }));
    for (const slot of rows) {
      const row = stake?.rows.find(({ key }) => key === slot.key); // during a drag, the rows are those of another run
      if (row) this.drawRow(row, slot);
    }
    if (!others || !stake || !parts.length) return;
    const left = leftOfOthers(run, plan, this.drawing.placement);
    const box = { left, right: frame.width, top: others.top, bottom: others.bottom };
    const unplaced = stake.rows.filter(({ key }) => key.startsWith("term ") && !rows.some((slot) => slot.key === key)).length;
    const most = (box.bottom - box.top) / LINE;
    const lines = othersOf({ ...stake, more: (stake.more ?? 0) + unplaced }, box.right - box.left, most);
    this.write("faint", others.name, INDENT, others.head);
    this.write("others", lines.slice(0, most), box.left, box.top);
    this.values.push({ span: parts[parts.length - 1].span, box, name: "All terms" });
  }

  /**
   * @param {string} look
   * @param {string[]} lines
   * @param {number} x
   * @param {number} top
   */
  write(look, lines, x, top) {
    this.shapes.push(...lines.map((text, i) => s(`text.${look}`, { x, y: top + 12 + i * LINE }, text)));
  }

  /**
   * fill writes the first of some labels that a box has room for. No label is cut.
   * @param {string} look
   * @param {string[]} labels
   * @param {Box} box
   */
  fill(look, labels, { left, right, top, bottom }) {
    const room = right - left - PAD - 2;
    const isUnbroken = (/** @type {string} */ text) => room > 10 * BOLD || text.split(" ").every((word) => widthOf(word, BOLD) <= room);
    const lines = labels.filter(isUnbroken).map((text) => wrap(text, room, BOLD)).find((all) => all.length * LINE <= bottom - top);
    if (lines) this.write(`of-phase.${look}`, lines, left + PAD, (top + bottom - lines.length * LINE) / 2);
  }

  /**
   * @param {Span} span
   * @param {Span[]} stages
   * @param {Slot} bar
   */
  drawPart(span, stages, { top }) {
    const { frame, drawing } = this;
    const due = deadlinesOf(drawing.run, span.plan).at(-1)?.at ?? 0;
    const boxOf = (/** @type {Span} */ one) => {
      const outlastsRun = one.open && one.kind === "open" && due > one.to;
      return { ...extentOf(outlastsRun ? { ...one, open: false, to: due } : one, drawing.placement), top, bottom: top + BAR };
    };
    const box = boxOf(span);
    if (span.plan === frame.plan) drawing.spans.push(...stages.map((stage) => ({ span: stage, box: boxOf(stage) })));
    this.shapes.push(s(`rect.phase.${PHASES[span.kind] ?? "failed"}`, { ...rectOf(box), rx: 4 }, drawing.titleOf(span, span.words[0])));
    drawing.label(Infinity, "of-phase", placesIn(box, box.bottom - 6, span.words, PLAIN));
  }

  /**
   * @param {StakeRow} row
   * @param {Slot} slot
   */
  drawRow(row, { name, head, top, bottom }) {
    const { frame, drawing } = this;
    const isDrawn = (/** @type {Span} */ span) => frame.reaches(span.from);
    const pieces = (row.pieces ?? []).filter(isDrawn);
    this.write("term-name", name, INDENT, frame.isNarrow ? head : (top + bottom - name.length * LINE) / 2);
    if (row.needed) return this.drawStairs(pieces, row.needed, top, bottom);
    const hasFlagLine = bottom - top >= 2 * LINE || !pieces.length; // not for a veto that a drag has brought
    const flagTop = bottom - (hasFlagLine ? LINE + 1 : 4);
    for (const span of pieces) {
      const box = { ...extentOf(span, drawing.placement), top, bottom };
      const words = `${row.name}: ${span.words[0]}`;
      this.shapes.push(s(`rect.piece.is-${span.kind}`, { ...rectOf(box), rx: 4 }, drawing.titleOf(span, words)));
      this.fill(`is-${span.kind}`, [...span.words, "…"], row.flags ? { ...box, bottom: flagTop } : box);
      if (span.version) this.values.push({ span, box, name: words });
      if (span.kind === "met" || pieces.length === 1) this.drawArrow(row.source, box);
    }
    row.flags?.filter(isDrawn).forEach((flag, i, all) => {
      this.drawFlag(flag, all[i - 1], { ...extentOf(flag, drawing.placement), top: flagTop, bottom });
    });
  }

  /**
   * @param {Span} flag
   * @param {Span | undefined} before
   * @param {Box} box
   */
  drawFlag(flag, before, box) {
    this.shapes.push(s("rect.veto-flag", { ...rectOf(box), rx: 2 }, this.drawing.titleOf(flag, flag.words[0])));
    this.fill("on-flag", flag.words, box);
    const standing = before?.to === flag.from ? before.lanes : [];
    for (const c of flag.lanes ?? []) {
      const lane = this.frame.laneOf(c);
      if (lane && !standing?.includes(c)) this.poles.push(s("path.pole", { d: `M${box.left} ${box.top}V${lane.y}` }));
    }
  }

  /**
   * @param {string | undefined} source the plan that is required
   * @param {Box} box
   */
  drawArrow(source, box) {
    const bar = this.frame.blocks.find(({ plan }) => plan === source)?.bar;
    if (!bar) return;
    const [from, to, back] = bar.top < box.top ? [bar.top + BAR, box.top + 5, -6] : [bar.top, box.bottom - 5, 6];
    this.shapes.push(s("path.requires", { d: `M${box.left} ${from}V${to}m-4 ${back}l4 ${-back}l4 ${back}` }));
  }

  /**
   * @param {Span[]} steps
   * @param {number} needed
   * @param {number} top
   * @param {number} bottom
   */
  drawStairs(steps, needed, top, bottom) {
    const { frame, drawing } = this;
    const most = Math.max(needed, ...steps.map(({ count = 0 }) => count));
    const yOf = (count = 0) => bottom - 1 - ((bottom - top - 1) * count) / most;
    for (const span of steps) {
      const box = { ...extentOf(span, drawing.placement), top: yOf(span.count), bottom };
      this.shapes.push(s(`rect.stair.is-${span.kind}`, rectOf(box), drawing.titleOf(span, span.words[0])));
      this.fill("pledged", span.words, { ...box, top: bottom - LINE });
    }
    this.shapes.push(s("path.decision", { d: `M${frame.left} ${yOf(needed)}H${frame.right}` }));
    this.write("faint", [`${needed} needed`], frame.isNarrow ? frame.left : frame.right + 16, top + 2);
  }
}
