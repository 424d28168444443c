// The engine as WebAssembly in a worker. If the engine crashes while it answers a question, or does
// not stop in time, it is started again.

import { Calls, Stopped } from "./calls.js";
import { afterPress } from "./presses.js";

const STOP_TIMEOUT = 2000; // ms that an engine may take to stop
const LONG = new Set(["run", "page", "why", "analyze", "counts", "strip-on-raft"]); // questions for the second worker
// What a reader has pressed; a change of the file does not make it needless.
const KEPT = new Set(["exercise", "edit", "stage", "progress"]);

/** WorkerEngine uses a second worker for questions that take long, so that the first worker can
    answer the others at once. */
export class WorkerEngine {
  constructor({ onready, oncrash }) {
    this.first = new Thread(onready, oncrash);
  }

  ask(name, data, onProgress) {
    if (!LONG.has(name) && data.do !== "check") return this.first.ask(name, data, onProgress);
    this.second ??= new Thread();
    return this.second.ask(name, data, onProgress);
  }

  /** stop ends the open questions about the file. With all, it also ends what a reader has pressed. If
      a worker does not react in time, it is started again. */
  stop(timeout = STOP_TIMEOUT, all = false) {
    this.first.stop(timeout, all);
    this.second?.stop(timeout, all);
  }
}

/** Thread is one worker with an engine. */
class Thread {
  constructor(onready, oncrash) {
    Object.assign(this, { onready, oncrash, calls: new Calls(), patience: 1 });
    if (document.readyState !== "loading") this.start();
    else document.addEventListener("DOMContentLoaded", () => this.start()); // the engine is at the end of the page, which the browser has not read yet
  }

  start() {
    const glue = JSON.parse(document.getElementById("glue").textContent);
    const address = URL.createObjectURL(new Blob([`${glue}\n(${inside})()`], { type: "text/javascript" }));
    const worker = new Worker(address);
    worker.onmessage = ({ data }) => this.receive(data);
    worker.onerror = (e) => this.restart(true, e.message);
    worker.postMessage(document.getElementById("wasm").textContent);
    this.worker = worker;
    this.ready = this.failed = false;
  }

  receive({ ready, crashed, why, stopped, id, progress, answer }) {
    if (ready) {
      this.onready?.(); // first, since it can make the waiting calls needless
      this.ready = true;
      for (const { message } of this.calls.open.values()) this.worker.postMessage(message);
    } else if (crashed) this.restart(true, why);
    else if (stopped) clearTimeout(this.watch);
    else if (progress) afterPress(() => this.calls.progress(id, JSON.parse(progress)));
    else afterPress(() => this.calls.done(id, JSON.parse(answer)));
  }

  ask(name, data, onProgress) {
    if (this.failed) this.start();
    const { message, answer } = this.calls.add(name, data, onProgress, KEPT.has(name));
    if (this.ready) this.worker.postMessage(message);
    return answer;
  }

  stop(timeout, all) {
    if (!this.calls.open.size) return;
    this.calls.drop(new Stopped(), Boolean(all));
    if (!this.ready || this.calls.open.size) return; // the engine can only stop all its calls, so the needless ones run on beside a kept one
    this.worker.postMessage({ stop: true });
    clearTimeout(this.watch);
    this.watch = setTimeout(() => this.restart(false), all ? timeout : timeout * this.patience);
  }

  /** restart replaces the worker. If the old one was only slow, the new one gets the open calls. */
  restart(crashed, why) {
    clearTimeout(this.watch);
    this.worker.onmessage = null;
    this.worker.terminate();
    if (crashed && !this.ready) { // a second start would probably fail, too, so it waits for the next question
      this.failed = true;
      const words = `The engine failed to start in this browser${why ? ` (${why})` : ""}. Try another browser.`;
      this.calls.drop(new Error(words));
      return this.oncrash?.(true, words);
    }
    if (!crashed) this.patience *= 2; // on a slow device, to start again takes longer than to wait
    else this.calls.drop(this.oncrash ? new Stopped() : new Error("The engine crashed and is restarting. Please try again.")); // with oncrash, the page says itself what happened
    this.start();
    this.oncrash?.(crashed);
  }
}

/** inside is the code of the worker, after Go's own script. It cannot use anything else of this
    file. */
function inside() {
  const send = (message) => self.postMessage(message);
  // These two undo pack in web.go. One loop for both takes nearly twice as long.
  const groupsIn = (text) => {
    const groups = new Uint8Array(Math.ceil(parseInt(text) * 8 / 7) + 1);
    for (let i = text.indexOf(":") + 1, n = 0; i < text.length; i++) {
      const code = text.charCodeAt(i);
      if (code > 127) groups[n++] = [0, 10, 13, 60][(code >> 7) - 1];
      groups[n++] = code & 127;
    }
    return groups;
  };
  const bytesOf = (groups, length) => {
    const bytes = new Uint8Array(length);
    for (let n = 0, i = 0; n < length; i++) { // eight groups hold seven bytes
      for (let shift = 1; shift < 8; shift++, i++) bytes[n++] = groups[i] << shift | groups[i + 1] >> 7 - shift;
    }
    return bytes;
  };
  const begin = async (packed) => {
    const bytes = bytesOf(groupsIn(packed), parseInt(packed));
    const wasm = new Response(new Response(bytes).body.pipeThrough(new DecompressionStream("gzip"))); // in a page from a file, WebKit cannot read a Blob here
    const go = new self.Go();
    const { instance } = await WebAssembly.instantiate(await wasm.arrayBuffer(), go.importObject);
    await go.run(instance); // until it crashes
    send({ crashed: true });
  };
  self.parleyReady = () => send({ ready: true });
  self.onmessage = ({ data }) => {
    if (typeof data === "string") begin(data).catch((err) => send({ crashed: true, why: String(err) }));
    else if (data.stop) self.parleyAsk("stop", "{}", () => {}, () => send({ stopped: true }));
    else self.parleyAsk(data.name, data.data, (progress) => send({ id: data.id, progress }), (answer) => send({ id: data.id, answer }));
  };
}
