// Plays seeded orders of names, switches, work and links in two tabs of one browser, and opens what earlier releases stored.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Kept, KEY } from "./keep.js";
import { keep, markOf, openGame } from "./puzzles/attempts.js";
import { BrowserRoster, isFirstName, mayClaim } from "./roster.js";

const NAMES = ["Ana", "Ben", "Cy", "Di"];
const PUZZLES = [{ id: "p-a" }, { id: "p-b" }];

/** newBrowser installs a storage with some content. */
function newBrowser(content = {}) {
  const items = new Map(Object.entries(content).map(([key, value]) => [key, JSON.stringify(value)]));
  const storage = { items, isFull: false, getItem: (key) => items.get(key) ?? null, removeItem: (key) => items.delete(key),
    setItem(key, text) {
      if (storage.isFull) throw new Error("full");
      items.set(key, text);
    } };
  Object.defineProperty(globalThis, "localStorage", { value: storage, configurable: true });
  return storage;
}

/** merge stands in for package progress: the first stored attempt stays, until a change replaces it. */
async function merge({ stored, changes }) {
  const { student, exercises } = JSON.parse(stored);
  const works = {};
  for (const work of exercises) works[work.lesson] ??= work;
  for (const { puzzle: lesson, address, solutionUsed } of changes) {
    const work = works[lesson] ??= { lesson, text: lesson };
    work.text = address ?? work.text;
    work.solution_used ||= solutionUsed;
  }
  const puzzles = Object.fromEntries(Object.values(works).map((w) => [w.lesson, { puzzle: w.lesson, address: w.text, solutionUsed: w.solution_used }]));
  return { student, puzzles, file: JSON.stringify({ student, exercises: Object.values(works) }) };
}

/** ask stands in for package stage. Each click is one letter, and makes one step. */
async function ask({ do: click, address }) {
  const [scene, step = 0, clicks = ""] = address.split(".");
  const frame = { goal: {} };
  if (click === "open") return { scene, clicks, step: Number(step), frames: Array(clicks.length + 1).fill(frame) };
  return { clicks: clicks.slice(0, step) + click, from: Number(step) + 1, frames: [frame] };
}

class Tab {
  kept = new Kept();
  file = this.kept.text ? { title: "A", text: this.kept.text, from: "" } : null;
  roster = new BrowserRoster(this.kept, { merge, settle: async () => {}, putAway: () => this.putAway() });

  putAway() {
    if (this.file && !this.kept.keep(this.file)) return false;
    this.kept.leave(this.file);
    this.file = null;
    return true;
  }

  write(text) {
    this.putAway();
    this.kept.keep(this.file = { title: "A", text, from: "" });
  }

  practise(lesson) {
    this.kept.exercises[lesson] = { lesson, text: "", first_answers: { q: "a" } };
    this.kept.changeWork(() => {});
  }

  /** play opens an address, and makes a move at a step. It returns nothing if the page asks first. */
  async play(puzzle, address, step, click) {
    const { progress } = this.roster;
    await progress.sync();
    const game = await openGame({ ask, progress, puzzle, address, mark: null, stage: "" });
    if (!game) return undefined;
    game.go(step);
    await game.send({ do: click });
    await keep(game, progress);
    await progress.sync();
    return game;
  }

  /** work is all that the page would show or save. */
  async work() {
    const { file } = await this.roster.progress.sync();
    this.kept.changeWork(() => {});
    const puzzles = JSON.parse(file).exercises.map((w) => [w.lesson, `${w.text}${w.solution_used ? " seen" : ""}`]);
    const files = new Set([...this.kept.recent, this.file ?? []].flat().map((f) => f.text));
    return { puzzles: Object.fromEntries(puzzles), things: [...Object.keys(this.kept.exercises), ...files].sort() };
  }
}

const nothing = () => ({ puzzles: {}, things: [] });

