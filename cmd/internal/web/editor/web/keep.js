// Except in `parley edit`, the browser stores the open file, the recent files, and the work in the
// exercises. If it cannot store them, the page works, but they are lost when the page is closed.
// All tabs share what is stored. So a tab reads it before each change, and adds only its own news.
//
// The exercises belong to a student: {owner, student, exercises}, where owner is an id that outlasts
// a change of the name. The student of a new page is stored at the top, and her classmates in others.

const KEY = "parley.workbench";
const VERSION = 2; // of what is stored; without a version, it is 1
const MAX_UNCHANGED = 8; // recent files that nobody has changed; the others stay until they are forgotten
const NO_FILE = { id: "", title: "", text: "", from: "", board: null, exercise: "", original: "", name: "" };

export class Kept {
  /** id names the open file in this tab, so that its versions replace each other. seen has the work
      in each exercise as this tab last read or stored it. */
  constructor() {
    const all = this.read();
    const { text, from, board, exercise } = all;
    Object.assign(this, { id: newID(), text, from, board, exercise });
    this.become(all);
  }

  /** become makes this tab that of a student. */
  become({ owner, student, exercises }) {
    this.owner = owner;
    this.student = student;
    this.exercises = exercises;
    this.seen = structuredClone(exercises);
  }

  /** read returns what is stored. If a newer Parley has stored it, read returns nothing and sets
      newer, and the page stores nothing. */
  read() {
    let all;
    try {
      all = JSON.parse(localStorage.getItem(KEY)) ?? {};
    } catch {
      all = {};
    }
    this.newer = all.version > VERSION;
    const { recent, exercises, owner = "", student = "", others, ...file } = this.newer ? {} : all;
    return { ...NO_FILE, ...file, text: String(file.text ?? ""), from: String(file.from ?? ""), exercises: exercises ?? {},
      owner, student, others: Array.isArray(others) ? others.filter((s) => s?.exercises) : [],
      recent: Array.isArray(recent) ? recent.filter((r) => typeof r?.text === "string") : [] };
  }

  /** change lets a function change what is stored. It returns false if the browser cannot store it. */
  change(run) {
    const all = this.read();
    if (this.newer) return false;
    run(all);
    try {
      localStorage.setItem(KEY, JSON.stringify({ ...all, version: VERSION }));
      return true;
    } catch {
      return false;
    }
  }

  /** isEmpty says that this browser has no work of an earlier visit. */
  get isEmpty() {
    const { text, recent } = this.read();
    return !this.newer && !text && !recent.length && !this.students.length;
  }

  /** students has all who have stored work in exercises. */
  get students() {
    return studentsIn(this.read()).filter(hasWork);
  }

  /** others has their names, except that of this tab's student. */
  get others() {
    return this.students.filter((s) => s.owner !== this.owner).map((s) => s.student);
  }

  /** changeWork is like change, and first stores this tab's work. The function also gets its student. */
  changeWork(run) {
    const stored = this.change((all) => run(all, this.merge(all)));
    if (stored) this.seen = structuredClone(this.exercises);
    return stored;
  }

  rename(student) {
    this.changeWork((_, own) => (own.student = student));
    this.student = student;
  }

  /** switchTo takes up the work of a student, who can be new. No exercise may be open. It returns false,
      and changes nothing, if the browser cannot store the present work. */
  switchTo(student) {
    let next;
    const stored = this.changeWork((all) => {
      next = studentsIn(all).find((s) => isSameName(s.student, student)) ?? newStudent(student);
      putFirst(all, next);
    });
    if (stored) this.become(next);
    return stored;
  }

  /** addSaved adds the work of a saved file. No exercise may be open. Of two texts, that with less progress becomes a recent
      file. It returns the exercises that it leaves out, since the student has begun another version of them here. */
  addSaved(saved) {
    const skipped = [];
    const spare = [];
    this.changeWork(() => {}); // takes in the work of other tabs
    for (const work of saved) {
      const here = this.exercises[work.lesson];
      if (!here?.first_answers) {
        this.exercises[work.lesson] = work;
      } else if (here.pack !== work.pack) {
        skipped.push(work.title ?? work.lesson);
      } else {
        const isAhead = Boolean(work.passed_at) === Boolean(here.passed_at) ? work.checks > here.checks : Boolean(work.passed_at);
        const [ahead, behind] = isAhead ? [work, here] : [here, work];
        const { first_answers, started } = work.started < here.started ? work : here;
        const answers = { ...behind.answers, ...ahead.answers };
        this.exercises[work.lesson] = { ...ahead, ...progress(ahead, behind), first_answers, started, answers };
        if (behind.text !== ahead.text) spare.push({ title: `${work.title ?? work.lesson}, another version`, text: behind.text });
      }
    }
    const stored = this.change((all) => {
      this.ownIn(all).exercises = this.exercises;
      for (const file of spare) add(all, file);
    });
    if (stored) this.seen = structuredClone(this.exercises);
    return skipped;
  }

  /** forgetWork removes the exercises of some students. If this tab's is among them, no exercise may be open. */
  forgetWork(owners) {
    const next = newStudent("");
    const isOwn = owners.includes(this.owner);
    const stored = this.change((all) => {
      if (isOwn || owners.includes(all.owner)) putFirst(all, next);
      all.others = all.others.filter((s) => !owners.includes(s.owner));
    });
    if (stored && isOwn) this.become(next);
    return stored;
  }

