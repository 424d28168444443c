// The nodes of a run: their network beside their logs. Wires is the same network for the stage and
// for a class, where a click gives a node or a link a fault.

import { h, put, s, setText } from "./dom.js";
import { DOWN } from "./model.js";
import { Logs } from "./logs.js";
import { FEW, Network } from "./network.js";

const UNOBSERVED = "The nodes were not being observed at this time, so the leader and logs are unknown.";
const ONE_POLL = 100; // ms in which a live page notes the logs of all nodes

export class Machines {
  /** seek is called with a step of the run. details is the pane that can replace the network. */
  constructor(seek, details) {
    this.details = details;
    this.seek = seek;
    this.event = h("p.machine-event");
    this.state = h("p.machine-state");
    this.picture = h("div.network");
    this.rest = h("div");
    this.wires = h("div.wires", {}, h("div", {}, this.rest, this.event, this.state), this.picture, details.el);
    this.el = h("section.card.machines", {}, this.wires);
  }

  /** setRun replaces the run. The next call of show draws it. */
  setRun(run) {
    this.run = run;
    this.drawn = false;
  }

  draw() {
    this.drawn = true;
    const { run } = this;
    const [room, width] = [this.network?.room, this.logs?.width]; // to measure them again would cost two layouts
    this.network = new Network(run);
    put(this.picture, this.network.svg, this.network.legend);
    this.wires.classList.toggle("wide", run.capitals.length > FEW);
    this.wires.classList.toggle("middle", run.capitals.length > 4 && run.capitals.length <= FEW);
    this.logs = (run.seesDisks && run.logs.length) || run.live ? new Logs(run, this.details) : null;
    if (this.logs) this.logs.width = width;
    const keepers = run.capitals.length === 1 ? "1 node keeps" : `${run.capitals.length} nodes keep`;
    put(this.rest, this.logs?.el ?? h("h2", {}, `${keepers} the record`));
    this.network.resized(room);
  }

  /** redraw draws everything again, after something was added to the run. */
  redraw() {
    this.network?.clearState();
  }

  /** seekTo goes to a step, or to a position x of the run's axis. For a position, the machines are shown
      as they were at exactly that time. */
  seekTo({ step, x }) {
    const { run } = this;
    const at = x === undefined ? null : { ...run.axis.at(x), x };
    step ??= run.steps.findLastIndex((s) => s.t <= at.t);
    this.exact = at && { ...at, step };
    this.seek(step);
    this.exact = null;
  }

  /** show shows the machines at the moment of a step. Infinity is the end. */
  show(step) {
    if (!this.drawn) this.draw();
    this.moment = this.exact ?? this.run.moment(step);
    const isObserved = this.run.isObserved(this.moment.t);
    this.wires.classList.toggle("unobserved", !isObserved);
    this.network.show(this.moment);
    const isOver = this.exact || this.moment.idle; // the picture shows a later state than that step's
    const last = isOver ? null : this.run.steps[this.moment.step];
    this.network.showMessages(last?.arrows);
    setText(this.event, last && (last.machine || last.plain) ? last.text : ""); // the texts of other steps are not about machines
    setText(this.state, isObserved ? this.network.words.textContent : UNOBSERVED);
  }

  /** showLogs draws the logs at the moment of the last call of show. height is the px that the first screen has for their rows. */
  showLogs(height = Infinity) {
    this.logs?.change({ t: this.logsTime(), index: this.liveIndex(), height });
  }

  /** logsTime returns the time of the logs that are shown. At a move on a live page, it is later than the move. */
  logsTime() {
    const index = this.liveIndex();
    return index ? this.seenCommitted(index) : this.moment.t;
  }

  /**
   * fitNetwork limits the height of the diagram.
   * @param {number} height the px that the first screen has for it
   */
  fitNetwork(height = Infinity) {
    this.picture.style.setProperty("--room", Number.isFinite(height) ? `${Math.floor(height)}px` : "");
  }

  /** liveIndex returns the index of the move at which a live page stands, or 0. */
  liveIndex() {
    const { run, moment } = this;
    const step = run.steps[moment.step];
    const isAtMove = !moment.idle && step?.t === moment.t && step.kind !== "waiting";
    return run.live && isAtMove && run.isObserved(moment.t) ? step.index ?? 0 : 0;
  }

  /**
   * seenCommitted returns when a live page had read logs in which an entry is committed. It polls them, so they lag.
   * @param {number} index
   */
  seenCommitted(index) {
    const firstRead = ({ times, values }) => times[values.findIndex(({ commit }) => commit >= index)];
    const reads = this.run.held.map(firstRead).filter((t) => t !== undefined);
    const first = Math.min(...reads);
    return Math.max(this.moment.t, ...reads.filter((t) => t - first < ONE_POLL));
  }
}

/** stateOf says how a machine or a line is at a time. On the stage and in a class, a line works or is cut. */
function stateOf(run, [a, b], t) {
  if (b === undefined) return run.role[a].at(t)[0] === DOWN ? "stopped" : "running";
  return run.linesAt(t).some((l) => l.from === a && l.to === b) ? "cut" : "working";
}

/** Wires is a network in which machines and lines can be pressed. */
export class Wires extends Network {
  constructor(run, choose, sizes = {}) {
    super(run, sizes);
    this.svg.removeAttribute("aria-hidden");
    this.svg.setAttribute("role", "group");
    this.svg.setAttribute("aria-label", "The network");
    this.buttons = new Map();
    const press = (spec, props, chosen) => {
      const el = s(spec, { ...props, role: "button", tabindex: 0, "aria-pressed": "false", onclick: () => choose(chosen), onkeydown: (e) => {
        if (e.key !== "Enter" && e.key !== " ") return;
        e.preventDefault();
        e.stopPropagation();
        choose(chosen);
      } });
      this.buttons.set(chosen, el);
      return el;
    };
    const lines = [];
    const n = run.capitals.length;
    for (let a = 0; n <= FEW && a < n; a++) {
      for (let b = a + 1; b < n; b++) {
        const [p, q] = [this.places[a], this.places[b]];
        lines.push(press("line.press", { x1: p.x, y1: p.y, x2: q.x, y2: q.y }, [a, b]));
      }
    }
    this.svg.prepend(s("g", {}, lines));
    this.svg.append(s("g", {}, run.capitals.map((_, i) => press("circle.press", { cx: this.places[i].x, cy: this.places[i].y, r: this.node + 6 }, [i]))));
  }

  show(moment) {
    super.show(moment);
    const { run } = this;
    for (const [chosen, el] of this.buttons) {
      const what = chosen.length === 1 ? `${run.name(chosen[0])}'s node`
        : `Link between ${run.name(chosen[0])} and ${run.name(chosen[1])}`;
      el.setAttribute("aria-label", `${what}, ${stateOf(run, chosen, moment.t)}`);
    }
  }

  choose(now) {
    for (const [chosen, el] of this.buttons) el.setAttribute("aria-pressed", String(String(chosen) === String(now)));
  }
}
