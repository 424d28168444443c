// A bar for each agreement, and a lane for each capital. A bar shows when the agreement waits for
// its start, when it is in force, and its steps and violations. A lane shows the moves of the
// capital, and the role, the crashes and the messages of its machine.
//
// In a simulation, a moment of the axis is a period in which the machines work: see axis.js.

import { count, h, put, setText } from "./dom.js";
import { select, zoom, zoomIdentity } from "./vendor/d3.js";
import { ASKS_ONLY, CANDIDATE, DOWN, LEADER, APPEND, CALL, COMMIT, HEARTBEAT } from "./model.js";
import { drawMark, kindOf, colourOf, MARK_WORDS } from "./marks.js";
import { countUpTo } from "./track.js";
import { DAY, clock, day, midnight, raftTime, shortDate, when } from "./time.js";

const TOP = 40; // px: the height of the ruler of scenario time
const BOTTOM = 22; // px: the height of the ruler of Raft time
const BAR = 28; // px: the height of the row of an agreement
const MAX_BARS = 12; // at most this many agreements have a bar
const PAD = 10; // px: the space to the left and to the right of the axis
const MAX_MESSAGES = 1400; // at most this many messages are drawn
const MESSAGES_PER_PIXEL = 0.4; // at most this many messages are drawn for each pixel of width
const MIN_WIDTH = 26; // px: if a moment of the axis is narrower, its messages are not drawn
const MAX_ZOOM = 4000; // how many times wider the axis can become

export class Lanes {
  /** seek is called with {step} or {x}: a step, or a position on the axis. explain is called with
      words for a screen reader. */
  constructor(run, { seek, explain }) {
    Object.assign(this, { run, seek, explain, drawn: [], spots: [], hovered: null, view: zoomIdentity });
    const n = run.capitals.length;
    this.row = n <= 6 ? 38 : n <= 10 ? 30 : n <= 16 ? 24 : 20;
    this.picture = h("canvas");
    this.top = h("canvas");
    this.tip = h("div.tip", { role: "tooltip", hidden: true });
    this.names = h("ol.lane-names", { "aria-hidden": "true" });
    this.area = h("div.lane-area", {
      tabindex: 0, role: "group",
      "aria-label": run.political ? "One bar per agreement and one lane per capital. Press plus or minus to zoom." :
        "One bar per agreement and one lane per capital. Press plus or minus to zoom, and M for the next message at this moment.",
    }, this.picture, this.top, this.tip);
    this.note = h("p.note");
    this.buttons = h("div.tools", {},
      h("button", { type: "button", title: "Zoom in (+)", "aria-label": "Zoom in", onclick: () => this.zoomBy(2) }, "+"),
      h("button", { type: "button", title: "Zoom out (−)", "aria-label": "Zoom out", onclick: () => this.zoomBy(0.5) }, "−"),
      run.political ? null : h("button", { type: "button", title: "Zoom to the Raft time of this moment (Z)", onclick: () => this.zoomToMoment() }, "This moment"),
      h("button", { type: "button", title: "Show the whole run (0)", onclick: () => this.showAll() }, "Whole run"));
    this.list = h("details.messages", {}, h("summary", {}, "Messages at this moment"), h("div"));
    this.list.addEventListener("toggle", () => this.fillList());
    this.el = h("section.card.lanes", { "aria-labelledby": `lanes-${run.place}` },
      h("header", {}, h("h3", { id: `lanes-${run.place}` }, "Sequence of events"), this.buttons),
      h("div.lane-box", {}, this.names, this.area), this.note, legend(run), run.political ? null : this.list);
    this.names.style.paddingTop = `${TOP}px`;
    this.names.style.setProperty("--row", `${this.row}px`);
    this.layout();
    this.listen();
  }

  /** layout makes a row for each agreement, and below them a row for each capital. */
  layout() {
    const { run } = this;
    this.bars = run.agreements.slice(0, MAX_BARS);
    this.first = TOP + this.bars.length * BAR;
    this.height = this.first + run.capitals.length * this.row + BOTTOM;
    this.area.style.height = `${this.height}px`;
    put(this.names, this.bars.map((a) => h("li.bar-name", { title: a.title }, h("span", {}, a.title))),
      run.capitals.map((c) => h("li", { title: c.name }, h("span", {}, c.name))));
  }

