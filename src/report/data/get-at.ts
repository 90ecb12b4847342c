/**
 * The item at a position that the page's own data has given. This also runs in the browser, which
 * has no `node:assert`.
 *
 * @throws RangeError if the list has no such item
 */
export function getAt<T>(list: readonly T[], at: number): T {
  const item = list[at];
  if (item === undefined) throw new RangeError(`no item ${at} in a list of ${list.length}`);
  return item;
}
