// What the pages of a class share: how they get their state and send requests, and the clock.

import { h, put, setText } from "../../../web/shared/dom.js";
import { dialog } from "../../../web/shared/dialog.js";

const RETRY_DELAY = 1000; // ms until a request without an answer is sent again

/** What the teacher's pages say without a server after the end. The same command would start another class. */
export const STOPPED_AFTER_END = "Parley is not responding. " +
  "If it has stopped, look for discussion.html in the directory of the class, by default under parley-data.";

/** post sends a request. If the server answers with a question, post throws an error. The field ask
    of this error has the question. */
export async function post(address, body = {}) {
  const Parley = Array.from({ length: 4 }, () => Math.random().toString(36).slice(2)).join("").slice(0, 40); // the id of the request; it shows the server that a request is a repetition
  const send = () => fetch(address, { method: "POST", body: JSON.stringify(body), headers: { "Content-Type": "application/json", Parley } });
  const response = await send().catch(() => new Promise((again) => setTimeout(again, RETRY_DELAY)).then(send)).catch(() => {
    throw new Error("The server did not respond. This page shows what has been recorded. If something is missing, try again.");
  });
  const answer = await response.json().catch(() => ({}));
  if (!response.ok) throw Object.assign(new Error(answer.ask ?? answer.error ?? "That did not work. Try again."), { ask: answer.ask });
  return answer;
}

/** confirmed asks a question. It returns a promise: true if the reader presses the button yes. */
export function confirmed(question, yes, ...more) {
  return new Promise((answer) => {
    const el = dialog(question, more, h("button.btn.main", { type: "button", onclick: () => {
      answer(true);
      el.close();
    } }, yes));
    el.addEventListener("close", () => answer(false));
  });
}

/** postConfirmed sends a request. If the server asks a question, the page shows it with the button
    yes, which sends the request again as confirmed. */
export async function postConfirmed(address, body, yes) {
  try {
    return await post(address, body);
  } catch (err) {
    if (!err.ask) throw err;
    return await confirmed(err.ask, yes) ? post(address, { ...body, sure: true }) : null;
  }
}

/**
 * sendOnce returns a function that sends the text of a field, and then empties the field. It ignores
 * a request that is already on its way, as after a double tap.
 * @param {HTMLTextAreaElement} field
 * @param {(body: object) => Promise<unknown>} send resolves to a true value if the request succeeded
 * @returns {(more: object) => Promise<void>} gets the other fields of the request
 */
export function sendOnce(field, send) {
  const underWay = new Set();
  return async (more) => {
    const body = { ...more, text: field.value };
    const key = JSON.stringify(body);
    if (underWay.has(key)) return;
    underWay.add(key);
    const isSent = await send(body).finally(() => underWay.delete(key));
    if (isSent && field.value === body.text) field.value = "";
  };
}

const SPOKEN = [10, 5, 1]; // minutes before the end at which a screen reader says the time

/** Clock counts down by itself while the talk lasts. */
export class Clock {
  constructor() {
    this.time = h("time", { role: "timer" });
    this.voice = h("span.sr", { "aria-live": "polite" });
    this.el = h("span.clock", {}, this.time, this.voice);
    setInterval(() => this.draw(), 250);
  }

  show({ phase, left, total }) {
    this.runs = phase === "talk";
    this.left = phase === "lobby" ? total : left;
    this.since = Date.now();
    this.draw();
  }

  draw() {
    if (this.left === undefined) return;
    const left = Math.max(0, Math.ceil(this.left - (this.runs ? (Date.now() - this.since) / 1000 : 0)));
    setText(this.time, `${Math.floor(left / 60)}:${String(left % 60).padStart(2, "0")}`);
    const minute = SPOKEN.find((m) => left <= m * 60 && left > m * 60 - 5);
    if (minute && this.runs) setText(this.voice, `${minute} ${minute === 1 ? "minute" : "minutes"} left`);
  }
}

/** Part draws an element again only if its data has changed. So the focus and typed text stay. */
export class Part {
  constructor(el, make) {
    Object.assign(this, { el, make });
  }

  show(data) {
    const now = JSON.stringify(data);
    if (now === this.now) return;
    this.now = now;
    const key = this.el.contains(document.activeElement) && document.activeElement.dataset.key;
    put(this.el, this.make(data));
    if (key) this.el.querySelector(`[data-key="${CSS.escape(key)}"]`)?.focus();
  }
}

/** worth returns a bar for the points of a text. A mark on the bar shows the lowest number of
    points that the capital accepts. */
export function worth({ points, walkAway, best }) {
  const bar = h(points < walkAway ? "div.worth.below" : "div.worth", { "aria-hidden": "true" });
  for (const [k, v] of Object.entries({ "--v": points, "--w": walkAway ?? 0, "--of": best || 100 })) bar.style.setProperty(k, v);
  return bar;
}

/** valueOf returns the value in a row of a text, in words. */
export function valueOf({ now, says, values }) {
  return says ?? values?.find((v) => v.value === now)?.label ?? now;
}

/** code returns the picture of a QR code. */
export function code(picture) {
  return h("img.qr", { src: picture, alt: "QR code of the address" });
}

/** ready tells tests that the page is drawn. */
export function ready() {
  document.documentElement.dataset.ready = "yes";
}
