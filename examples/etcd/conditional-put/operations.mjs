import { defineModel, REFUSED } from 'splitbrain/checker';

// Each key has a version, which counts its changes. A put succeeds only at the version that it
// names.
export default defineModel({
  name: 'conditional-put',
  init: () => ({ version: 0, value: null }),
  isPure: ({ f }) => f === 'read',
  step(now, { f, input, output, outcome }) {
    if (f === 'read') {
      const fits =
        outcome === 'info' || (output.version === now.version && output.value === now.value);
      return fits ? now : REFUSED;
    }
    const isStored = input.version === now.version;
    if (outcome === 'ok' && output.isStored !== isStored) return REFUSED;
    return isStored ? { version: now.version + 1, value: input.value } : now;
  },
  describeOperation({ f, input, output }) {
    if (f === 'read') return output ? `read ${output.value} at version ${output.version}` : 'read';
    const result = output ? (output.isStored ? ': stored' : ': refused') : '';
    return `put ${input.value} if version is ${input.version}${result}`;
  },
  describeState: ({ version, value }) => `${value} at version ${version}`,
});

export function generate({ random, unique, answered }) {
  const latest = answered.at(-1)?.output.version ?? 0;
  // Some puts name an old version, and must be refused.
  const version = random.chance(80) ? latest : random.int(latest + 1);
  return { f: 'put-if', value: { version, value: unique } };
}
