// The marks on a canvas, such as the mark of a move or of a fault. No two kinds differ only in
// colour, so a reader need not see the colours.

const REPAIRS = ["heal", "restart", "release", "resume"];
const OF_NODES = ["read", "snapshot", "skipped", "installed", "still-leads", "steps-down", "voters"]; // neither faults nor moves that wait

/** kindOf returns the kind of mark for a step. */
export function kindOf(step) {
  if (step.decided) return step.decided === "adopted" ? "adopted" : "failed";
  if (step.refused) return "refused";
  if (step.kind === "election") return "election";
  if (step.kind === "fault" && step.machine) return REPAIRS.includes(step.verb) ? "mended" : "fault";
  if (step.machine) return OF_NODES.includes(step.kind) ? "other" : "waiting";
  switch (step.verb) {
    case "consent": case "lift": case "extend": return "consent";
    case "object": case "veto": case "denounce": case "report": return "object";
    case "propose": case "amend": return "text";
    case "pledge": return "pledge";
    case "abstain": case "unpledge": case "leave": case "withdraw": return "abstain";
  }
  return "other";
}

export const MARK_WORDS = {
  text: "proposes or amends", consent: "consents; an obligation is done", object: "objects or vetoes; a violation",
    abstain: "abstains, withdraws or leaves; an obligation is due", pledge: "pledges",
  adopted: "a plan is adopted", failed: "a plan fails or collapses", refused: "a move is refused", fault: "a fault", mended: "a fault ends",
  election: "elected Raft leader", waiting: "a move is pending or unacknowledged", other: "another move, a read or a snapshot",
};

/** colourOf returns the name of the CSS variable with the colour of a mark. */
export function colourOf(kind) {
  switch (kind) {
    case "consent": case "adopted": case "pledge": return "--consent";
    case "object": case "failed": return "--object";
    case "abstain": case "waiting": return "--unsure";
    case "fault": case "mended": case "election": return "--machine";
    case "refused": return "--muted";
  }
  return "--ink";
}

/** drawMark draws a mark around x, y. paint returns the value of a CSS variable. */
export function drawMark(g, kind, x, y, r, paint) {
  const colour = paint(colourOf(kind));
  const paper = paint("--card");
  g.save();
  g.translate(x, y);
  g.lineWidth = 1.6;
  g.strokeStyle = colour;
  g.fillStyle = colour;
  const path = (points) => {
    g.beginPath();
    points.forEach(([px, py], i) => (i ? g.lineTo(px * r, py * r) : g.moveTo(px * r, py * r)));
    g.closePath();
  };
  const halo = () => {
    g.save();
    g.strokeStyle = paper;
    g.lineWidth = 4;
    g.stroke();
    g.restore();
  };
  const tick = (points, colour) => {
    g.strokeStyle = colour;
    g.lineWidth = 1.8;
    g.beginPath();
    points.forEach(([px, py], i) => (i ? g.lineTo(px * r, py * r) : g.moveTo(px * r, py * r)));
    g.stroke();
  };
  switch (kind) {
    case "consent": case "adopted":
      g.beginPath();
      g.arc(0, 0, kind === "adopted" ? r * 1.25 : r, 0, 7);
      halo();
      g.fill();
      tick([[-0.5, 0.02], [-0.12, 0.42], [0.52, -0.38]], paper);
      break;
    case "object": case "failed": {
      const k = kind === "failed" ? 1.35 : 1.15;
      path([[0, -k], [k, 0], [0, k], [-k, 0]]);
      halo();
      g.fill();
      tick([[-0.36, -0.36], [0.36, 0.36]], paper);
      tick([[0.36, -0.36], [-0.36, 0.36]], paper);
      break;
    }
    case "text":
      path([[-0.8, -1], [0.8, -1], [0.8, 1], [-0.8, 1]]);
      halo();
      g.fill();
      tick([[-0.4, -0.35], [0.4, -0.35]], paper);
      tick([[-0.4, 0.25], [0.4, 0.25]], paper);
      break;
    case "pledge":
      path([[0, -1.1], [1.05, 0.8], [-1.05, 0.8]]);
      halo();
      g.fill();
      break;
    case "abstain": case "waiting":
      g.beginPath();
      g.arc(0, 0, r * 0.85, 0, 7);
      halo();
      g.fillStyle = paper;
      g.fill();
      g.stroke();
      break;
    case "refused":
      g.beginPath();
      g.arc(0, 0, r * 0.9, 0, 7);
      halo();
      g.fillStyle = paper;
      g.fill();
      g.stroke();
      tick([[-0.6, 0.6], [0.6, -0.6]], colour);
      break;
    case "fault":
      path([[0.35, -1.2], [-0.75, 0.2], [-0.02, 0.2], [-0.35, 1.2], [0.75, -0.2], [0.02, -0.2]]);
      halo();
      g.fill();
      break;
    case "mended":
      g.beginPath();
      g.arc(0, 0, r * 0.85, 0.7, 5.6);
      halo();
      g.stroke();
      path([[0.35, -0.75], [1.05, -0.55], [0.6, 0.05]]);
      g.fill();
      break;
    case "election": {
      const points = [];
      for (let i = 0; i < 10; i++) {
        const a = (Math.PI * i) / 5 - Math.PI / 2;
        const d = i % 2 ? 0.5 : 1.2;
        points.push([Math.cos(a) * d, Math.sin(a) * d]);
      }
      path(points);
      halo();
      g.fill();
      break;
    }
    default:
      g.beginPath();
      g.arc(0, 0, r * 0.5, 0, 7);
      halo();
      g.fill();
  }
  g.restore();
}
