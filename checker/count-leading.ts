/**
 * Counts the indexes from 0 to `length - 1` for which `matches` is true, by binary search.
 * `matches` must be true up to some index, and false from then on.
 */
export function countLeading(length: number, matches: (index: number) => boolean): number {
  let from = 0;
  let to = length;
  while (from < to) {
    const middle = (from + to) >> 1;
    if (matches(middle)) from = middle + 1;
    else to = middle;
  }
  return from;
}
