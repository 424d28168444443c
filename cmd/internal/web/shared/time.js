// These functions write times. Scenario time is seconds since 1970 in UTC; it is shown in the zone of
// the run. Day 1 is the first day of the scenario.

const MONTHS = ["January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November", "December"];
export const DAY = 86400;
export const DATES = 2; // the value of run.dating if the scenario has a date other than its start

const two = (n) => String(n).padStart(2, "0");

/** local returns a date whose UTC fields show what the clocks in the zone of the run show. */
const local = (s, run) => new Date(Math.round((s + run.zone) * 1000));

/** midnight returns when the day of a time began in the zone of the run. */
export function midnight(s, run) {
  return Math.floor((s + run.zone) / DAY) * DAY - run.zone;
}

function dayNumber(s, run) {
  return (midnight(s, run) - midnight(run.start, run)) / DAY + 1;
}

export function clock(s, run) {
  const d = local(s, run);
  const fraction = d.getUTCMilliseconds() && !run.live ? `.${String(d.getUTCMilliseconds()).padStart(3, "0")}` : "";
  const seconds = run.seconds ? `:${two(d.getUTCSeconds())}${fraction}` : "";
  return `${two(d.getUTCHours())}:${two(d.getUTCMinutes())}${seconds}`;
}

export function shortDate(s, run) {
  const d = local(s, run);
  return `${d.getUTCDate()} ${MONTHS[d.getUTCMonth()].slice(0, 3)}`;
}

export function yearOf(s, run) {
  return local(s, run).getUTCFullYear();
}

/** zoneName returns " UTC+02:00", or "" for a run in UTC. A live clock always has its zone, since it can differ from the reader's. */
export function zoneName(run) {
  if (run.live && !run.zone) return " UTC";
  const minutes = Math.abs(run.zone) / 60;
  return run.zone ? ` UTC${run.zone < 0 ? "-" : "+"}${two(Math.floor(minutes / 60))}:${two(minutes % 60)}` : "";
}

/** day returns the day as the scenario does: "27 July 1953", or "Day 3" if it has no dates. */
export function day(s, run) {
  const d = local(s, run);
  return run.dating === DATES ? `${d.getUTCDate()} ${MONTHS[d.getUTCMonth()]} ${d.getUTCFullYear()}` : `Day ${dayNumber(s, run)}`;
}

/** when returns a time such as "Day 3 · 16:00". */
export function when(s, run) {
  return `${day(s, run)} · ${clock(s, run)}`;
}

export function raftTime(t) {
  const shown = Math.max(t, 0);
  if (shown >= 60000) return `${(shown / 60000).toFixed(1)} min`;
  return shown >= 1000 ? `${(shown / 1000).toFixed(3)} s` : `${shown.toFixed(1)} ms`;
}
