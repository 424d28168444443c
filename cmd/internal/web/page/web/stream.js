// Receives what happens in a running cluster.

/** @import {Film} from "../../shared/run/types.js" */
/**
 * @typedef {object} Hooks
 * @property {(isConnected: boolean) => void} onconnection
 * @property {(parts: object[], film?: Film) => void} onparts with a film, they replace all earlier parts
 */

const LONGEST_CLICK = 1000; // ms

export class Stream {
  /**
   * @param {string} address
   * @param {boolean} hasControls the server then ends each response at once, and the page never reloads itself
   * @param {Hooks} hooks
   */
  constructor(address, hasControls, hooks) {
    this.hasControls = hasControls;
    this.hooks = hooks;
    this.isRenewing = false;
    /** @type {Promise<unknown>} updates wait for it, since they can move or replace what is being clicked */
    this.clickEnded = Promise.resolve();
    this.source = this.follow(address);
    window.addEventListener("pointerdown", () => this.holdUpdates(), { capture: true });
    window.addEventListener("pagehide", () => this.source.close());
    window.addEventListener("pageshow", (e) => e.persisted && location.reload()); // its stream is closed
  }

  holdUpdates() {
    const released = new Promise((done) => {
      window.addEventListener("click", () => setTimeout(done), { capture: true, once: true });
      setTimeout(done, LONGEST_CLICK);
    });
    this.clickEnded = this.clickEnded.then(() => released);
  }

  /**
   * @param {string} address
   * @param {Film} [film] is passed on with the first parts, so that the page is never empty
   */
  follow(address, film) {
    const source = new EventSource(address);
    let expectsEnd = false;
    source.addEventListener("open", () => {
      expectsEnd = this.hasControls;
      this.hooks.onconnection(true);
    });
    source.addEventListener("error", () => {
      if (!expectsEnd) this.hooks.onconnection(false);
      expectsEnd = false;
    });
    source.addEventListener("more", async (e) => {
      const newFilm = film;
      film = undefined;
      await this.clickEnded;
      this.hooks.onparts(JSON.parse(e.data), newFilm);
    });
    source.addEventListener("reload", () => (this.hasControls ? this.renew() : location.reload()));
    return source;
  }

  /** renew loads the page's data again. A reload would lose the keys and clicks of that moment. */
  async renew() {
    if (this.isRenewing) return;
    this.isRenewing = true;
    try {
      const response = await fetch(location.pathname);
      const page = new DOMParser().parseFromString(await response.text(), "text/html");
      const film = JSON.parse(page.getElementById("data").textContent);
      this.source.close();
      this.source = this.follow(film.live, film);
    } catch {
      this.hooks.onconnection(false); // the old stream will ask again
    }
    this.isRenewing = false;
  }
}