  listen() {
    this.zoom = zoom().scaleExtent([1, MAX_ZOOM])
      .filter((e) => !e.button && (e.type !== "wheel" || e.ctrlKey || e.metaKey || e.shiftKey) && !(e.type === "mousedown" && this.onRuler(e)))
      .on("zoom", (e) => {
        this.view = e.transform;
        this.dirty = true;
        this.requestDraw();
      });
    select(this.area).call(this.zoom).on("dblclick.zoom", null);
    this.area.addEventListener("click", (e) => this.seekTo(e));
    this.area.addEventListener("pointerdown", (e) => {
      if (!this.onRuler(e)) return;
      this.scrubbing = true;
      this.area.setPointerCapture(e.pointerId);
      this.seekTo(e);
    });
    this.area.addEventListener("pointermove", (e) => (this.scrubbing ? this.seekTo(e) : this.hover(e)));
    this.area.addEventListener("pointerup", () => (this.scrubbing = false));
    this.area.addEventListener("pointerleave", () => this.showTip(null));
    this.area.addEventListener("keydown", (e) => this.key(e));
    new ResizeObserver(() => this.resize()).observe(this.area);
    this.listening = new AbortController();
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.redraw(), { signal: this.listening.signal });
  }

  /** dispose lets the browser free the lanes and their run. */
  dispose() {
    this.listening.abort();
  }

  key(e) {
    if (e.ctrlKey || e.metaKey || e.altKey) return;
    switch (e.key) {
      case "+": case "=": this.zoomBy(2); break;
      case "-": this.zoomBy(0.5); break;
      case "0": this.showAll(); break;
      case "z": case "Z": this.zoomToMoment(); break;
      case "m": case "M": this.nextMessage(e.shiftKey ? -1 : 1); break;
      case "Escape": this.showTip(null); break;
      default: return;
    }
    e.preventDefault();
    e.stopPropagation();
  }

  onRuler(e) {
    return e.clientY - this.area.getBoundingClientRect().top < TOP;
  }

  /** px returns the pixel of a position of the axis. */
  px(x) {
    return PAD + this.view.x + x * (this.width - 2 * PAD) * this.view.k;
  }

  /** xAt returns the position of the axis at a pixel. */
  xAt(px) {
    return Math.min(Math.max((px - PAD - this.view.x) / ((this.width - 2 * PAD) * this.view.k), 0), 1);
  }

  y(c) {
    return this.first + (c + 0.5) * this.row;
  }

  resize() {
    const width = this.area.clientWidth;
    if (!width) return;
    this.width = width;
    this.ratio = Math.min(window.devicePixelRatio || 1, 2);
    for (const canvas of [this.picture, this.top]) {
      canvas.width = Math.round(width * this.ratio);
      canvas.height = Math.round(this.height * this.ratio);
    }
    this.zoom.extent([[0, 0], [width, this.height]]).translateExtent([[0, 0], [width, this.height]]);
    this.redraw();
  }

  /** redraw draws everything again, after a change of the colours, the size or the run. */
  redraw() {
    if (this.bars.length !== Math.min(this.run.agreements.length, MAX_BARS)) {
      this.layout();
      this.resize();
      return;
    }
    this.bars = this.run.agreements.slice(0, MAX_BARS);
    this.dirty = true;
    this.colours = new Map();
    for (const canvas of this.el.querySelectorAll("canvas.mark")) {
      const g = canvas.getContext("2d");
      g.setTransform(2, 0, 0, 2, 0, 0);
      g.clearRect(0, 0, 18, 18);
      drawMark(g, canvas.dataset.mark, 9, 9, 6, this.paint);
    }
    this.requestDraw();
  }

  requestDraw() {
    if (this.requested) return;
    this.requested = true;
    requestAnimationFrame(() => {
      this.requested = false;
      this.draw();
    });
  }

  /** paint returns the value of a CSS variable, such as a colour. */
  paint = (name) => {
    if (!this.colours.has(name)) this.colours.set(name, getComputedStyle(this.area).getPropertyValue(name).trim());
    return this.colours.get(name);
  };

  /** show shows a moment: {x, t, s, idle}, see Run.moment. */
  show(moment) {
    this.moment = moment;
    if (this.view.k > 1) this.keepInView(moment.x);
    if (this.list.open) this.fillList();
    this.draw();
  }

  keepInView(x) {
    const px = this.px(x);
    if (px > 0.08 * this.width && px < 0.92 * this.width) return;
    const to = this.width / 2 - PAD - x * (this.width - 2 * PAD) * this.view.k;
    this.setView(this.view.k, to);
  }

  setView(k, x) {
    const low = this.width - this.width * k;
    select(this.area).call(this.zoom.transform, zoomIdentity.translate(Math.min(Math.max(x, low), 0), 0).scale(k));
  }

  zoomBy(f) {
    const k = Math.min(Math.max(this.view.k * f, 1), MAX_ZOOM);
    const x = this.moment?.x ?? 0.5;
    const anchor = Math.min(Math.max(this.px(x), 0), this.width);
    this.setView(k, anchor - PAD - x * (this.width - 2 * PAD) * k);
  }

  showAll() {
    this.setView(1, 0);
  }

  /** zoomToMoment zooms until the present moment of the axis fills the width. */
  zoomToMoment() {
    const part = this.part();
    if (!part) return;
    const k = Math.min(0.86 / Math.max(part.x1 - part.x0, 1e-6), MAX_ZOOM);
    this.setView(k, this.width * 0.07 - PAD - part.x0 * (this.width - 2 * PAD) * k);
  }

  /** part returns the present moment of the axis or, while the machines are idle, the moment
      before. */
  part() {
    const moments = this.run.axis.moments;
    let found = moments[0];
    for (const m of moments) if (m.x0 <= this.moment.x + 1e-9) found = m;
    return found;
  }

  seekTo(e) {
    if (e.type === "click" && e.defaultPrevented) return;
    const box = this.area.getBoundingClientRect();
    const px = e.clientX - box.left;
    const spot = this.spotAt(px, e.clientY - box.top);
    if (spot?.step !== undefined && e.type === "click") this.seek({ step: spot.step });
    else this.seek({ x: this.xAt(px) });
  }

  // The canvas this.picture shows everything except the present moment. It is drawn again only
  // after a change, such as a zoom.

  draw() {
    if (!this.width || !this.moment) return;
    if (this.dirty) {
      this.dirty = false;
      const g = this.begin(this.picture);
      this.drawGround(g);
      this.drawRoles(g);
      this.drawMessages(g);
      this.drawSteps(g);
      this.drawAgreements(g);
      this.drawRulers(g);
      this.writeNote();
    }
    this.drawMoment(this.begin(this.top));
  }

  begin(canvas) {
    const g = canvas.getContext("2d");
    g.setTransform(this.ratio, 0, 0, this.ratio, 0, 0);
    g.clearRect(0, 0, this.width, this.height);
    return g;
  }

  visible(x0, x1) {
    return this.px(x1) >= 0 && this.px(x0) <= this.width;
  }

  drawGround(g) {
    g.fillStyle = this.paint("--tint");
    for (const p of this.run.axis.moments) {
      if (this.visible(p.x0, p.x1)) g.fillRect(this.px(p.x0), TOP - 6, Math.max(this.px(p.x1) - this.px(p.x0), 1), this.height - TOP - BOTTOM + 12);
    }
    this.run.capitals.forEach((_, c) => {
      g.strokeStyle = this.paint("--line");
      g.lineWidth = 1;
      g.beginPath();
      g.moveTo(0, this.first + c * this.row + 0.5);
      g.lineTo(this.width, this.first + c * this.row + 0.5);
      g.stroke();
    });
  }

  // The line of a lane shows the role of the machine: thin for a follower, thick for the leader, an
  // outline for a candidate, and dashed while the machine is down. The lane is hatched while the
  // capital cannot reach a majority.
  drawRoles(g) {
    const { run } = this;
    const end = run.raftEnd;
    const reach = run.reach;
    g.save();
    for (let i = 0; i < reach.times.length; i++) {
      const [x0, x1] = [run.axis.x(reach.times[i]), i + 1 < reach.times.length ? run.axis.x(reach.times[i + 1]) : 1];
      if (!this.visible(x0, x1)) continue;
      const connected = new Set(reach.values[i].record);
      run.capitals.forEach((_, c) => {
        if (!connected.has(c)) this.hatch(g, this.px(x0), this.first + c * this.row + 1, this.px(x1) - this.px(x0), this.row - 1);
      });
    }
    g.restore();
    run.capitals.forEach((_, c) => {
      const track = run.role[c];
      const y = this.y(c);
      for (let i = 0; i < track.times.length; i++) {
        const t1 = i + 1 < track.times.length ? track.times[i + 1] : end;
        const [x0, x1] = [run.axis.x(track.times[i]), i + 1 < track.times.length ? run.axis.x(t1) : 1];
        if (!this.visible(x0, x1)) continue;
        const [from, to] = [Math.max(this.px(x0), -5), Math.min(this.px(x1), this.width + 5)];
        const [role] = track.values[i];
        this.drawRole(g, role, from, to, y);
      }
    });
  }

  drawRole(g, role, from, to, y) {
    const height = Math.min(this.row * 0.36, 11);
    g.setLineDash([]);
    switch (role) {
      case LEADER:
        g.fillStyle = this.paint("--leader");
        g.beginPath();
        g.roundRect(from, y - height / 2, Math.max(to - from, 1.5), height, 3);
        g.fill();
        return;
      case CANDIDATE: case ASKS_ONLY:
        if (role === ASKS_ONLY) g.setLineDash([3, 3]);
        g.strokeStyle = this.paint("--leader");
        g.lineWidth = 1.4;
        g.strokeRect(from, y - height / 2 + 1, Math.max(to - from, 2), height - 2);
        g.setLineDash([]);
        return;
      case DOWN:
        g.strokeStyle = this.paint("--fault");
        g.lineWidth = 2;
        g.setLineDash([2, 5]);
        break;
      default:
        g.strokeStyle = this.paint("--follower");
        g.lineWidth = 2;
    }
    g.beginPath();
    g.moveTo(from, y);
    g.lineTo(to, y);
    g.stroke();
    g.setLineDash([]);
    if (role === DOWN) {
      g.lineWidth = 2;
      g.beginPath();
      g.moveTo(from - 4, y - 4);
      g.lineTo(from + 4, y + 4);
      g.moveTo(from - 4, y + 4);
      g.lineTo(from + 4, y - 4);
      g.stroke();
    }
  }

  hatch(g, x, y, width, height) {
    if (width <= 0) return;
    const from = Math.max(x, -10);
    const to = Math.min(x + width, this.width + 10);
    g.save();
    g.beginPath();
    g.rect(from, y, to - from, height);
    g.clip();
    g.strokeStyle = this.paint("--hatch");
    g.lineWidth = 1.2;
    g.beginPath();
    for (let i = Math.floor((from - height) / 7) * 7; i < to; i += 7) {
      g.moveTo(i, y + height);
      g.lineTo(i + height, y);
    }
    g.stroke();
    g.restore();
  }

  /** chooseMessages returns the messages to draw, the most important first. */
  chooseMessages() {
    const { run } = this;
    const moments = run.axis.moments.filter((p) => this.visible(p.x0, p.x1) && this.px(p.x1) - this.px(p.x0) >= MIN_WIDTH);
    const [from, to] = [run.axis.at(this.xAt(0)).t, run.axis.at(this.xAt(this.width)).t];
    const chosen = [];
    let inView = 0;
    for (const p of moments) {
      const byRank = [[], [], [], [], []];
      const first = Math.max(countUpTo(run.sentTimes ?? [], p.t0 - 1e-9), 0);
      for (let i = first; i < run.messages.length && run.messages[i].sent <= p.t1; i++) {
        const m = run.messages[i];
        if (m.sent > to || m.end < from) continue; // it cannot be seen
        inView++;
        byRank[rank(m)].push(m);
      }
      const width = Math.min(this.px(p.x1), this.width) - Math.max(this.px(p.x0), 0);
      let room = Math.min(Math.ceil(width * MESSAGES_PER_PIXEL), MAX_MESSAGES - chosen.length);
      for (const list of byRank) {
        const n = Math.min(list.length, room);
        for (let i = 0; i < n; i++) chosen.push(list[Math.floor((i * list.length) / n)]);
        room -= n;
      }
    }
    return { chosen, inView, wideEnough: moments.length > 0 };
  }

  drawMessages(g) {
    const { chosen, inView, wideEnough } = this.chooseMessages();
    this.drawn = chosen;
    this.wideEnough = wideEnough;
    this.inView = inView;
    for (const m of [...chosen].reverse()) this.drawMessage(g, m, false);
  }

  ends(m) {
    const { axis, raftEnd } = this.run;
    const end = Math.min(m.end, raftEnd);
    return [this.px(axis.x(m.sent)), this.y(m.from), this.px(axis.x(end)), this.y(m.to)];
  }

  drawMessage(g, m, strong) {
    let [x0, y0, x1, y1] = this.ends(m);
    if (m.lost) [x1, y1] = [x0 + (x1 - x0) * 0.6, y0 + (y1 - y0) * 0.6];
    g.strokeStyle = g.fillStyle = this.paint(m.lost ? "--fault" : messageColour(m));
    g.globalAlpha = strong ? 1 : m.lost ? 0.85 : m.kind === HEARTBEAT || m.kind === COMMIT ? 0.25 : m.answer ? 0.35 : 0.6;
    g.lineWidth = strong ? 2.5 : 1;
    if (m.held) g.setLineDash([4, 3]);
    g.beginPath();
    g.moveTo(x0, y0);
    g.lineTo(x1, y1);
    g.stroke();
    g.setLineDash([]);
    if (m.lost) {
      g.lineWidth = strong ? 2.5 : 1.6;
      g.beginPath();
      g.moveTo(x1 - 3.5, y1 - 3.5);
      g.lineTo(x1 + 3.5, y1 + 3.5);
      g.moveTo(x1 - 3.5, y1 + 3.5);
      g.lineTo(x1 + 3.5, y1 - 3.5);
      g.stroke();
    } else if (m.end !== Infinity && (strong || this.drawn.length < 500)) {
      const a = Math.atan2(y1 - y0, x1 - x0);
      g.beginPath();
      g.moveTo(x1, y1);
      g.lineTo(x1 - 6 * Math.cos(a - 0.4), y1 - 6 * Math.sin(a - 0.4));
      g.lineTo(x1 - 6 * Math.cos(a + 0.4), y1 - 6 * Math.sin(a + 0.4));
      g.fill();
    }
    g.globalAlpha = 1;
  }

  drawSteps(g) {
    const { run } = this;
    this.spots = [];
    const r = Math.min(this.row * 0.24, 6.5);
    const last = new Map(); // for each lane and kind, the pixel of the last mark
    run.steps.forEach((step, i) => {
      const px = this.px(run.axis.xOf(step.t, step.at));
      if (step.detail || px < -10 || px > this.width + 10) return;
      const kind = kindOf(step);
      const lanes = step.who.length && step.who.length <= 4 ? step.who : [];
      if (step.decided || !lanes.length) this.drawDecision(g, step, kind, px);
      for (const c of lanes) {
        const key = `${c}${kind}`;
        if (Math.abs((last.get(key) ?? -99) - px) < 2) continue; // the two marks would look like one
        last.set(key, px);
        drawMark(g, kind, px, this.y(c), r, this.paint);
        this.spots.push({ x: px, y: this.y(c), step: i });
      }
    });
  }

  // An agreement is an outline while it waits, and a bar while it is in force. Its end is a
  // vertical line if it has expired, and a cross if it has collapsed.
  drawAgreements(g) {
    const { run } = this;
    this.bars.forEach((a, i) => {
      const y = TOP + (i + 0.5) * BAR;
      const px = (s) => this.px(s > run.end ? 1 : run.axis.xOfScenario(s));
      const over = a.status === "expired" || a.status === "collapsed";
      const end = over ? px(a.until) : this.px(1);
      const since = a.since ? px(a.since) : end;
      const adopted = px(a.adopted);
      g.lineWidth = 1.5;
      if (since - adopted > 1) {
        g.strokeStyle = this.paint("--unsure");
        g.setLineDash([4, 3]);
        g.strokeRect(adopted, y - 5, since - adopted, 10);
        g.setLineDash([]);
      }
      if (a.since) {
        g.fillStyle = this.paint("--consent-soft");
        g.strokeStyle = this.paint("--consent");
        g.beginPath();
        g.roundRect(since, y - 6, Math.max(end - since, 3), 12, 3);
        g.fill();
        g.stroke();
      }
      for (const m of a.marks) this.drawAgreementMark(g, { done: "consent", due: "abstain", violation: "object" }[m.kind], px(m.at), y, m.text, m.at);
      if (a.status === "collapsed") this.drawAgreementMark(g, "failed", end, y, a.text, a.until);
      if (a.status === "expired") {
        g.fillStyle = this.paint("--ink");
        g.fillRect(end - 1.5, y - 9, 3, 18);
      }
    });
  }

  drawAgreementMark(g, kind, x, y, text, at) {
    drawMark(g, kind, x, y, 5.5, this.paint);
    this.spots.push({ x, y, text: `${when(at, this.run)} · ${text}` });
  }

  // A step is a line across all lanes if it decides a plan, if it is about no capital, or if it is
  // about more than four capitals.
  drawDecision(g, step, kind, px) {
    g.strokeStyle = this.paint(colourOf(kind));
    g.lineWidth = step.decided ? 1.8 : 1;
    g.globalAlpha = step.decided ? 0.9 : 0.35;
    g.beginPath();
    g.moveTo(px, TOP - 8);
    g.lineTo(px, this.height - BOTTOM);
    g.stroke();
    g.globalAlpha = 1;
    drawMark(g, kind, px, TOP - 9, 5.5, this.paint);
    this.spots.push({ x: px, y: TOP - 9, step: this.run.steps.indexOf(step) });
  }

  drawRulers(g) {
    const { run } = this;
    g.font = `11px ${this.paint("--font")}`;
    g.textBaseline = "middle";
    g.fillStyle = this.paint("--muted");
    g.strokeStyle = this.paint("--rule");
    g.lineWidth = 1;
    // The days, above the lanes.
    let free = -1e9;
    let tick = -1e9;
    const first = midnight(run.start, run);
    for (let s = first; s <= run.end; s += DAY) {
      const px = this.px(run.axis.xOfFirst(Math.max(s, run.start)));
      if (px < -60 || px > this.width) continue;
      if (px - tick > 3) { // otherwise the days are too close to each other
        g.beginPath();
        g.moveTo(px + 0.5, 18);
        g.lineTo(px + 0.5, 26);
        g.stroke();
        tick = px;
      }
      const text = day(s, run);
      const full = run.dating === 1 ? `${text} · ${shortDate(s, run)}` : text;
      const room = this.width - px;
      const words = g.measureText(full).width < Math.min(room, 90) && px > free ? full : text;
      const width = g.measureText(words).width;
      if (px < free || width > room) continue;
      g.fillText(words, px + 1, 9);
      free = px + width + 10;
    }
    // The time of day at which each moment of the axis begins, if there is room.
    free = -1e9;
    for (const p of run.axis.moments) {
      const clockWidth = g.measureText(clock(p.s0, run)).width;
      const px = this.px(p.x0);
      if (px < 0 || px > this.width - clockWidth || px < free || this.px(p.x1) - px < 60) continue;
      g.fillText(clock(p.s0, run), px, 22);
      free = px + clockWidth + 10;
    }
    this.drawRaftRuler(g);
  }

  // Below the lanes, a wide moment has a scale of Raft time. A narrower moment has its duration, if
  // there is room.
  drawRaftRuler(g) {
    if (this.run.still) return;
    const y = this.height - BOTTOM + 12;
    let free = -1e9;
    for (const p of this.run.axis.moments) {
      const [x0, x1] = [this.px(p.x0), this.px(p.x1)];
      if (x1 < 0 || x0 > this.width) continue;
      if (x1 - x0 > 220) {
        this.drawScale(g, p, y);
        free = Math.max(free, x1 + 6);
        continue;
      }
      const text = raftTime(p.t1 - p.t0);
      const width = g.measureText(text).width;
      if (x0 < free || x0 + width > this.width || x1 - x0 < 14) continue;
      g.fillText(text, Math.max(x0, 0), y);
      free = x0 + width + 8;
    }
  }

  drawScale(g, p, y) {
    const perMs = (this.px(p.x1) - this.px(p.x0)) / Math.max(p.t1 - p.t0, 1e-6);
    let by = 10 ** Math.ceil(Math.log10(70 / perMs));
    if ((by / 2) * perMs > 70) by /= 2;
    for (let t = Math.ceil(p.t0 / by) * by; t <= p.t1; t += by) {
      const px = this.px(this.run.axis.x(t));
      if (px < 0 || px > this.width - 40) continue;
      g.beginPath();
      g.moveTo(px + 0.5, y - 11);
      g.lineTo(px + 0.5, y - 6);
      g.stroke();
      g.fillText(raftTime(t), px, y);
    }
  }

  writeNote() {
    const { run } = this;
    if (run.political) return setText(this.note, "");
    if (run.still) return setText(this.note, "This run applied the voting rules directly, without nodes.");
    if (!run.messageCount) {
      const why = run.on === "cluster" || run.live ? "Messages between real nodes are not captured."
        : "Messages were not saved for this run.";
      setText(this.note, why);
      return;
    }
    const left = Object.entries(run.leftOut).map(([kind, n]) => `${kind} (${n})`);
    let text = this.wideEnough ? "There are no messages here." : "Zoom in to see messages.";
    if (this.inView) {
      text = this.drawn.length < this.inView ? `Showing the ${this.drawn.length} most important of ${this.inView} messages. ` +
        `Zoom in to see the rest.` :
        "All messages are shown.";
    }
    if (left.length) text += ` The run had ${run.messageCount} messages, too many for this page. Omitted: ${left.join(", ")}.`;
    setText(this.note, text);
  }

  // The canvas this.top shows the present moment. Each call of draw draws it again.

  drawMoment(g) {
    const { t, idle, x } = this.moment;
    const px = this.px(x);
    if (!idle) this.drawInFlight(g, t);
    g.strokeStyle = this.paint("--now");
    g.lineWidth = 2;
    g.beginPath();
    g.moveTo(px, 16);
    g.lineTo(px, this.height - BOTTOM + 6);
    g.stroke();
    g.fillStyle = this.paint("--now");
    g.beginPath();
    g.moveTo(px - 6, 12);
    g.lineTo(px + 6, 12);
    g.lineTo(px + 6, 18);
    g.lineTo(px, 25);
    g.lineTo(px - 6, 18);
    g.fill();
    if (this.hovered?.message) this.drawMessage(g, this.hovered.message, true);
  }

  drawInFlight(g, t) {
    if (!this.drawn.length) return;
    for (const m of this.drawn) {
      if (m.sent > t || m.end < t || m.end === Infinity) continue;
      const [x0, y0, x1, y1] = this.ends(m);
      const f = (t - m.sent) / Math.max(m.end - m.sent, 1e-6);
      g.fillStyle = this.paint(m.lost ? "--fault" : messageColour(m));
      g.beginPath();
      g.arc(x0 + (x1 - x0) * f, y0 + (y1 - y0) * f, 3, 0, 7);
      g.fill();
    }
  }

  // The tooltip explains what is under the mouse pointer, or a message that the reader has chosen.

  spotAt(x, y) {
    let best = null;
    let nearest = 10;
    for (const s of this.spots) {
      const d = Math.hypot(s.x - x, s.y - y);
      if (d < nearest) [best, nearest] = [s, d];
    }
    return best;
  }

  messageAt(x, y) {
    let best = null;
    let nearest = 5;
    for (const m of this.drawn) {
      const [x0, y0, x1, y1] = this.ends(m);
      const d = distance(x, y, x0, y0, x1, y1);
      if (d < nearest) [best, nearest] = [m, d];
    }
    return best;
  }

  hover(e) {
    const box = this.area.getBoundingClientRect();
    const [x, y] = [e.clientX - box.left, e.clientY - box.top];
    const spot = this.spotAt(x, y);
    if (spot) {
      const step = this.run.steps[spot.step];
      return this.showTip({ x: spot.x, y: spot.y, text: spot.text ?? `${when(step.at, this.run)} · ${step.text}` });
    }
    const message = this.messageAt(x, y);
    if (message) return this.showTip({ x, y, message, text: this.run.explain(message) });
    const bar = this.bars[Math.floor((y - TOP) / BAR)];
    if (y >= TOP && bar) return this.showTip({ x, y, text: `${bar.title}: ${bar.text}` });
    const c = Math.floor((y - this.first) / this.row);
    if (c < 0 || c >= this.run.capitals.length) return this.showTip(null);
    this.showTip({ x, y, text: this.explainLane(c, this.run.axis.at(this.xAt(x))) });
  }

  explainLane(c, { t, s }) {
    if (this.run.still) return `${this.run.name(c)}, ${when(s, this.run)}`;
    const [role, term] = this.run.role[c].at(t);
    const words = this.run.stateAt(c, t);
    const can = this.run.reach.at(t);
    let text = `${this.run.name(c)}, ${when(s, this.run)}: ${words}`;
    if (role !== DOWN) text += `, Raft term ${term}, ${count(this.run.applied[c].at(t), "move")} applied`;
    if (this.run.voteless(t).includes(c)) text += "; it cannot vote in Raft yet";
    if (can && !can.record.includes(c)) text += "; it cannot reach a quorum, so it cannot commit moves";
    return `${text}.`;
  }

  showTip(what) {
    const changed = this.hovered?.message !== what?.message;
    this.hovered = what;
    this.tip.hidden = !what;
    if (what) {
      setText(this.tip, what.text);
      const width = this.tip.offsetWidth;
      this.tip.style.left = `${Math.min(Math.max(what.x - width / 2, 4), Math.max(this.width - width - 4, 4))}px`;
      const above = what.y - this.tip.offsetHeight - 12;
      this.tip.style.top = `${above < 0 ? what.y + 16 : above}px`;
    }
    if (changed) this.draw();
  }

  /** presentMessages returns the most important messages of this moment, in order of time. */
  presentMessages() {
    const part = this.part();
    const { run, moment } = this;
    const list = run.messages.filter((m) => m.sent >= part.t0 && m.sent <= part.t1);
    const max = 60; // messages
    if (list.length <= max) return { list, all: list.length };
    const chosen = [...list].sort((a, b) => rank(a) - rank(b) || Math.abs(a.sent - moment.t) - Math.abs(b.sent - moment.t)).slice(0, max);
    return { list: chosen.sort((a, b) => a.sent - b.sent), all: list.length };
  }

  nextMessage(by) {
    const { list } = this.presentMessages();
    if (!list.length) return this.explain("There are no messages at this moment.");
    const i = list.indexOf(this.hovered?.message);
    this.pointAt(list[(i + by + list.length) % list.length] ?? list[0]);
  }

  pointAt(m) {
    this.keepInView(this.run.axis.x(m.sent));
    const [x0, y0, x1, y1] = this.ends(m);
    const text = this.run.explain(m);
    this.showTip({ x: (x0 + x1) / 2, y: (y0 + y1) / 2, message: m, text });
    this.explain(text);
  }

  fillList() {
    if (!this.list.open || !this.moment) return;
    const part = this.part();
    if (this.listed === part) return;
    this.listed = part;
    const { list, all } = this.presentMessages();
    const box = this.list.lastElementChild;
    put(box, h("p.note", {}, all > list.length ? `The ${list.length} most important of ${all} messages.` : count(all, "message") + "."),
      h("ul", {}, list.map((m) => h("li", {}, h("button", {
        type: "button", onfocus: () => this.pointAt(m), onblur: () => this.showTip(null), onmouseenter: () => this.pointAt(m),
      }, this.run.explain(m))))));
  }
}

