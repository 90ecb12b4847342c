/** Counts the leading indexes that match, by binary search. All matches must come first. */
export function countLeading(length: number, matches: (index: number) => boolean): number {
  let [from, to] = [0, length];
  while (from < to) {
    const middle = (from + to) >> 1;
    if (matches(middle)) from = middle + 1;
    else to = middle;
  }
  return from;
}
