// A student on a slow device, for testSlowEngine. Each message to the engine is late, and the page's
// own timers run ten times as fast, so that it also loses patience and restarts the engine.

const { workbench } = window.parley;
const wait = window.setTimeout.bind(window);
const sleep = (ms) => new Promise((done) => wait(done, ms));
let state = 1;
const random = (n) => (state = (state * 48271) % 2147483647) % n;

window.setTimeout = (run, ms = 0, ...more) => wait(run, ms / 10, ...more);
const send = Worker.prototype.postMessage;
Worker.prototype.postMessage = function (message) {
  const late = sleep(random(12) ? random(40) : 300);
  this.line = Promise.all([this.line, late]).then(() => send.call(this, message));
};

async function until(is) {
  while (!is()) await sleep(10);
}

const button = (words) => [...document.querySelectorAll("button")].find((b) => b.textContent === words);

/** study does random things in a new exercise, and returns what was lost. */
window.study = async (pack, seed) => {
  state = seed * 7919 + 1;
  const id = `mine-${seed}`;
  const open = async () => {
    const x = await workbench.exercise.restore({ work: { ...pack, lesson: id } });
    workbench.open({ title: x.title, text: x.work.text }, pack.text, x);
  };
  await open();
  document.querySelector(".predict [value=lapsed]").click();
  button("See what happens").click();
  if (random(2)) workbench.changed();
  await until(() => !workbench.exercise.predicting && document.querySelector(".brief textarea"));

  const solved = `${pack.text}  - {at: 1d, consent: truce, by: [north, south]}\n`;
  const want = { text: pack.text, words: "", hints: 0, passed: undefined };
  const did = [];
  let typing = null;
  const write = (text) => workbench.editor.replace((want.text = text));
  const actions = {
    solve: () => write(`${solved}# ${did.length}\n`),
    spoil: () => write(`${pack.text}# ${did.length}\n`),
    type: () => {
      workbench.panes.show("Task");
      typing = document.querySelector(".brief textarea");
      typing.focus();
      typing.value += ` word${did.length}`;
      want.words += ` word${did.length}`;
      typing.dispatchEvent(new Event("input"));
    },
    check: () => {
      if (want.text.startsWith(solved)) want.passed = want.text;
      button("Check").click();
    },
    hint: () => want.hints < 2 && (want.hints++, button("Hint").click()),
    leave: async () => {
      typing = null;
      workbench.open(workbench.opening.list.new);
      await sleep(random(50));
      await open();
    },
  };
  for (let i = 0; i < 10; i++) {
    const name = ["solve", "solve", "spoil", "type", "type", "check", "check", "check", "hint", "leave"][random(10)];
    did.push(name);
    await actions[name]();
    await sleep(random(3) ? random(30) : 150);
  }

  const { engine } = workbench;
  await workbench.exercise.queue;
  await until(() => workbench.openFile.quick && workbench.questions.busy.hidden && !engine.first.calls.open.size && !engine.second?.calls.open.size);
  await sleep(100); // the page stores the work after a pause, which is shorter
  const kept = JSON.parse(localStorage.getItem("parley.workbench")).exercises[id];
  const passed = kept.passed_files?.["talks.yaml"];
  const pairs = {
    "the text in the editor": [workbench.editor.text, want.text],
    "the stored text": [kept.text, want.text],
    "the words in the field": [document.querySelector(".brief textarea").value, want.words],
    "the stored words": [kept.answers.why ?? "", want.words],
    "the focus in the field": [!typing || typing === document.activeElement, true],
    "the prediction": [kept.first_answers.outcome, "lapsed"],
    "the hints": [kept.hints, want.hints],
    "the pass": [Boolean(kept.passed_at), Boolean(want.passed)],
    "the text that passed": [passed && atob(passed), want.passed],
    "the message": [workbench.notices.el.textContent, ""],
  };
  return Object.entries(pairs).flatMap(([what, [got, right]]) => (got === right ? [] : [`after ${did}: ${what} is ${JSON.stringify(got)}, want ${JSON.stringify(right)}`]));
};
