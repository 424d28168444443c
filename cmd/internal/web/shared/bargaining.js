// How capitals bargained over a plan: the path of the texts on the map of deals, the table of the
// versions, and the points. It draws a report.Talks, up to the version that the player shows.

import { h, put, s } from "./dom.js";

/**
 * @typedef {object} DealMap a deal is a list of points, one for each party
 * @property {string[]} parties
 * @property {number[]} walk_away
 * @property {[number, number]} axes
 * @property {number[][]} accepted
 * @property {number[][]} refused
 * @property {boolean} sampled
 * @property {number[][]} path
 * @property {number[]} [nash]
 * @property {boolean} adopted
 */

/** @typedef {{plan: string, heading: string, versions: string[][], points?: string[][], notes: string[], map?: DealMap}} Talks */

const WIDTH = 440;
const HEIGHT = 340;
const MARGIN = { left: 52, right: 16, top: 16, bottom: 28 };

/**
 * table returns a table whose first row is its head.
 * @param {string[][]} rows
 * @param {string} label
 * @returns {HTMLElement}
 */
function table([head, ...rows], label) {
  return h("div.talks-table", { tabindex: 0, role: "group", "aria-label": label }, h("table", {},
    h("thead", {}, h("tr", {}, head.map((x) => h("th", { scope: "col" }, x)))),
    h("tbody", {}, rows.map((row) => h("tr", {}, row.map((x, i) => (i ? h("td", {}, x) : h("th", { scope: "row" }, x))))))));
}

/**
 * scale returns where a party's points lie between two places, and round numbers for its axis.
 * @param {DealMap} map
 * @param {number} party
 * @param {number} from
 * @param {number} to
 * @returns {{at: (points: number) => number, ticks: number[]}}
 */
function scale(map, party, from, to) {
  const all = [...map.accepted, ...map.refused, ...map.path, map.nash ?? map.walk_away, map.walk_away].map((deal) => deal[party]);
  const span = Math.max(...all) - Math.min(...all) || 1;
  const low = Math.min(...all) - span * 0.05;
  const high = low + span * 1.1;
  const unit = 10 ** Math.floor(Math.log10(span / 5));
  const step = unit * ([1, 2, 5].find((m) => m * unit >= span / 5) ?? 10);
  const ticks = [];
  for (let n = Math.ceil(low / step); n * step <= high; n++) ticks.push(Number((n * step).toPrecision(12)));
  return { at: (points) => Math.round((from + ((points - low) / (high - low)) * (to - from)) * 10) / 10, ticks };
}

/** Bargaining shows the talks on one plan. */
export class Bargaining {
  /** @param {Talks} talks */
  constructor(talks) {
    this.talks = talks;
    this.version = talks.versions.length - 1;
    this.axes = [...(talks.map?.axes ?? [0, 1])];
    this.chart = h("div.talks-chart");
    this.path = s("g");
    this.place = (/** @type {number[]} */ deal) => deal;
    this.versions = table(talks.versions, "Versions");
    const points = talks.points && table(talks.points, "Points");
    points?.classList.add("talks-points");
    this.el = h("section.talks", {}, h("h2", {}, talks.heading),
      h("div.talks-top", {}, talks.map && this.figure(talks.map), h("div", {}, points, talks.notes.map((text) => h("p", {}, text)))), this.versions);
    if (talks.map) this.drawMap(talks.map);
  }

  /**
   * figure returns the map with its key. With more than two parties, a reader chooses the axes.
   * @param {DealMap} map
   * @returns {HTMLElement}
   */
  figure(map) {
    const axes = ["Across", "Up"].map((name, i) => {
      if (map.parties.length < 3) return h("span", {}, `${name}: points for ${map.parties[this.axes[i]]}`);
      const choice = h("select", {}, map.parties.map((party, n) => h("option", { selected: n === this.axes[i] }, party)));
      choice.addEventListener("change", () => {
        this.axes[i] = choice.selectedIndex;
        this.drawMap(map);
      });
      return h("label", {}, `${name}: points for `, choice);
    });
    const key = [["talks-text", "①", "versions, in order"], ["talks-accepted", "●", "deals that all accept"],
      ["talks-refused", "·", "deals that somebody refuses"],
      ...(map.nash ? [["talks-nash", "◇", "Nash point"]] : []), ["talks-limit", "┄", "walk-aways"]];
    return h("figure", {}, h("div.talks-axes", {}, axes), this.chart,
      h("figcaption", {}, key.map(([look, mark, text]) => h("span", {}, h(`b.${look}`, { "aria-hidden": "true" }, mark), ` ${text}`)),
        map.sampled && h("span", {}, "Only some of the deals are shown.")));
  }

  /**
   * drawMap draws the deals on the chosen axes.
   * @param {DealMap} map
   * @returns {void}
   */
  drawMap(map) {
    const [across, up] = this.axes;
    const [left, right, top, bottom] = [MARGIN.left, WIDTH - MARGIN.right, MARGIN.top, HEIGHT - MARGIN.bottom];
    const x = scale(map, across, left, right);
    const y = scale(map, up, bottom, top);
    this.place = (/** @type {number[]} */ deal) => [x.at(deal[across]), y.at(deal[up])];
    const [limitX, limitY] = this.place(map.walk_away);
    const [refused, accepted] = [map.refused, map.accepted].map((deals) => deals.map((deal) => `M${this.place(deal)}h0`).join(""));
    put(this.chart, s("svg", { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, role: "img",
      "aria-label": `Points for ${map.parties[across]} and ${map.parties[up]} in each version and deal. ` +
        `The tables list the versions and their points.` },
    s("rect.talks-enough", { x: limitX, y: top, width: right - limitX, height: limitY - top }),
    s("path.talks-frame", { d: `M${left},${top}V${bottom}H${right}` }),
    x.ticks.map((n) => s("text", { x: x.at(n), y: bottom + 18, "text-anchor": "middle" }, n.toLocaleString("en"))),
    y.ticks.map((n) => s("text", { x: left - 6, y: y.at(n) + 4, "text-anchor": "end" }, n.toLocaleString("en"))),
    s("path.talks-limit", { d: `M${limitX},${top}V${bottom}M${left},${limitY}H${right}` }),
    s("path.talks-refused", { d: refused }), s("path.talks-accepted", { d: accepted }), this.path,
    map.nash && s("path.talks-nash", { d: `M${this.place(map.nash)}m0,-15l15,15l-15,15l-15,-15z` })));
    this.show(this.version);
  }

  /**
   * show draws the path up to a version, and marks its row.
   * @param {number} version from 1; 0 before the first proposal
   * @returns {void}
   */
  show(version) {
    this.version = version;
    this.versions.querySelectorAll("tbody tr").forEach((row, i) => {
      row.classList.toggle("talks-now", i + 1 === version);
      row.classList.toggle("talks-ahead", i + 1 > version);
    });
    const places = (this.talks.map?.path ?? []).slice(0, version).map((deal) => this.place(deal));
    const covered = places.map(([x, y], i) => places.slice(i + 1).some((later) => Math.hypot(later[0] - x, later[1] - y) < 14)); // half a number would read as another
    put(this.path, s("polyline.talks-line", { points: places.join(" ") }), places.map(([x, y], i) => s(i + 1 === places.length ? "g.talks-text.talks-now" : "g.talks-text", {},
      s("circle", { cx: x, cy: y, r: 9 }), !covered[i] && s("text", { x, y: y + 3.5, "text-anchor": "middle" }, String(i + 1)))));
  }
}
