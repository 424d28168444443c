// A button that is drawn again or moved between press and release gets no click. So whatever changes the page
// without the user, such as an answer of the engine, waits until the click has been handled.

const CLICKED = "button, a, summary, label, [role=button], [type=checkbox], [type=radio]";
const NOT_CLICKED = ".grip, [type=range], select"; // a drag needs its answers, and a list can hide the release
const CLICK_DELAY = 400; // ms within which a click follows the release, even on a touch screen

let isPressed = false;
let timer = 0;
/** @type {(() => void)[]} */
const waiting = [];

/**
 * afterPress calls a function at once or, while a button is pressed, after its click. Calls keep their order.
 * @param {() => void} run
 */
export function afterPress(run) {
  if (isPressed || waiting.length) waiting.push(run);
  else run();
}

/** watchPresses must be called once, when the page starts. */
export function watchPresses() {
  addEventListener("pointerdown", (e) => e.button === 0 && press(e), true);
  addEventListener("gotpointercapture", (e) => isPressed && press(e), true); // the timeline makes the press a drag
  addEventListener("keydown", (e) => e.key === " " && press(e), true);
  addEventListener("pointerup", () => isPressed && (timer = setTimeout(release, CLICK_DELAY)), true);
  for (const type of ["click", "keyup", "pointercancel", "contextmenu"]) addEventListener(type, release, true);
  addEventListener("blur", release);
}

/** @param {Event} e */
function press({ target }) {
  release();
  isPressed = target instanceof Element && Boolean(target.closest(CLICKED)) && !target.closest(NOT_CLICKED);
}

function release() {
  clearTimeout(timer);
  isPressed = false;
  if (waiting.length) setTimeout(runNext);
}

/** runNext gives each call a task of its own, so that one answer is drawn before the next arrives. */
function runNext() {
  if (isPressed) return;
  if (waiting.length > 1) setTimeout(runNext);
  waiting.shift()?.();
}
