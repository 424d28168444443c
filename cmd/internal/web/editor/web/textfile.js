// The text of a file that the page reads without the engine, under the rule of package textfile.

/**
 * textOf reads a file in UTF-8, or in UTF-16 with a byte order mark. For any other, it throws an error with the line.
 * @param {Blob} file
 * @returns {Promise<string>}
 */
export async function textOf(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = { "255,254": "utf-16le", "254,255": "utf-16be" }[bytes.subarray(0, 2).join()] ?? "utf-8";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    const [before] = new TextDecoder(encoding).decode(bytes).split("\ufffd");
    throw new Error(`line ${before.split(/\r\n?|\n/).length}: the file is not UTF-8; save it with the encoding UTF-8`);
  }
}
