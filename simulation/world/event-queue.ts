type Timed = { readonly time: number; order: number };

/** A binary heap. Events of the same time come in the order in which they were added. */
export class EventQueue<T extends Timed> {
  private readonly heap: T[] = [];
  private added = 0;

  get isEmpty(): boolean {
    return this.heap.length === 0;
  }

  add(event: T): T {
    const { heap } = this;
    event.order = this.added += 1;
    let at = heap.length;
    while (at > 0) {
      const parent = heap[(at - 1) >> 1];
      if (!parent || isEarlier(parent, event)) break;
      heap[at] = parent;
      at = (at - 1) >> 1;
    }
    heap[at] = event;
    return event;
  }

  take(): T | undefined {
    const { heap } = this;
    const first = heap[0];
    const last = heap.pop();
    if (!last || last === first) return first;
    let at = 0;
    for (let left = 1; left < heap.length; left = 2 * at + 1) {
      const next = isEarlier(heap[left + 1], heap[left]) ? left + 1 : left;
      const child = heap[next];
      if (!child || isEarlier(last, child)) break;
      heap[at] = child;
      at = next;
    }
    heap[at] = last;
    return first;
  }
}

function isEarlier(a: Timed | undefined, b: Timed | undefined): boolean {
  return a !== undefined && b !== undefined && (a.time === b.time ? a.order < b.order : a.time < b.time);
}
