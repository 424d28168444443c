// The calls that an engine has not answered yet.

/** Stopped is the error of a call that was stopped, since nobody needs its answer any more. */
export class Stopped extends Error {}

export class Calls {
  constructor() {
    this.open = new Map();
    this.last = 0;
  }

  /** add returns the message for a new call, and a promise of its answer. A call that is kept
      survives the changes of the file. */
  add(name, data, onProgress, kept) {
    const message = { id: ++this.last, name, data: JSON.stringify(data) };
    const answer = new Promise((resolve, reject) => this.open.set(message.id, { message, kept, resolve, reject, onProgress }));
    return { message, answer };
  }

  progress(id, data) {
    this.open.get(id)?.onProgress?.(data);
  }

  /** done passes the answer to the caller. An error of the engine is a plain sentence. */
  done(id, data) {
    const call = this.open.get(id);
    this.open.delete(id);
    if (data?.error) call?.reject(new Error(data.error));
    else call?.resolve(data);
  }

  /** drop ends the open calls with an error: all, or only those that are not kept. */
  drop(why, all = true) {
    for (const [id, call] of [...this.open]) {
      if (call.kept && !all) continue;
      this.open.delete(id);
      call.reject(why);
    }
  }
}