/** Each step gets a tab, what its student should have (mine), and what each name should have (all). */
const STEPS = {
  async name({ tab, all, name, tabs }) {
    const { now } = tab.roster;
    if (!isFirstName(now, name) && !mayClaim(now, name)) return;
    const isElsewhere = tabs.some((other) => other !== tab && [name, now.student].includes(other.kept.student));
    if (isElsewhere) return; // whether that tab follows the name is not what this tests
    await tab.roster.rename(name);
    const [mine, theirs] = [all.get(now.student), name === now.student ? nothing() : all.get(name)];
    all.set(now.student, nothing());
    all.set(name, { puzzles: { ...mine.puzzles, ...theirs.puzzles }, things: [...mine.things, ...theirs.things] });
    assert.equal(tab.roster.now.student, name);
  },
  async switch({ tab, name, draw }) {
    const next = !draw(4) && tab.roster.now.others.includes("") ? "" : name;
    if (next === tab.roster.now.student) return;
    await tab.roster.switchTo(next);
    assert.equal(tab.roster.now.student, next);
  },
  reload({ tab, tabs }) {
    tabs[tabs.indexOf(tab)] = new Tab();
  },
  file({ tab, mine, id }) {
    tab.write(id);
    mine.things.push(id);
  },
  exercise({ tab, mine, id }) {
    tab.practise(id);
    mine.things.push(id);
  },
  async plainLink({ tab, mine, puzzle, draw }) {
    const [address = "", seen] = mine.puzzles[puzzle.id]?.split(" ") ?? [];
    const clicks = `${address.split(".")[2] ?? ""}${"ab"[draw(2)]}`;
    await tab.play(puzzle, puzzle.id + ["", ".0"][draw(2)], Infinity, clicks.at(-1));
    mine.puzzles[puzzle.id] = `${puzzle.id}.${clicks.length}.${clicks}${seen ? " seen" : ""}`;
  },
  async link({ tab, puzzle, draw }) {
    await tab.play(puzzle, `${puzzle.id}.${draw(2)}.${["a", "b", "ab", "xy"][draw(4)]}`, draw(2), "z");
  },
  async solution({ tab, mine, puzzle, draw }) {
    const isShown = Boolean(await tab.play(puzzle, `${puzzle.id}-solution.${draw(2)}.s`, draw(2), "z"));
    assert.equal(isShown, mine.puzzles[puzzle.id]?.endsWith(" seen") ?? false);
    if (isShown || draw(2)) return;
    await tab.roster.progress.add({ puzzle: puzzle.id, solutionUsed: true });
    mine.puzzles[puzzle.id] = `${mine.puzzles[puzzle.id] ?? puzzle.id} seen`;
  },
};

test("a page has the work of its student alone, and links change no attempt", async () => {
  for (let seed = 1; seed <= 50; seed++) {
    let state = seed * 7919;
    const draw = (below) => ((state = (state * 48271) % 2147483647) >> 4) % below;
    const oneOf = (list) => list[draw(list.length)];
    newBrowser();
    const tabs = Array.from({ length: 1 + seed % 2 }, () => new Tab());
    const all = new Map(["", ...NAMES].map((name) => [name, nothing()]));
    const done = [];
    for (let n = 0; n < 40; n++) {
      const [step, tab] = [oneOf(Object.keys(STEPS)), oneOf(tabs)];
      done.push(`${step} ${tabs.indexOf(tab)}`);
      await STEPS[step]({ tab, tabs, all, draw, mine: all.get(tab.roster.now.student), id: `work ${n}`, name: oneOf(NAMES), puzzle: oneOf(PUZZLES) });
      for (const each of tabs) {
        const { puzzles, things } = all.get(each.roster.now.student);
        assert.deepEqual(await each.work(), { puzzles, things: things.toSorted() }, `seed ${seed}: ${done}`);
      }
    }
  }
});

const puzzlesOf = (student, id) => ({ student, exercises: [{ lesson: id, text: `${id}.1.a` }] });
const exercisesOf = (id) => ({ [id]: { lesson: id, text: "", first_answers: { q: "a" } } });
const FILES = { text: "open", from: "", recent: [{ title: "A", text: "recent", at: 1 }] };

