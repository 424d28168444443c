// The picture of the timeline: a ruler of days, a bar for the plan, and a lane for each capital.

import { s } from "../../../internal/web/dom.js";
import { boxOf, crosses, widthOf } from "../../../internal/web/labels.js";
import { kindOf } from "../../../internal/web/marks.js";
import { DATES, DAY, clock, day, midnight, shortDate, when } from "../../../internal/web/time.js";

/** @typedef {import("./course.js").Course} Course */
/** @typedef {import("./course.js").Plan} Plan */
/** @typedef {import("./course.js").Span} Span */
/** @typedef {import("./course.js").Step} Step */
/** @typedef {import("../../../internal/web/labels.js").Words} Words */
/** @typedef {{name: string, capitals: number[], saysNo?: boolean}} Lane */

const MOST_LANES = 6;
const SIZE = 13; // px, of the letters
const RULER = 23; // px
const BAR = 20; // px
const LEAST_NAME = 70; // px, for the names at the left
const MARK = 8; // px, the radius

// Of two labels or marks that would touch, that of the lower rank gives way.
const RANK = { otherPlan: 0, usual: 1, leader: 2, text: 3, no: 4, fault: 5, deciding: 6 };

/** @type {Record<string, string>} */
const VERBS = { propose: "proposes", amend: "amends", consent: "consents", object: "objects", veto: "vetoes", abstain: "abstains", lift: "lifts its no",
  call: "calls the vote", withdraw: "withdraws", pledge: "pledges", unpledge: "ends a pledge", leave: "leaves", return: "returns", report: "accuses",
  denounce: "gives notice", extend: "would extend", do: "says done", confirm: "confirms", say: "speaks" };

/** @type {Record<string, string>} */
const GLYPHS = { consent: "M-4 0l3 3l5 -6", object: "M-3 -3l6 6m0 -6l-6 6", text: "M-4 -3h8M-4 0h8M-4 3h8", pledge: "M0 -4v8M-4 0h8", abstain: "M-4 0h8",
  condition: "M-4.5 0h2m1.5 0h2m1.5 0h2" };

export class Drawing {
  /**
   * @param {Course} course
   * @param {Plan | undefined} plan at the end of the run
   * @param {number} width
   */
  constructor(course, plan, width) {
    this.course = course;
    this.plan = plan;
    this.width = width;
    /** @type {Element[]} */
    this.shapes = [];
    /** @type {{rank: number, step?: Step, x: number, y: number, draw: () => Element}[]} */
    this.marks = [];
    /** @type {{rank: number, look: string, forms: Words[]}[]} */
    this.labels = [];

    const lanes = lanesOf(course, plan);
    const longest = Math.max(LEAST_NAME, ...lanes.map((lane) => widthOf(lane.name, SIZE)));
    this.namesAbove = longest > width / 3;
    this.left = (this.namesAbove ? 0 : longest + 4) + MARK + 2;
    this.top = RULER + (plan ? BAR + 2 : 0);
    /** @type {number[]} */
    this.lines = []; // the y of each lane's line
    this.height = this.top + 2;
    for (const lane of lanes) {
      const { above, below } = this.roomOf(lane, lanes);
      this.lines.push(this.height + above);
      this.height += above + below;
    }

    this.phases = plan && course.phases(plan);
    this.arrivals = course.arrivals();
    this.drawRuler();
    lanes.forEach((lane, i) => this.drawLane(lane, this.lines[i]));
    this.drawPlan();
    this.marks = apart(this.marks);
    this.elements = [...this.shapes, ...this.marks.map((mark) => mark.draw()), ...this.writeLabels()];
  }

  /**
   * roomOf returns the px that a lane needs. A fault is named below the line, and a no can be named above the marks beside it.
   * The labels of the first lane must stay clear of the plan's bar.
   * @param {Lane} lane
   * @param {Lane[]} lanes
   */
  roomOf(lane, lanes) {
    const areFew = lanes.length <= 3;
    const isHigh = areFew || lane.saysNo || lane === lanes[0];
    const hasTrouble = this.course.sharedTroubles(lane.capitals).length > 0;
    return { above: (isHigh ? 25 : 18) + (this.namesAbove ? 17 : 0), below: hasTrouble ? 26 : areFew ? 14 : MARK };
  }

