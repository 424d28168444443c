// The stage's part of the page's address: #stage=SCENE.STEP.CLICKS. Package stage reads and checks it.

const LONGEST = 40_000; // characters: more than package stage opens, and less than its server reads
const RETRY = 500; // ms

/**
 * addressIn returns what follows #stage=, or null if the fragment is not that of the stage.
 * @param {string} fragment
 */
export function addressIn(fragment) {
  const found = /^#stage(?:=(.*)|\.*)$/.exec(fragment);
  return found && (found[1] ?? "").slice(0, LONGEST);
}

/** AddressBar writes the page's address. */
export class AddressBar {
  /** @param {boolean} isOnWebSite whether other people can open the page at its address */
  constructor(isOnWebSite) {
    this.isOnWebSite = isOnWebSite;
    this.retry = 0;
    this.needsEntry = false;
    window.addEventListener("hashchange", () => { // the reader has gone elsewhere
      clearTimeout(this.retry);
      this.needsEntry = false;
    });
  }

  /** link is the address to send to others. It leaves out a local server's secret and a local file's folder. */
  get link() {
    return this.isOnWebSite ? location.href : `parley.html${location.hash}`;
  }

  /**
   * write tries until the address is there, since browsers refuse it for a while when a key is held down.
   * @param {string | null} address null for the page without the stage
   * @param {boolean} keepsOld whether the browser's Back must return to the present address
   * @param {string | null} state what the browser's history keeps with it
   */
  write(address, keepsOld, state = null) {
    const hash = address === null ? "" : `#stage=${address}`;
    clearTimeout(this.retry);
    this.needsEntry ||= keepsOld;
    try {
      const url = location.href.split("#")[0] + hash;
      if (location.hash !== hash) history[this.needsEntry ? "pushState" : "replaceState"](state, "", url);
      else if (history.state !== state) history.replaceState(state, "", url);
    } catch {
      // Some browsers refuse with an error, and others silently.
    }
    if (location.hash === hash) this.needsEntry = false;
    else this.retry = setTimeout(() => this.write(address, false, state), RETRY);
  }
}