/** What releases stored under each key, and what each name must then have. The first name is that of the page. */
const EARLIER = [
  [{ ...FILES, exercises: exercisesOf("1") }, undefined, [["", "1 open recent"]]],
  [{ version: 2, ...FILES, exercises: exercisesOf("1") }, puzzlesOf("", "p-a"), [["", "p-a 1 open recent"]]],
  [undefined, puzzlesOf("Ana", "p-a"), [["Ana", "p-a"]]],
  [{ version: 2, ...FILES, exercises: {} }, { students: [puzzlesOf("Ben", "p-b"), puzzlesOf("Ana", "p-a")] }, [["Ben", "p-b open recent"], ["Ana", "p-a"]]],
  [{ version: 2, exercises: exercisesOf("1") }, puzzlesOf("Ana", "p-a"), [["", "1"], ["Ana", "p-a"]]],
  [{ version: 2, ...FILES, owner: "b", student: "Ben", exercises: exercisesOf("2"), others: [{ owner: "", student: "Ana", exercises: exercisesOf("1") }] },
    { students: [puzzlesOf(" ana", "p-a"), puzzlesOf("", "p-b"), puzzlesOf("Cy", "p-c")] },
    [["Ben", "2 open recent"], ["Ana", "p-a 1"], ["", "p-b"], ["Cy", "p-c"]]],
];

test("what earlier releases stored stays with its names", async () => {
  for (const [workbench = {}, puzzles = null, want] of EARLIER) {
    newBrowser({ [KEY]: workbench, "parley.puzzles": puzzles });
    const got = [];
    for (const [i, [name]] of want.entries()) {
      const tab = new Tab();
      if (i) await tab.roster.switchTo(name);
      assert.equal(tab.roster.now.others.length, want.length - 1);
      const { puzzles: begun, things } = await tab.work();
      got.push([tab.roster.now.student, [...Object.keys(begun), ...things].join(" ")]);
    }
    assert.deepEqual(got, want);
  }
});

test("earlier puzzles are removed only once they are stored anew, and never if they are damaged", () => {
  for (const [puzzles, isFull, stays] of [[puzzlesOf("Ana", "p-a"), false, false], [puzzlesOf("Ana", "p-a"), true, true], [{ students: [{}] }, false, true]]) {
    const storage = Object.assign(newBrowser({ "parley.puzzles": puzzles }), { isFull });
    new Tab().write("a file");
    assert.equal(storage.items.has("parley.puzzles"), stays);
  }
});

test("a student stays while the page has the only copy of her puzzles", async () => {
  const storage = Object.assign(newBrowser(), { isFull: true });
  const tab = new Tab();
  await tab.roster.rename("Ana");
  await tab.play(PUZZLES[0], "p-a", 0, "a");
  await assert.rejects(tab.roster.switchTo("Ben"), /cannot store/);
  storage.isFull = false;
  await tab.roster.switchTo("Ben");
  assert.deepEqual(await tab.work(), nothing());
  await tab.roster.switchTo("Ana");
  assert.deepEqual((await tab.work()).puzzles, { "p-a": "p-a.1.a" });
});

/** anaAndUnnamed returns a tab with an unnamed exercise, in a browser that also has one of Ana's. */
async function anaAndUnnamed(pack) {
  newBrowser({ [KEY]: { exercises: { 1: { lesson: "1", pack, text: "", first_answers: { q: "a" }, passed_at: "now" } },
    others: [{ owner: "a", student: "Ana", exercises: exercisesOf("1") }] } });
  const tab = new Tab();
  await tab.roster.progress.sync();
  return tab;
}

test("work does not join a student who has begun another version of it", async () => {
  const tab = await anaAndUnnamed("version 2");
  await assert.rejects(tab.roster.rename("Ana"), /another version/);
  assert.equal(new Tab().kept.exercises[1].passed_at, "now");
});

test("a second tab follows its work to the student who has claimed it", async () => {
  const [tab, second] = [await anaAndUnnamed(), new Tab()];
  await tab.roster.rename("Ana");
  assert.equal(second.roster.now.student, "Ana");
});

test("a run in the history stays its student's, whatever her name", async () => {
  newBrowser();
  const { roster, kept } = new Tab();
  const mark = async () => (await roster.progress.sync(), markOf({ scene: "p-a", clicks: "a" }, roster.progress));
  const unnamed = await mark();
  await roster.rename("Ana");
  assert.equal(await mark(), unnamed);
  await roster.forget([kept.owner], () => {});
  assert.notEqual(await mark(), unnamed);
});
