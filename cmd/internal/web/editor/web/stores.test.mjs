// Plays seeded orders of edits, saves, failures and writes by another program on DiskStore.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as settle } from "node:timers/promises";
import { DiskStore } from "./stores.js";

/** World has a store, its editor, and a file that is written by the rules of `parley edit`. */
class World {
  disk = "0"; // null if there is no file
  isLocked = false;
  waiting = []; // the saves that have not reached the file
  known = new Set(["0"]); // the texts that the user has had in the editor, or has chosen to overwrite
  lost = [];
  editor = { text: "0", replace: (text) => this.edit(text) };
  store = new DiskStore({ file: "a.yaml" }, {
    editor: this.editor,
    save: (save) => new Promise((resolve, reject) => this.waiting.push({ save, resolve, reject })),
    saveAtLast: (save) => {
      this.write(save);
      return true;
    },
    onchange: () => (this.notice = this.store.notice),
  });

  edit(text) {
    this.editor.text = text;
    this.known.add(text);
    this.notice = this.store.notice;
  }

  write({ text, before, orBefore }) {
    if (this.disk === text) return true;
    if (this.isLocked || ![null, before, orBefore].includes(this.disk)) return false;
    if (this.disk !== null && !this.known.has(this.disk)) this.lost.push(this.disk);
    this.disk = text;
    return true;
  }

  answer() {
    if (!this.waiting.length) return;
    const { save, resolve, reject } = this.waiting.shift();
    if (this.write(save)) return resolve();
    this.refused = save;
    reject(new Error("refused"));
  }

  look() {
    if (this.waiting.length) return;
    if (this.disk === null) return this.store.fileGone();
    this.seen = this.disk;
    this.store.fileChanged(this.disk);
  }

  choose(label) {
    if (!this.notice?.buttons) return;
    this.known.add(this.seen);
    this.notice.buttons[label]();
  }
}

const STEPS = [
  (world, n) => world.edit(`${n}`),
  (world) => world.store.keep(),
  (world) => world.store.leave(),
  (world) => world.answer(),
  (world) => world.look(),
  (world, n, step) => (world.disk = n < 3 ? [null, "0", "1"][n] : `theirs ${step}`),
  (world, n) => (world.isLocked = !n),
  (world, n) => world.choose(n % 2 ? "Keep my version" : "Reload the file"),
];

/** play calls check after each step of each order. */
async function play(check) {
  for (let seed = 1; seed <= 500; seed++) {
    let state = seed;
    const draw = (below) => ((state = (state * 48271) % 2147483647) >> 4) % below;
    const world = new World();
    for (let step = 0; step < 40; step++) {
      world.refused = undefined;
      STEPS[draw(STEPS.length)](world, draw(5), step);
      await settle();
      check(world, `seed ${seed}, step ${step}`);
    }
  }
}

test("another program's text is never overwritten without a choice", async () => {
  let conflicts = 0;
  await play((world, where) => {
    assert.deepEqual(world.lost, [], where);
    if (world.notice?.buttons) conflicts++;
  });
  assert.ok(conflicts > 100, `only ${conflicts} steps had a conflict`);
});

test("a failed save has a notice, unless its change was undone", async () => {
  let failures = 0;
  await play(({ refused, editor, notice }, where) => {
    if (!refused || editor.text === refused.before) return;
    assert.equal(notice?.words, "refused", where);
    failures++;
  });
  assert.ok(failures > 100, `only ${failures} saves failed`);
});
