// Except in `parley edit`, the browser stores the open file, the recent files, and the work in the
// exercises and puzzles. If it cannot store them, the page works, but they are lost when the page is closed.
// All tabs share what is stored. So a tab reads it before each change, and adds only its own news.
//
// All of it belongs to a student: {owner, student, exercises, puzzles, recent, ...file}, where owner is an id that
// outlasts a change of the name, and joined has the ids of work that she has taken over.
// The student of a new page is stored at the top, and her classmates in others.

export const KEY = "parley.workbench";
const PUZZLES_KEY = "parley.puzzles"; // where releases up to 0.22.0 stored the puzzles, with names of their own
const VERSION = 3; // of what is stored; without a version, it is 1
const MAX_UNCHANGED = 8; // recent files that nobody has changed; the others stay until they are forgotten
const NO_FILE = { id: "", title: "", text: "", from: "", board: null, exercise: "", original: "", name: "" };

export class Kept {
  /** id names the open file in this tab, so that its versions replace each other. seen has the work
      in each exercise as this tab last read or stored it. */
  constructor() {
    const [first] = this.read();
    const { text, from, board, exercise, original, name } = first;
    Object.assign(this, { id: newID(), text, from, board, exercise, original, name });
    this.become(first);
  }

  /** become makes this tab that of a student. */
  become({ owner, student, exercises }) {
    this.owner = owner;
    this.student = student;
    this.exercises = exercises;
    this.seen = structuredClone(exercises);
  }

  /** read returns the stored students. If a newer Parley has stored them, read returns one without work and sets
      newer, and the page stores nothing. */
  read() {
    const { version, others, ...first } = parsed(KEY);
    this.newer = version > VERSION;
    if (this.newer) return [complete({})];
    const all = [first, ...listOf(others).filter((s) => s?.exercises)].map(complete);
    addEarlierPuzzles(all);
    return all;
  }

  /** change lets a function change this tab's student, and the list of all. It returns false if the browser cannot store it. */
  change(run) {
    const all = this.read();
    if (this.newer) return false;
    run(this.ownIn(all), all);
    const [first, ...others] = all;
    try {
      localStorage.setItem(KEY, JSON.stringify({ ...first, others: others.filter(hasWork), version: VERSION }));
      if (earlierPuzzles().length) localStorage.removeItem(PUZZLES_KEY); // read has taken them over
      return true;
    } catch {
      return false;
    }
  }

  /** isEmpty says that this browser has no file and no exercise of an earlier visit. */
  get isEmpty() {
    return this.read().every((s) => !s.text && !s.recent.length && !hasExercises(s)) && !this.newer;
  }

  /** own is what is stored of this tab's student. */
  get own() {
    return this.ownIn(this.read());
  }

  /** students has all who have stored work. */
  get students() {
    return this.read().filter(hasWork);
  }

  /** changeWork is like change, and first stores this tab's work. */
  changeWork(run) {
    const stored = this.change((own, all) => {
      this.merge(own);
      run(own, all);
    });
    if (stored) this.seen = structuredClone(this.exercises);
    return stored;
  }

  rename(student) {
    this.changeWork((own) => (own.student = student));
    this.student = student;
  }

  /** switchTo takes up the work of a student, who can be new. With joins, the present work becomes part of hers. No file may
      be open. It returns false, and changes nothing, if the browser cannot store the present work. */
  switchTo(student, joins = false) {
    let next;
    const stored = this.changeWork((own, all) => {
      next = all.find((s) => s !== own && isSameName(s.student, student)) ?? newStudent(student);
      if (joins) join(next, own);
      putFirst(all, next, (s) => !joins || s !== own);
    });
    if (stored) this.become(next);
    return stored;
  }

  /**
   * clashWith returns the title of an exercise of this tab that cannot join a student's work, if there is one.
   * @param {string} student
   */
  clashWith(student) {
    const theirs = this.read().find((s) => isSameName(s.student, student));
    const [work] = theirs ? addWork(theirs, Object.values({ ...this.own.exercises, ...this.exercises })) : []; // only a trial
    return work && (work.title ?? work.lesson);
  }

  /** addSaved adds the exercises of a saved file. No exercise may be open. It returns what addWork leaves out. */
  addSaved(saved) {
    this.changeWork(() => {}); // takes in the work of other tabs
    const mine = { exercises: this.exercises, recent: [] }; // they stay in this tab even if the browser cannot store them
    const skipped = addWork(mine, saved);
    const stored = this.change((own) => {
      own.exercises = mine.exercises;
      for (const file of mine.recent) add(own, file);
    });
    if (stored) this.seen = structuredClone(this.exercises);
    return skipped.map((work) => work.title ?? work.lesson);
  }

