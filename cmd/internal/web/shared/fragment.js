// The part of the page's address that begins with #.

/**
 * onFragment calls a function with each fragment that the reader enters or goes back to. The fragment comes from the
 * event, because a timer of the page can overwrite location.hash before the event arrives.
 * @param {(fragment: string) => void} follow
 */
export function onFragment(follow) {
  window.addEventListener("hashchange", (e) => follow(new URL(e.newURL).hash));
}
