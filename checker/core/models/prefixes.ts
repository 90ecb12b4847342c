import { countLeading } from '../../count-leading.ts';

/** Returns a function that tells whether any of the texts starts with a given prefix. */
export function createPrefixTest(texts: readonly string[]): (prefix: string) => boolean {
  const sorted = [...new Set(texts)].sort();
  return (prefix) => {
    const smaller = countLeading(sorted.length, (at) => (sorted[at] as string) < prefix);
    return sorted[smaller]?.startsWith(prefix) === true;
  };
}
