// The page of a run: a bar with the title, and the view of the run. The address has the moment.

import { h } from "../../../internal/web/dom.js";
import { RunView } from "../../../internal/web/run/view.js";
import { follow, Trouble } from "./live.js";

const NO_MACHINES = "?no-machines";

const film = JSON.parse(document.getElementById("data").textContent);
const noMachines = location.search === NO_MACHINES;
const about = (run) => (film.live || noMachines || run.political ? ""
  : [run.id !== run.title && run.id, `seed ${run.seed}`].filter(Boolean).join(" · "));
const main = h("main");
document.body.append(h("header.bar", {}, h("span.brand", {}, "Parley"), h("b.title", {}, [...new Set(film.runs.map((run) => run.title))].join(" | ")),
  h("span.sub", {}, film.runs.map(about).filter(Boolean).join("  |  ")), film.live && follow(film.live, (parts) => view.append(parts))), main);

let opened;
const view = new RunView(main, film, {
  noMachines,
  noticeOf: film.live ? (run) => new Trouble(run) : undefined,
  onshow: (item) => opened?.player.remember(item ? `#at=${item}` : ""),
});
opened = view;
view.open(location.hash.slice(1) || film.at || "");
window.addEventListener("hashchange", () => view.open(location.hash.slice(1)));
document.addEventListener("keydown", (e) => {
  const hasModifier = e.ctrlKey || e.metaKey || e.altKey;
  if (view.key(e) || hasModifier || e.key.toLowerCase() !== "h" || e.target.closest("select") || location.protocol === "about:") return;
  location.search = noMachines ? "" : NO_MACHINES; // loads the page again
});
document.documentElement.dataset.ready = "yes";
performance.mark("ready");
