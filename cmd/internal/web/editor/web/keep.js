// Except in `parley edit`, the browser stores the open file, the recent files, and the work in the
// exercises. If it cannot store them, the page works, but they are lost when the page is closed.
// All tabs share what is stored. So a tab reads it before each change, and adds only its own news.

const KEY = "parley.workbench";
const VERSION = 2; // of what is stored; without a version, it is 1
const MAX_UNCHANGED = 8; // recent files that nobody has changed; the others stay until they are forgotten
const NO_FILE = { id: "", title: "", text: "", from: "", board: null, exercise: "", original: "" };

export class Kept {
  /** id names the open file in this tab, so that its versions replace each other. seen has the work
      in each exercise as this tab last read or stored it. */
  constructor() {
    const { text, from, board, exercise, exercises } = this.read();
    Object.assign(this, { id: newID(), text, from, board, exercise, exercises, seen: structuredClone(exercises) });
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
    const { recent, exercises, ...file } = this.newer ? {} : all;
    return { ...NO_FILE, ...file, text: String(file.text ?? ""), from: String(file.from ?? ""), exercises: exercises ?? {},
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
    const { text, recent, exercises } = this.read();
    return !this.newer && !text && !recent.length && !Object.keys(exercises).length;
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
    const stored = this.change((all) => {
      this.merge(all);
      const other = all.text !== this.text;
      if (other && file.text === (this.text || file.from) && !this.opened) return; // nothing is new in this tab
      if (other) setAside(all);
      Object.assign(all, file, { id: this.id, exercise: this.exercise, at: Date.now(), recent: all.recent.filter((r) => r.id !== this.id) });
    });
    if (stored) Object.assign(this, file, { opened: false, seen: structuredClone(this.exercises) });
    return stored;
  }

  /** merge adds this tab's work in the exercises to what is stored, and takes that of other tabs. If
      two have worked on one exercise, all hints and checks count, and the other text becomes a
      recent file. */
  merge(all) {
    const same = (a, b) => JSON.stringify(a) === JSON.stringify(b);
    for (const id of new Set([...Object.keys(this.exercises), ...Object.keys(all.exercises)])) {
      const [mine, seen, theirs] = [this.exercises[id], this.seen[id], all.exercises[id]];
      if (theirs && same(mine, seen)) {
        if (id !== this.exercise) this.exercises[id] = theirs;
        else if (!same(theirs, seen)) Object.assign(mine, progress(mine, theirs));
        continue;
      }
      if (theirs && theirs.pack === mine.pack && theirs.text !== seen?.text && theirs.text !== mine.text) {
        add(all, { id: `exercise ${id}`, title: `${theirs.title ?? id}, from another tab`, text: theirs.text });
      }
      all.exercises[id] = theirs && theirs.pack === mine.pack ? Object.assign(mine, progress(mine, theirs)) : mine;
    }
  }

  /** leave adds the open file, if there is one, to the recent ones. Call it before another file is
      opened. */
  leave(file) {
    this.change((all) => {
      if (all.text === this.text) Object.assign(all, NO_FILE);
      if (file) add(all, { id: this.id, title: file.title, text: file.text, unchanged: file.text === file.from });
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

/** setAside adds the stored file to the recent ones. An exercise has its own place. */
function setAside(all) {
  const { id, title, board, text, from, at, exercise } = all;
  if (text && !exercise) add(all, { id, title: title || board?.title || "A file", text, at, unchanged: text === from });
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