  /** @param {number} x from 0 to 1 */
  px(x) {
    return this.left + x * (this.width - this.left - 1);
  }

  /**
   * label asks for a label. The first of its forms that finds room is written.
   * @param {number} rank
   * @param {string} look
   * @param {{text: string, x: number, y: number, anchor?: string}[]} forms
   */
  label(rank, look, forms) {
    this.labels.push({ rank, look, forms: forms.map((form) => ({ size: SIZE, anchor: "start", ...form })) });
  }

  writeLabels() {
    const taken = this.marks.map(({ x, y }) => ({ left: x - MARK + 2, right: x + MARK - 2, top: y - MARK, bottom: y + MARK }));
    return this.labels.sort((a, b) => b.rank - a.rank).flatMap(({ look, forms }) => {
      const form = forms.find((words) => {
        const box = boxOf(words);
        return box.left >= 0 && box.right <= this.width && !taken.some((other) => crosses(box, other));
      });
      if (!form) return [];
      taken.push(boxOf(form));
      return [s(`text.${look}`, { x: form.x, y: form.y, "text-anchor": form.anchor }, form.text)];
    });
  }

  /** drawRuler names each day on which something happened or, in a short run, each time. */
  drawRuler() {
    const { run, knots } = this.course;
    const isShort = knots[knots.length - 1].at - knots[0].at < DAY;
    const unitOf = (/** @type {number} */ at) => (isShort ? Math.floor(at / 60) : midnight(at, run));
    const decidedAt = this.plan?.decidedAt;
    knots.forEach(({ at, x, isShortened }, i) => {
      const before = knots[i - 1];
      if (isShortened) this.shapes.push(s("path.break", { d: `M${this.px((before.x + x) / 2) - 4} ${RULER}l3 -5m2 5l3 -5` }));
      if (before && unitOf(before.at) === unitOf(at)) return;
      const rank = !before || (decidedAt && unitOf(decidedAt) === unitOf(at)) ? RANK.deciding : i === knots.length - 1 ? RANK.no : RANK.usual;
      const date = run.dating && run.dating !== DATES ? `${day(at, run)} · ${shortDate(at, run)}` : day(at, run);
      const texts = isShort && before ? [clock(at, run)] : [date, run.dating === DATES ? shortDate(at, run) : day(at, run)];
      this.shapes.push(s("path.tick", { d: `M${this.px(x)} ${RULER - 4}V${this.height}` }));
      this.label(rank, "faint", texts.flatMap((text) => ["middle", before ? "end" : "start"].map((anchor) => ({ text, x: this.px(x), y: SIZE, anchor }))));
    });
  }

  drawPlan() {
    if (!this.phases || !this.plan) return;
    const { spans, decided, decision, violations } = this.phases;
    const y = RULER + BAR - 5;
    const { title } = this.plan;
    if (!this.namesAbove) this.label(RANK.deciding, "bar-name", [{ text: widthOf(title, SIZE) < this.left - 6 ? title : "The plan", x: 0, y }]);
    for (const { from, to, look, words } of spans) {
      const width = this.px(to) - this.px(from);
      this.shapes.push(s(`rect.phase.${look}`, { x: this.px(from), y: RULER, width: Math.max(width, 2), height: BAR, rx: 4 }, s("title", {}, `${title}: ${words[0]}`)));
      const fitting = words.filter((text) => widthOf(text, SIZE) < width);
      this.label(RANK.deciding, "of-phase", fitting.flatMap((text) => [{ text, x: this.px(from) + 5, y }, { text, x: this.px(to) - 5, y, anchor: "end" }]));
    }
    for (const { at, text } of violations) this.mark({ rank: RANK.no, x: this.px(this.course.xAt(at)), y: RULER + BAR / 2 }, "object", text);
    if (decided === undefined) return;
    this.shapes.push(s("path.decision", { d: `M${this.px(decided)} ${RULER + BAR}V${this.height}` }));
    const isDeadline = decision && !decision.who.length;
    if (isDeadline) this.label(RANK.text, "faint", this.lines.map((line) => ({ text: "the vote closes", x: this.px(decided) - 5, y: line - 6, anchor: "end" })));
  }

