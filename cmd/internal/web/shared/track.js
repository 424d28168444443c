// A track is a value that changes at certain times.

export class Track {
  constructor(initial) {
    this.times = [];
    this.values = [];
    this.initial = initial;
  }

  push(t, value) {
    this.times.push(t);
    this.values.push(value);
  }

  /** place returns the index of the value at time t, or -1 before the first change. */
  place(t) {
    return countUpTo(this.times, t) - 1;
  }

  at(t) {
    const i = this.place(t);
    return i < 0 ? this.initial : this.values[i];
  }
}

/** countUpTo returns how many numbers of a sorted list are not greater than t. */
export function countUpTo(list, t) {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (list[middle] <= t) low = middle + 1;
    else high = middle;
  }
  return low;
}