  /** ownIn finds this tab's student in what is stored, or adds her. */
  ownIn(all) {
    const { owner, student } = this;
    if (all.owner === owner) return all;
    if (!all.others.some((s) => s.owner === owner)) all.others.push({ owner, student, exercises: {} });
    return all.others.find((s) => s.owner === owner);
  }

  /** recent has the stored files, except the one that is open in this tab. */
  get recent() {
    const all = this.read();
    if (all.text !== this.text) setAside(all);
    return all.recent.filter((r) => r.id !== this.id);
  }

  /** keep stores the file (title, text), its text before the first change (from), and its outcome
      (board). The page opens with them the next time. The file of another tab becomes a recent one.
      keep returns false if the browser cannot store them. */
  keep(file) {
    const stored = this.changeWork((all) => {
      if (this.exercise && all.owner !== this.owner) return; // a new page is another student's, and must not open with this text
      const other = all.text !== this.text;
      if (other && file.text === (this.text || file.from) && !this.opened) return; // nothing is new in this tab
      if (other) setAside(all);
      Object.assign(all, file, { id: this.id, exercise: this.exercise, at: Date.now(), recent: all.recent.filter((r) => r.id !== this.id) });
    });
    if (stored) Object.assign(this, file, { opened: false });
    return stored;
  }

  /** merge adds this tab's work in the exercises to what is stored, and takes that of other tabs. If
      two have worked on one exercise, all hints and checks count, and the other text becomes a
      recent file. It returns the stored student. */
  merge(all) {
    const same = (a, b) => JSON.stringify(a) === JSON.stringify(b);
    const own = this.ownIn(all);
    const isForgotten = own !== all && !hasWork(own);
    this.student = own.student || this.student;
    if (isForgotten && same(this.exercises, this.seen)) { // only new work brings her back
      all.others = all.others.filter((s) => s !== own);
      return own;
    }
    for (const id of new Set([...Object.keys(this.exercises), ...Object.keys(own.exercises)])) {
      const [mine, seen, theirs] = [this.exercises[id], this.seen[id], own.exercises[id]];
      if (theirs && same(mine, seen)) {
        if (id !== this.exercise) this.exercises[id] = theirs;
        else if (!same(theirs, seen)) Object.assign(mine, progress(mine, theirs));
        continue;
      }
      if (theirs && theirs.pack === mine.pack && theirs.text !== seen?.text && theirs.text !== mine.text) {
        add(all, { id: `exercise ${id}`, title: `${theirs.title ?? id}, from another tab`, text: theirs.text });
      }
      own.exercises[id] = theirs && theirs.pack === mine.pack ? Object.assign(mine, progress(mine, theirs)) : mine;
    }
    return own;
  }

  /** leave adds the open file, if there is one, to the recent ones. Call it before another file is
      opened. */
  leave(file) {
    this.change((all) => {
      if (all.text === this.text) Object.assign(all, NO_FILE);
      if (file) add(all, { id: this.id, title: file.title, name: file.name, text: file.text, unchanged: file.text === file.from });
    });
    Object.assign(this, { id: newID(), text: "", opened: true });
  }

  /** forget removes the files with some texts from the browser. */
  forget(texts) {
    return this.change((all) => {
      if (texts.includes(all.text)) Object.assign(all, NO_FILE);
      all.recent = all.recent.filter((r) => !texts.includes(r.text));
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

function newStudent(student) {
  return { owner: newID(), student, exercises: {} };
}

function studentsIn({ owner, student, exercises, others }) {
  return [{ owner, student, exercises }, ...others];
}

function hasWork({ exercises }) {
  return Object.keys(exercises).length > 0;
}

/** putFirst makes a student that of a new page, which must not open with a classmate's exercise. */
function putFirst(all, next) {
  const others = studentsIn(all).filter((s) => s.owner !== next.owner && hasWork(s));
  Object.assign(all, all.exercise ? NO_FILE : {}, next, { others });
}

/** setAside adds the stored file to the recent ones. An exercise has its own place. */
function setAside(all) {
  const { id, title, name, board, text, from, at, exercise } = all;
  if (text && !exercise) add(all, { id, title: title || board?.title || "A file", name, text, at, unchanged: text === from });
}

function add(all, file) {
  const equal = all.recent.find((r) => r.text === file.text);
  const first = { ...file, at: file.at ?? Date.now(), unchanged: file.unchanged && (!equal || equal.unchanged) };
  let unchanged = 0;
  all.recent = [first, ...all.recent.filter((r) => r !== equal && (!file.id || r.id !== file.id))].filter((r) => !r.unchanged || ++unchanged <= MAX_UNCHANGED);
}

/** progress returns what a student has achieved and used in one exercise, in two tabs together. */
function progress(mine, theirs) {
  const first = (key) => (theirs[key] ? { [key]: theirs[key] } : {});
  const files = mine.passed_files ? {} : first("passed_files"); // a later pass of this tab can be the better one
  return { ...files, ...first("first_answers"), ...first("passed_at"), ...first("passed_before_solution"), ...first("solution_used"),
    ...first("revealed_questions"),
    hints: Math.max(mine.hints ?? 0, theirs.hints ?? 0), checks: Math.max(mine.checks ?? 0, theirs.checks ?? 0) };
}