  /**
   * @param {Lane} lane
   * @param {number} y of its line
   */
  drawLane({ name, capitals }, y) {
    const { course } = this;
    const isOne = capitals.length === 1;
    this.label(Infinity, "name", [name, `${[...name].slice(0, 24).join("")}…`].map((text) => ({ text, x: 0, y: this.namesAbove ? y - 22 : y + 4 })));
    for (const span of course.sharedTroubles(capitals)) this.drawTrouble(span, y);
    this.shapes.push(s("path.lane", { d: `M${this.px(0)} ${y}H${this.px(1)}` }));
    for (const c of capitals) {
      for (const { from, to, words } of course.leads[c]) {
        this.shapes.push(s("path.leads", { d: `M${this.px(from)} ${y}H${this.px(to)}` }));
        const texts = words.map((text) => (isOne ? `★ ${text}` : `★ ${course.run.name(c)}: ${text}`));
        const fitting = texts.filter((text) => widthOf(text, SIZE) < this.px(to) - this.px(from));
        this.label(RANK.leader, "raft", fitting.flatMap((text) => [{ text, x: this.px(to) - 2, y: y - 6, anchor: "end" }, { text, x: this.px(from) + MARK + 3, y: y - 6 }]));
      }
    }
    const arrived = new Set(this.arrivals.values());
    for (const step of course.steps) {
      const isMove = step.kind === "move" || step.kind === "dropped" || this.arrivals.has(step);
      if (isMove && capitals.includes(step.who[0])) this.drawMove(step, y, arrived.has(step));
    }
  }

  /**
   * @param {Span} span
   * @param {number} y of the lane's line
   */
  drawTrouble({ from, to, look, words }, y) {
    const [left, right] = [this.px(from), this.px(to)];
    this.shapes.push(s(`rect.trouble.${look}`, { x: left, y: y - 17, width: Math.max(right - left, 2), height: 42 }, s("title", {}, words[0])));
    const line = y + 21;
    const texts = words.filter((text, i) => i === words.length - 1 || widthOf(text, SIZE) < right - left);
    const rank = look === "down" || look === "apart" ? RANK.fault : RANK.no;
    this.label(rank, "raft.fault", texts.flatMap((text) => [{ text, x: left + 4, y: line }, { text, x: right - 4, y: line, anchor: "end" }]));
  }

  /**
   * @param {Step} step
   * @param {number} y
   * @param {boolean} hasWaited
   */
  drawMove(step, y, hasWaited) {
    const { course } = this;
    const x = this.px(course.xOf(step));
    const kind = step.conditional ? "condition" : kindOf({ verb: step.verb });
    const waits = this.arrivals.has(step);
    const rank = this.rankOf(step, kind, waits || hasWaited);
    const failure = step.kind === "dropped" ? "dropped" : step.refused && !waits ? "refused" : "";
    const verb = step.conditional ? "sets a condition" : VERBS[step.verb ?? ""] ?? step.verb ?? "";
    const look = [kind, failure && "hollow", rank === RANK.otherPlan && "other-plan"].filter(Boolean).join(".");
    if (waits) {
      const arrival = this.arrivals.get(step);
      const end = this.px(arrival ? course.xOf(arrival) : 1);
      this.shapes.push(s(`path.waits.${look}`, { d: `M${x} ${y}H${end}` }));
      if (!arrival && rank > RANK.otherPlan) this.label(RANK.no, "plain", [{ text: "not recorded", x: end, y: y - 5, anchor: "end" }]);
    }
    this.mark({ rank, step, x, y }, look, `${when(step.at, course.run)} · ${step.text}`);
    if (rank === RANK.otherPlan) return;
    const text = hasWaited ? failure || "recorded" : [verb, failure].filter(Boolean).join(": ");
    const forms = [{ text, x: x + MARK + 3, y: y - 5 }, { text, x, y: y - 12, anchor: "middle" }, { text, x: x - MARK - 3, y: y - 5, anchor: "end" }];
    this.label(rank, "plain", rank >= RANK.no ? forms : forms.slice(0, 1));
  }

