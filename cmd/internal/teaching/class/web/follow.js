// How a page of a class gets its state.
//
// A browser opens at most six connections to a server, and a stream holds one of them for good. So
// the tabs that show the same page share one stream: the tab that was opened or looked at last
// reads it, and passes on what it reads.
//
// Some tunnels hold back an answer until it has ended, so a stream stays silent. Then the page polls:
// it asks for one state every second.

const ANSWER_TIMEOUT = 4000; // ms that the server may take for its first answer
const SILENCE_TIMEOUT = 12000; // ms without a message until the page connects again
const POLL_PAUSE = 1000; // ms between two requests of a page that polls
const SEATLESS_PAUSE = 2000; // ms between two requests of a browser without a seat, which gets no stream
const RETRY_DELAY = 1000; // ms; the pauses between two attempts are computed from it

/**
 * @typedef {object} Hooks
 * @property {(state: object) => void} show gets each state that the server sends
 * @property {(lost: boolean) => void} lost says that the connection is lost, or works again
 * @property {() => void} [none] says, again and again, that this browser has no seat
 */

/**
 * @typedef {object} News what the reading tab tells the others; {} says that it is still there
 * @property {string} [data] a state, as JSON
 * @property {boolean} [lost]
 * @property {boolean} [none]
 * @property {number} [reads] the time at which the sender began to read
 * @property {boolean} [leaves]
 */

/**
 * follow shows the states of a stream. It returns a function that connects again.
 * @param {string} address
 * @param {Hooks} hooks
 * @returns {() => void}
 */
export function follow(address, { show, lost, none }) {
  const tabs = globalThis.BroadcastChannel ? new BroadcastChannel(new URL(address, location.href).href) : null;
  /** @type {AbortController | null} */
  let stream = null; // null while another tab reads
  let since = 0;
  let watch = 0;
  let polls = false;

  /** @param {News} news */
  function take(news) {
    if (news.lost) lost(true);
    else if (news.none || news.data) lost(false); // "no seat" is an answer, too
    if (news.none) none?.();
    else if (news.data) show(JSON.parse(news.data));
  }

  /**
   * later connects after some ms. A hidden page connects when somebody looks at it. Otherwise, if a
   * student has too many pages open, the server would end their streams in turn, without end.
   * @param {number} ms
   */
  function later(ms) {
    clearTimeout(watch);
    watch = window.setTimeout(() => document.hidden || open(), ms);
  }

  /** @returns {Promise<void>} */
  async function open() {
    clearTimeout(watch);
    stream?.abort();
    const mine = (stream = new AbortController());
    since = Math.max(Date.now(), since + 1) + Math.random(); // of two tabs that begin together, one gives way
    tabs?.postMessage({ reads: since });
    /** @param {News} news */
    const tell = (news) => {
      if (mine !== stream) return;
      tabs?.postMessage(news);
      take(news);
    };
    const ended = await read(polls ? `${address}${address.includes("?") ? "&" : "?"}once` : address, mine, tell);
    if (mine !== stream) return;
    if (ended === "silent" && !polls && !document.hidden) { // a hidden page may only have slept
      polls = true;
      return open();
    }
    if (ended === "worked" && polls) return later(POLL_PAUSE);
    if (ended === "failed" && !navigator.onLine) polls = false; // the network was the cause
    if (ended !== "worked") tell(ended === "no seat" ? { none: true } : { lost: true });
    if (mine !== stream) return;
    if (ended === "no seat") later(SEATLESS_PAUSE);
    else later(ended === "worked" ? RETRY_DELAY / 5 : RETRY_DELAY * (1 + Math.random()));
  }

  tabs?.addEventListener("message", (/** @type {MessageEvent<News>} */ { data: news }) => {
    if (news.reads && news.reads > since) {
      since = news.reads;
      stream?.abort();
      stream = null;
    }
    if (stream) return;
    later(news.leaves ? RETRY_DELAY * Math.random() : SILENCE_TIMEOUT);
    take(news);
  });
  document.addEventListener("visibilitychange", () => document.hidden || open()); // a phone that slept may have lost the connection
  addEventListener("pagehide", () => stream && tabs?.postMessage({ leaves: true }));
  addEventListener("online", open);
  addEventListener("offline", () => lost(true));
  open();
  return open;
}

/**
 * read reads a stream until it ends, fails or falls silent, and says how it has ended.
 * @param {string} address
 * @param {AbortController} stream
 * @param {(news: News) => void} tell
 * @returns {Promise<"no seat" | "worked" | "silent" | "failed">}
 */
async function read(address, stream, tell) {
  let timer = 0;
  /** @param {number} ms */
  const wait = (ms) => {
    clearTimeout(timer);
    timer = window.setTimeout(() => stream.abort("silent"), ms);
  };
  let had = false;
  try {
    wait(address.endsWith("once") ? SILENCE_TIMEOUT : ANSWER_TIMEOUT); // a poll has nothing to fall back on
    const response = await fetch(address, { signal: stream.signal, cache: "no-store" });
    if (response.status === 204) return "no seat";
    if (!response.ok || !response.body) return "failed";
    const reader = response.body.getReader();
    const decoder = new TextDecoder();
    for (let rest = "", part = await reader.read(); !part.done; part = await reader.read()) {
      wait(SILENCE_TIMEOUT);
      const events = (rest + decoder.decode(part.value, { stream: true })).split("\n\n");
      rest = events.pop() ?? "";
      const data = events.map((e) => /^data: ?(.*)/m.exec(e)?.[1]).filter(Boolean).pop(); // only the last event matters, since each has the whole state
      had ||= Boolean(data);
      tell({ data });
    }
  } catch (err) {
    if (!(err instanceof TypeError || stream.signal.aborted)) console.error(err);
  } finally {
    clearTimeout(timer);
  }
  if (stream.signal.reason === "silent") return "silent";
  return had ? "worked" : "failed";
}
