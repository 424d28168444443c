// The machines of the rooms. Press a machine to stop or restart it, or a line to cut or repair it.

import { h, put, setText } from "../../../web/shared/dom.js";
import { dialog } from "../../../web/shared/dialog.js";
import { Wires } from "../../../web/shared/machines.js";
import { runOf } from "./room.js";

export class Machines {
  constructor(desk) {
    this.desk = desk;
    this.state = h("p");
    this.el = h("section.card.net", {}, h("h2", {}, "Nodes"), this.state, h("button.btn", { type: "button", onclick: () => this.open() }, "Stop a node or cut a link"));
  }

  show(rooms) {
    this.rooms = rooms;
    const all = rooms.flatMap((room) => room.machines);
    const faults = rooms.flatMap((room) => {
      const words = faultsOf(room).join(" ");
      return words ? [rooms.length > 1 ? `Room ${room.room}: ${words}` : words] : [];
    });
    setText(this.state, faults.join(" ") || `All ${all.length} nodes are connected.`);
    this.draw?.();
  }

  open() {
    const { rooms } = this;
    const picture = h("div.network");
    const state = h("p", { role: "status" });
    const choice = h("select", { "aria-label": "Room", onchange: () => build() }, rooms.map(({ room }) => h("option", { value: room }, `Room ${room}`)));
    const room = () => this.rooms.find((r) => String(r.room) === choice.value);
    let wires;
    const build = () => {
      wires = new Wires(runOf(room()), (chosen) => this.press(room(), chosen));
      put(picture, wires.svg);
      this.draw();
    };
    this.draw = () => {
      const now = room();
      wires.run = runOf(now);
      wires.show({ t: 0 });
      setText(state, faultsOf(now).join(" ") || "All nodes and links are up.");
    };
    const el = dialog("Nodes", rooms.length > 1 ? choice : null, picture, state, h("p.sub", {}, "Click a node to stop it, or a link to cut it. Click again to repair it."));
    el.addEventListener("close", () => (this.draw = null));
    build();
  }

  press(room, chosen) {
    const working = isWorking(room, chosen);
    const does = chosen.length === 1 ? (working ? "crash" : "restart") : working ? "cut" : "heal";
    this.desk.send("fault", { room: room.room, do: does, capitals: chosen.map((i) => room.machines[i].id) });
  }
}

/** lineOf returns the line between two machines, which are given by their places in the list. */
function lineOf({ machines, lines }, [a, b]) {
  const ids = [machines[a].id, machines[b].id];
  return lines.find((line) => ids.includes(line.a) && ids.includes(line.b));
}

/** isWorking says whether a chosen machine runs, or the line between two chosen machines works. */
function isWorking(room, chosen) {
  return chosen.length === 1 ? room.machines[chosen[0]].up : !lineOf(room, chosen).cut;
}

function faultsOf({ machines, lines }) {
  const name = (id) => machines.find((m) => m.id === id)?.name;
  return [...machines.filter((m) => !m.up).map((m) => `${m.name}'s node is stopped.`), ...lines.filter((l) => l.cut).map((l) => `The link between ${name(l.a)} and ${name(l.b)} is cut.`)];
}