  /**
   * @param {Step} step
   * @param {string} kind
   * @param {boolean} isHindered
   */
  rankOf(step, kind, isHindered) {
    const { plan } = this;
    if (plan && step.plan && step.plan !== plan.plan) return RANK.otherPlan;
    const { id } = this.course.run.capitals[step.who[0]];
    const isKeptOut = isHindered && plan?.parties.some((party) => party.id === id && party.sign === "fault");
    if (isKeptOut || step === this.phases?.decision) return RANK.deciding;
    if (isHindered || kind === "object") return RANK.no;
    return kind === "text" || kind === "condition" ? RANK.text : RANK.usual;
  }

  /**
   * mark asks for a mark. As in the answers, a no is square.
   * @param {{rank: number, step?: Step, x: number, y: number}} place
   * @param {string} look classes; the first is the kind of the mark
   * @param {string} title
   */
  mark(place, look, title) {
    const [kind] = look.split(".");
    const r = GLYPHS[kind] ? MARK : MARK / 2;
    const draw = () => s(`g.move.${look}`, { transform: `translate(${place.x} ${place.y})` }, s("title", {}, title),
      s("rect", { x: -r, y: -r, width: 2 * r, height: 2 * r, rx: kind === "object" ? 3 : r }), GLYPHS[kind] && s("path", { d: GLYPHS[kind] }));
    this.marks.push({ ...place, draw });
  }
}

/**
 * apart leaves out the marks that one of a higher rank would hide, and puts the highest on top.
 * @template {{rank: number, x: number, y: number}} Mark
 * @param {Mark[]} marks
 */
function apart(marks) {
  /** @type {Mark[]} */
  const kept = [];
  for (const mark of marks.sort((a, b) => b.rank - a.rank)) {
    if (!kept.some(({ x, y }) => y === mark.y && Math.abs(x - mark.x) < MARK * 0.75)) kept.push(mark);
  }
  return kept.reverse();
}

/**
 * lanesOf gives each capital a lane. Of many, only those with a fault or a no get one, and the plan's parties if they
 * are few. The others share the last.
 * @param {Course} course
 * @param {Plan | undefined} plan
 * @returns {Lane[]}
 */
function lanesOf({ run, steps, troubles }, plan) {
  const noes = new Set(steps.filter((step) => kindOf({ verb: step.verb }) === "object" && step.plan === plan?.plan).map((step) => step.who[0]));
  const all = run.capitals.map(({ name }, c) => ({ name, capitals: [c], saysNo: noes.has(c) }));
  if (all.length <= MOST_LANES) return all;
  const weights = run.capitals.map(({ id }, c) => {
    const sign = plan?.parties.find((party) => party.id === id)?.sign;
    const has = (/** @type {string} */ look) => troubles[c].some((span) => span.look === look);
    const isOneOfFew = sign !== undefined && (plan?.parties.length ?? 0) < MOST_LANES;
    const reasons = [isOneOfFew, has("link"), noes.has(c), has("apart"), has("down"), sign === "no", sign === "fault"]; // the weightiest last
    return reasons.lastIndexOf(true) + 1;
  });
  const chosen = [...weights.keys()].filter((c) => weights[c]).sort((a, b) => weights[b] - weights[a]).slice(0, MOST_LANES - 1);
  const others = [...weights.keys()].filter((c) => !chosen.includes(c));
  return [...all.filter((_, c) => chosen.includes(c)), { name: `${others.length} ${chosen.length ? "others" : "capitals"}`, capitals: others }];
}
