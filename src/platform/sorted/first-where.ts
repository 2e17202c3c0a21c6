/**
 * A binary search for the first index at which `holds` is true, or else the length. It must be false up to some item, and true
 * from there on.
 */
export function firstWhere<T>(items: ArrayLike<T>, holds: (item: T) => boolean, from = 0): number {
  let low = from;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(items[middle] as T)) high = middle;
    else low = middle + 1;
  }
  return low;
}
