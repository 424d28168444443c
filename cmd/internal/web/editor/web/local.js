// The engine in `parley edit`, which also serves the page. The page's address has a secret in it.
// All requests go to addresses that begin with the page's address.

import { Stopped } from "./calls.js";
import { afterPress } from "./presses.js";

const WATCH = 700; // ms between two looks at the file
const MOST_KEPT_ALIVE = 60000; // bytes that a browser still sends for a closed page

export class LocalEngine {
  constructor({ onready, onfile, ongone }) {
    this.running = new AbortController();
    this.saves = 0; // grows when a save begins, and when it ends
    this.watch(onfile, ongone);
    queueMicrotask(onready);
  }

  /** watch reports each change of the file. It asks again and again: a browser has only six
      connections to a server, so six tabs with a stream each would block all of them. */
  async watch(onfile, ongone) {
    for (let known; ; await new Promise((done) => setTimeout(done, WATCH))) {
      const { saves } = this;
      const now = await this.ask("read", {}).catch(() => null);
      if (!now || saves % 2 || saves !== this.saves) continue; // the answer can be older than the save
      const seen = `${saves} ${now.text}`;
      if (now.gone) ongone();
      else if (seen !== known) onfile(now.text);
      known = seen;
    }
  }

  /** ask reads an answer as lines of JSON: first any number of {progress}, and then {answer} or
      {error}. */
  async ask(name, data, onProgress) {
    const signal = name === "save" || name === "read" ? undefined : this.running.signal;
    if (name === "save") this.saves++;
    try {
      const response = await fetch("engine", { method: "POST", body: JSON.stringify({ name, data }), signal, headers: { "Content-Type": "application/json" } });
      const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
      for (let rest = "", done = false; !done;) {
        const part = await reader.read();
        await new Promise(afterPress);
        signal?.throwIfAborted();
        done = part.done;
        const lines = (rest + (part.value ?? "")).split("\n");
        rest = done ? "" : lines.pop();
        for (const line of lines.filter(Boolean)) {
          const { progress, answer, error } = JSON.parse(line);
          if (error) throw new Error(error);
          if (answer !== undefined && answer !== null) return answer;
          onProgress?.(progress);
        }
      }
    } catch (err) {
      if (signal?.aborted) throw new Stopped();
      if (err instanceof TypeError) throw new Error("“parley edit” is not responding. Restart it and use the page that it opens.");
      throw err;
    } finally {
      if (name === "save") this.saves++;
    }
    throw new Error("The response was incomplete. Try again.");
  }

  /** saveAtLast sends a save that outlives the page. It says whether the text is short enough for that. */
  saveAtLast(data) {
    const body = JSON.stringify({ name: "save", data });
    if (new Blob([body]).size > MOST_KEPT_ALIVE) return false;
    if (body === this.lastBody) return true;
    this.lastBody = body;
    fetch("engine", { method: "POST", body, keepalive: true, headers: { "Content-Type": "application/json" } })
      .catch(() => {}) // a page that stays saves again, and then shows the error
      .finally(() => (this.lastBody = ""));
    return true;
  }

  stop() {
    this.running.abort();
    this.running = new AbortController();
  }
}