  /** forgetWork removes all work of some students. If this tab's is among them, no file may be open. */
  forgetWork(owners) {
    const next = newStudent("");
    const isOwn = owners.includes(this.owner);
    const stored = this.change((_, all) => {
      const isFirstGone = isOwn || owners.includes(all[0].owner);
      putFirst(all, isFirstGone ? next : all[0], (s) => !owners.includes(s.owner));
    });
    if (stored && isOwn) this.become(next);
    return stored;
  }

  /** ownIn finds this tab's student among the stored ones, or adds her. Another tab can have renamed her, or have added her anew. */
  ownIn(all) {
    const { owner, student } = this;
    const own = all.find((s) => s.owner === owner || listOf(s.joined).includes(owner)) ??
      all.find((s) => student && isSameName(s.student, student)) ?? complete({ owner, student });
    if (!all.includes(own)) all.push(own);
    own.student ||= student; // the browser may have failed to store her name
    this.owner = own.owner;
    this.student = own.student;
    return own;
  }

  /** recent has the stored files, except the one that is open in this tab. */
  get recent() {
    const { own } = this;
    if (own.text !== this.text) setAside(own);
    return own.recent.filter((r) => r.id !== this.id);
  }

  /** keep stores the file (title, text), its text before the first change (from), and its outcome
      (board). The page opens with them the next time. The file of another tab becomes a recent one.
      keep returns false if the browser cannot store them. */
  keep(file) {
    const stored = this.changeWork((own) => {
      const other = own.text !== this.text;
      if (other && file.text === (this.text || file.from) && !this.opened) return; // nothing is new in this tab
      if (other) setAside(own);
      Object.assign(own, file, { id: this.id, exercise: this.exercise, at: Date.now(), recent: own.recent.filter((r) => r.id !== this.id) });
    });
    if (stored) Object.assign(this, file, { opened: false });
    return stored;
  }

  /** merge adds this tab's work in the exercises to what is stored, and takes that of other tabs. If
      two have worked on one exercise, all hints and checks count, and the other text becomes a
      recent file. */
  merge(own) {
    const same = (a, b) => JSON.stringify(a) === JSON.stringify(b);
    for (const id of new Set([...Object.keys(this.exercises), ...Object.keys(own.exercises)])) {
      const [mine, seen, theirs] = [this.exercises[id], this.seen[id], own.exercises[id]];
      if (same(mine, seen)) {
        if (!theirs) continue; // it was forgotten, and only new work brings it back
        if (id !== this.exercise) this.exercises[id] = theirs;
        else if (!same(theirs, seen)) Object.assign(mine, progress(mine, theirs));
        continue;
      }
      if (theirs && theirs.pack === mine.pack && theirs.text !== seen?.text && theirs.text !== mine.text) {
        add(own, { id: `exercise ${id}`, title: `${theirs.title ?? id}, from another tab`, text: theirs.text });
      }
      own.exercises[id] = theirs && theirs.pack === mine.pack ? Object.assign(mine, progress(mine, theirs)) : mine;
    }
  }

  /** leave adds the open file, if there is one, to the recent ones. Call it before another file is
      opened. */
  leave(file) {
    this.change((own) => {
      if (own.text === this.text) Object.assign(own, NO_FILE);
      if (file) add(own, { id: this.id, title: file.title, name: file.name, text: file.text, unchanged: file.text === file.from });
    });
    Object.assign(this, { id: newID(), text: "", opened: true });
  }

  /** forget removes the files with some texts from the browser. */
  forget(texts) {
    return this.change((own) => {
      if (texts.includes(own.text)) Object.assign(own, NO_FILE);
      own.recent = own.recent.filter((r) => !texts.includes(r.text));
    });
  }
}

function newID() {
  return Math.random().toString(36).slice(2);
}

/**
 * isSameName ignores case and spacing, as package progress does for puzzles.
 * @param {string} a
 * @param {string} b
 */
export function isSameName(a, b) {
  const plain = (/** @type {string} */ name) => name.trim().toLowerCase().replace(/\s+/g, " ");
  return plain(a) === plain(b);
}

function parsed(key) {
  try {
    return JSON.parse(localStorage.getItem(key)) ?? {};
  } catch {
    return {};
  }
}

function listOf(value) {
  return Array.isArray(value) ? value : [];
}

/** complete gives a stored student all keys. */
function complete({ owner = "", student = "", exercises, puzzles, recent, ...file }) {
  return { ...NO_FILE, ...file, text: String(file.text ?? ""), from: String(file.from ?? ""), owner, student, exercises: exercises ?? {},
    puzzles: listOf(puzzles), recent: listOf(recent).filter((r) => typeof r?.text === "string") };
}

