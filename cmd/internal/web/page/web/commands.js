// Runs the commands of the control panel on the server, and lists them with their output, the newest first.

import { h, put } from "../../shared/dom.js";
import { update } from "./update.js";

/** @typedef {{verb: string, subject?: string, flags?: string[][]}} Command */
/**
 * @typedef {object} Entry
 * @property {string} verb
 * @property {string} line the command as the server wrote it; "" until it starts
 * @property {string} output
 * @property {number} [status] its exit status, if that is known
 * @property {boolean} [isOver]
 */

const KEPT = 100; // commands
const MOST_WAITING = 3; // a browser opens six connections to a server, and the stream and the repairs need some
const REPAIRS = ["heal", "restart", "resume"];
const TOO_MANY = `${MOST_WAITING} commands are still running. Wait for one to end, or heal or restart a node.`;
const LOST = "The result is unknown, because the connection ended. To see the recorded moves, run:";

/**
 * commandLine shows a command so that it can be copied, and so that it wraps before a flag.
 * @param {string} line
 */
export function commandLine(line) {
  const spec = (/** @type {string} */ part) => (/^--data[ =]/.test(part) ? "span.data-flag" : "span");
  const parts = line.split(/ (?=--)/).map((part) => h(spec(part), { dir: "ltr" }, part)); // dir keeps out invisible marks
  return h("code", {}, parts.map((part, i) => [i > 0 && " ", part]));
}

/**
 * outputLines returns an element for each line. A cell that does not fit beside the one before it moves below that,
 * where it has the panel's whole width. Indented lines begin there too.
 * @param {string} output
 */
function outputLines(output) {
  return output.trimEnd().split("\n").map((line) => {
    const parts = line.trim().split(/( {2,})/); // cells, with the gaps between them
    const cells = parts.map((part, i) => (i % 2 ? part : h("span", {}, part)));
    return h(line.startsWith(" ") ? "span.indented" : "span", {}, cells, "\n");
  });
}

export class Commands {
  /**
   * @param {Entry[]} earlier those from before the page was loaded again
   * @param {() => void} onchange a command has started or ended
   * @param {string} record the command that lists the recorded moves
   */
  constructor(earlier, onchange, record) {
    this.lost = `${LOST}\n  ${record}`;
    this.onchange = onchange;
    /** @type {Map<Entry, HTMLDetailsElement>} the oldest first */
    this.items = new Map();
    /** @type {Set<string>} the keys of the commands under way */
    this.running = new Set();
    this.hint = h("p.sub", {}, "Each click runs a command. It appears here, with its output.");
    this.el = h("div.commands", { role: "log", "aria-label": "Commands", tabindex: 0 }, this.hint);
    for (const entry of earlier) this.add(entry.isOver ? entry : { ...entry, output: this.lost, isOver: true });
  }

  get entries() {
    return [...this.items.keys()];
  }

  /**
   * run says whether the command succeeded.
   * @param {string} key names its button, which is off meanwhile
   * @param {Command} command
   */
  async run(key, command) {
    const { verb } = command;
    if (this.running.size >= MOST_WAITING && !REPAIRS.includes(verb)) {
      this.add({ verb, line: "", output: TOO_MANY, isOver: true });
      return false;
    }
    /** @type {Entry} */
    const entry = { verb, line: "", output: "waiting …" };
    this.add(entry);
    this.running.add(key);
    this.onchange();
    const result = await this.send(command, entry).catch(() => ({ output: this.lost }));
    this.draw(Object.assign(entry, result, { isOver: true }));
    this.running.delete(key);
    this.onchange();
    return entry.status === 0;
  }

  /**
   * send shows the command line as soon as the server has written it, and returns the result.
   * @param {Command} command
   * @param {Entry} entry
   * @returns {Promise<{output: string, status?: number}>}
   */
  async send(command, entry) {
    const headers = { "Content-Type": "application/json" };
    const response = await fetch("command", { method: "POST", headers, body: JSON.stringify(command) });
    if (!response.ok) return { output: await response.text() };
    let result = { output: this.lost };
    for await (const { progress, answer, error } of messagesOf(response)) {
      if (progress) this.draw(Object.assign(entry, { line: progress }));
      else result = answer ?? { output: error };
    }
    return result;
  }

  /**
   * add folds the commands that have succeeded, and puts a new one above them.
   * @param {Entry} entry
   */
  add(entry) {
    for (const [older, item] of this.items) {
      if (!older.isOver) continue;
      if (older.status === 0) item.open = false;
      if (this.items.size < KEPT) continue;
      item.remove();
      this.items.delete(older);
    }
    const item = h("details", { open: true }, h("summary"), h("samp"));
    this.items.set(entry, item);
    this.draw(entry);
    this.hint.remove();
    this.el.prepend(item);
    this.el.scrollTo(0, 0);
  }

  /** @param {Entry} entry */
  draw(entry) {
    const { verb, line, output, status, isOver } = entry;
    const item = this.items.get(entry);
    const title = line ? commandLine(line) : h("b", {}, isOver ? `Could not ${verb}` : `Starting to ${verb}`);
    item.classList.toggle("waiting", !isOver);
    item.classList.toggle("failed", Boolean(isOver) && status !== 0);
    update(item.firstElementChild, title, status > 0 && h("span.sub", {}, `exit status ${status}`));
    put(item.lastElementChild, outputLines(output));
  }
}

/**
 * messagesOf yields the JSON value on each line of a response, as it arrives.
 * @param {Response} response
 */
async function* messagesOf(response) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    const lines = (rest + read.value).split("\n");
    rest = lines.pop();
    yield* lines.map((line) => JSON.parse(line));
  }
}
