// The page of a run: a bar with the title, and the view of the run. The address has the moment.

import { h } from "../../shared/dom.js";
import { onFragment } from "../../shared/fragment.js";
import { RunView } from "../../shared/run/view.js";
import { Trouble } from "./live.js";
import { Panel } from "./panel.js";
import { Presence } from "./presence.js";

const NO_MACHINES = "?no-machines";

const film = JSON.parse(document.getElementById("data").textContent);
const noMachines = location.search === NO_MACHINES;
const about = (run) => (film.live || noMachines || run.political ? ""
  : [run.id !== run.title && run.id, `seed ${run.seed}`].filter(Boolean).join(" · "));
const main = h("main");
const bar = h("header.bar", {}, h("span.brand", {}, "Parley"), h("b.title", {}, [...new Set(film.runs.map((run) => run.title))].join(" | ")),
  h("span.sub", {}, film.runs.map(about).filter(Boolean).join("  |  ")));
const hasPanel = Boolean(film.controls) && !noMachines;
document.body.append(bar, main);
document.body.classList.toggle("with-panel", hasPanel);

let opened, presence;
const view = new RunView(main, film, {
  noMachines,
  noticeOf: film.live ? () => new Trouble() : undefined,
  onshow: (item) => {
    opened?.player.remember(item ? `#at=${item}` : "");
    presence?.show();
  },
});
opened = view;
if (film.live) {
  presence = new Presence(film.live, view, Boolean(film.controls));
  const trouble = view.columns[0].notice;
  if (trouble) bar.append(trouble.el); // there, a fault moves nothing on the page
  bar.append(presence.el);
  if (hasPanel) new Panel(view, presence, film.controls).attach();
  presence.show();
}
view.open(location.hash.slice(1) || film.at || "");
onFragment((fragment) => view.open(fragment.slice(1)));
document.addEventListener("keydown", (e) => {
  if (e.target.closest(".panel")) return; // an "h", a space or an arrow is typed there
  const hasModifier = e.ctrlKey || e.metaKey || e.altKey;
  if (view.key(e) || hasModifier || e.key.toLowerCase() !== "h" || e.target.closest("select") || location.protocol === "about:") return;
  location.search = noMachines ? "" : NO_MACHINES; // loads the page again
});
document.documentElement.dataset.ready = "yes";
performance.mark("ready");