function newStudent(student) {
  return complete({ owner: newID(), student });
}

function hasExercises({ exercises }) {
  return Object.keys(exercises).length > 0;
}

function hasWork(s) {
  return hasExercises(s) || s.puzzles.length > 0 || s.recent.length > 0 || s.text !== s.from;
}

/** earlierPuzzles returns the files under PUZZLES_KEY, or none if any of them is damaged. */
function earlierPuzzles() {
  const stored = parsed(PUZZLES_KEY);
  const files = listOf(stored.students ?? [stored]);
  return files.every((file) => typeof file?.student === "string" && Array.isArray(file.exercises)) ? files : [];
}

/** addEarlierPuzzles gives each of those files to the student with its name. The engine merges a puzzle that she then has twice. */
function addEarlierPuzzles(all) {
  const [first] = all;
  for (const [i, { student, exercises }] of earlierPuzzles().entries()) {
    const owner = `puzzles of ${student}`; // the same in each tab that reads them
    const known = all.find((s) => isSameName(s.student, student)) ?? all.find((s) => s.owner === owner);
    const hadOnlyPuzzles = i === 0 && !first.student && !hasExercises(first) && !first.puzzles.length;
    if (known) known.puzzles.push(...exercises);
    else if (hadOnlyPuzzles) Object.assign(first, { student, puzzles: exercises });
    else all.push(complete({ owner, student, puzzles: exercises }));
  }
}

/** putFirst makes a student that of a new page, and drops the others unless they stay. */
function putFirst(all, next, stays) {
  const [first, ...others] = all;
  all.splice(0, Infinity, next, ...[...others, first].filter((s) => s !== next && stays(s)));
}

/** join adds all work of one student to that of another. */
function join(own, other) {
  setAside(other);
  for (const file of other.recent.toReversed()) add(own, file);
  addWork(own, Object.values(other.exercises)); // see clashWith
  own.joined = [...listOf(own.joined), other.owner];
  own.puzzles.push(...other.puzzles);
}

/** addWork adds exercises to a student's. Of two texts, that with less progress becomes a recent file.
    It returns the exercises that it leaves out, since she has begun another version of them. */
function addWork(own, added) {
  const skipped = [];
  for (const work of added) {
    const here = own.exercises[work.lesson];
    if (!here?.first_answers) {
      own.exercises[work.lesson] = work;
    } else if (here.pack !== work.pack) {
      skipped.push(work);
    } else if (work.first_answers) {
      const isAhead = Boolean(work.passed_at) === Boolean(here.passed_at) ? work.checks > here.checks : Boolean(work.passed_at);
      const [ahead, behind] = isAhead ? [work, here] : [here, work];
      const { first_answers, started } = work.started < here.started ? work : here;
      const answers = { ...behind.answers, ...ahead.answers };
      own.exercises[work.lesson] = { ...ahead, ...progress(ahead, behind), first_answers, started, answers };
      if (behind.text !== ahead.text) add(own, anotherVersion(behind));
    }
  }
  return skipped;
}

function anotherVersion({ title, lesson, text }) {
  return { title: `${title ?? lesson}, another version`, text };
}

/** setAside adds the stored file to the recent ones. An exercise has its own place. */
function setAside(own) {
  const { id, title, name, board, text, from, at, exercise } = own;
  if (text && !exercise) add(own, { id, title: title || board?.title || "A file", name, text, at, unchanged: text === from });
}

function add(own, file) {
  const equal = own.recent.find((r) => r.text === file.text);
  const first = { ...file, at: file.at ?? Date.now(), unchanged: file.unchanged && (!equal || equal.unchanged) };
  let unchanged = 0;
  own.recent = [first, ...own.recent.filter((r) => r !== equal && (!file.id || r.id !== file.id))].filter((r) => !r.unchanged || ++unchanged <= MAX_UNCHANGED);
}

/** progress returns what a student has achieved and used in one exercise, in two tabs together. */
function progress(mine, theirs) {
  const first = (key) => (theirs[key] ? { [key]: theirs[key] } : {});
  const files = mine.passed_files ? {} : first("passed_files"); // a later pass of this tab can be the better one
  return { ...files, ...first("first_answers"), ...first("passed_at"), ...first("passed_before_solution"), ...first("solution_used"),
    ...first("revealed_questions"),
    hints: Math.max(mine.hints ?? 0, theirs.hints ?? 0), checks: Math.max(mine.checks ?? 0, theirs.checks ?? 0) };
}