/** rank returns 0 for the most important messages, and 4 for the least important ones. */
function rank(m) {
  if (m.lost || m.held) return 0;
  if (m.kind === HEARTBEAT) return 4;
  if (m.kind === COMMIT) return 3;
  if (m.answer) return 2;
  return m.kind === APPEND ? 1 : 0;
}

function messageColour(m) {
  switch (m.kind) {
    case HEARTBEAT: case COMMIT: return "--muted";
    case APPEND: return "--entries";
    case CALL: return "--call";
  }
  return "--leader";
}

function distance(x, y, x0, y0, x1, y1) {
  const [dx, dy] = [x1 - x0, y1 - y0];
  const length = dx * dx + dy * dy;
  const f = length ? Math.min(Math.max(((x - x0) * dx + (y - y0) * dy) / length, 0), 1) : 0;
  return Math.hypot(x - x0 - f * dx, y - y0 - f * dy);
}

function legend(run) {
  const lane = (name, words) => h("li", {}, h(`i.lane-key.${name}`, { "aria-hidden": "true" }), words);
  const mark = (kind) => {
    const canvas = h("canvas.mark", { "aria-hidden": "true", "data-mark": kind, width: 36, height: 36 });
    return h("li", {}, canvas, MARK_WORDS[kind]);
  };
  const bars = [lane("waits", "an agreement is not yet in force"), lane("in-force", "an agreement is in force"),
    lane("expired", "an agreement has expired or was replaced")];
  const moves = ["text", "consent", "object", "abstain", "pledge", "refused", "adopted", "failed"];
  if (run.political) {
    return h("details.legend", {}, h("summary", {}, "How to read this chart"), h("p", {}, "Long periods are compressed."),
      h("ul", {}, bars), h("ul", {}, [...moves, "other"].map(mark)));
  }
  return h("details.legend", {}, h("summary", {}, "How to read this chart"),
    h("p", {}, "Shaded columns show node activity. The run skips the time between them. Long periods are compressed."),
    h("ul", {}, bars), h("ul", {}, lane("leader", "Raft leader"),
      lane("candidate", run.entries.size ? "candidate" : "requesting pre-votes or votes"),
      run.entries.size ? lane("asks", "requesting pre-votes") : null,
      lane("follower", "follower"), lane("down", "down"),
      lane("hatched", "cannot reach a quorum"), lane("entries", "message with entries"), lane("votes", "votes"),
        lane("call", "non-Raft request, such as a move on its way to the leader"),
      lane("quiet", "heartbeat, commit notice"), lane("lost", "lost")),
    h("ul", {}, [...moves, "fault", "mended", "election", "waiting", "other"].map(mark)));
}
