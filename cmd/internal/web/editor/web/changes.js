// Finds the lines that differ between two texts.

/** changedLines returns the numbers, from 1, of the lines of a text that are new or changed. It
    does not count lines that were only removed. */
export function changedLines(before, now) {
  const [a, b] = [before.split("\n"), now.split("\n")];
  let from = 0;
  while (from < a.length && from < b.length && a[from] === b[from]) from++;
  let end = 0;
  while (end < Math.min(a.length, b.length) - from && a.at(-1 - end) === b.at(-1 - end)) end++;
  const had = new Map();
  for (const line of a.slice(from, a.length - end)) had.set(line, (had.get(line) ?? 0) + 1);
  const changed = [];
  for (let i = from; i < b.length - end; i++) {
    const n = had.get(b[i]) ?? 0;
    if (n) had.set(b[i], n - 1);
    else changed.push(i + 1);
  }
  return changed;
}
