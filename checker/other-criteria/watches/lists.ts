/** As `Map.groupBy`, which Node 20 lacks. */
export function groupBy<T, Key>(
  items: Iterable<T>,
  findKey: (item: T) => Key,
): Map<Key, [T, ...T[]]> {
  const groups = new Map<Key, [T, ...T[]]>();
  for (const item of items) {
    const key = findKey(item);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}

/** The highest number so far, at each place. The result is sorted, so it can be bisected. */
export function listRunningMax(numbers: readonly number[]): number[] {
  let highest = -Infinity;
  return numbers.map((number) => {
    highest = Math.max(highest, number);
    return highest;
  });
}
