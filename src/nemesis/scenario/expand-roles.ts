import type { Roles } from '../../base/roles.ts';
import { faultKinds } from '../kinds.ts';

/** The keys whose values can name nodes. */
const NODE_KEYS: readonly string[] = [
  ...faultKinds,
  ...['target', 'from', 'to', 'order', 'avoid', 'only'],
];

/** Replaces the name of each role in a scenario file by a list of its nodes: `[n2, n3]`. */
export function expandRoles(value: unknown, roles: Roles, key = ''): unknown {
  const find = (name: unknown) =>
    typeof name === 'string' && Object.hasOwn(roles, name)
      ? roles[name]?.nodes.map((node) => `n${node}`)
      : undefined;
  const toList = (names: unknown) => [names].flat().flatMap((name) => find(name) ?? [name]);
  if (!Array.isArray(value)) {
    if (!isRecord(value)) return (NODE_KEYS.includes(key) ? find(value) : undefined) ?? value;
    const entries = Object.entries(value).map(([k, each]) => [k, expandRoles(each, roles, k)]);
    return key === 'run' ? value : Object.fromEntries(entries);
  }
  if (key === 'groups') return value.map(toList);
  if (key === 'links') {
    return value.flatMap((link) => {
      if (!isRecord(link) || !(find(link.from) ?? find(link.to))) return [link];
      const ends = toList(link.from).flatMap((from) => toList(link.to).map((to) => ({ from, to })));
      return ends.filter(({ from, to }) => from !== to).map((each) => ({ ...link, ...each }));
    });
  }
  if (!NODE_KEYS.includes(key)) return value.map((each) => expandRoles(each, roles));
  // Roles may overlap.
  return value.some(find) ? [...new Set(toList(value))] : value;
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
