// Links that contain a whole file, compressed. A browser never sends the part of an address after
// the #, so the server of the page does not get the file.

const MAX_LINK = 100_000; // letters after file=
const MAX_FILE = 300_000; // bytes, not compressed

/** linkTo returns the address of this page with a file in it. */
export async function linkTo(text) {
  const packed = new Blob([text]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
  let letters = "";
  for (const b of bytes) letters += String.fromCharCode(b);
  const code = btoa(letters).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  return `${location.href.split("#")[0]}#file=${code}`;
}

/** fileIn returns the file in a fragment, or "" if there is none. Anybody can make such a
    link, so the size of the file is limited. */
export async function fileIn(fragment) {
  const code = new URLSearchParams(fragment.replace(/^#/, "")).get("file");
  if (!code) return "";
  if (code.length > MAX_LINK) throw new Error("The file in this link is too large. Ask the sender for the file itself.");
  try {
    const bytes = Uint8Array.from(atob(code.replaceAll("-", "+").replaceAll("_", "/")), (c) => c.charCodeAt(0));
    const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw")).getReader();
    const parts = [];
    for (let size = 0; ;) {
      const { done, value } = await reader.read();
      if (done) break;
      size += value.length;
      if (size > MAX_FILE) {
        reader.cancel();
        throw new RangeError();
      }
      parts.push(value);
    }
    return new TextDecoder("utf-8", { fatal: true }).decode(await new Blob(parts).arrayBuffer());
  } catch (err) {
    throw new Error(err instanceof RangeError ? "The file in this link is too large. Ask the sender for the file itself."
      : "This link is incomplete. Ask the sender for a new link.");
  }
}
