import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Random } from '../../../base/random.ts';
import { chooseDamage, type DamageChoice, type FileDamage } from './damage-files.ts';

const VALUES = ['7770', '7780', '7790'];
const toFiles = (texts: Record<string, string>) =>
  new Map(Object.entries(texts).map(([path, text]) => [path, Buffer.from(text)]));

function choose(texts: Record<string, string>, choice: Partial<DamageChoice>, seed = 1) {
  const all = { how: 'flip', values: VALUES, older: new Map(), ...choice } as const;
  return chooseDamage(toFiles(texts), all, new Random(seed).fork('test'));
}

const textOf = (damage: FileDamage | string) =>
  Buffer.from((damage as FileDamage).file?.bytes ?? []).toString();

test('a flip changes one bit of a byte in use, and a cut removes at least one such byte', () => {
  const content = fc.uint8Array({ minLength: 1 }).filter((bytes) => bytes.some(Boolean));
  const property = fc.property(content, fc.nat(9000), fc.nat(), (used, zeros, seed) => {
    const bytes = Buffer.concat([used, Buffer.alloc(zeros)]);
    const damage = (how: 'flip' | 'truncate') => {
      const choice = { how, values: [], older: new Map() };
      const { file } = chooseDamage(
        new Map([['a', bytes]]),
        choice,
        new Random(seed),
      ) as FileDamage;
      return file?.bytes ?? bytes;
    };
    const flipped = damage('flip');
    const changes = [...bytes].flatMap((byte, i) =>
      byte === flipped[i] ? [] : [[byte, flipped[i]]],
    );
    const [[before = 0, after = 0] = []] = changes;
    expect([changes.length, before > 0, Math.log2(before ^ after) % 1]).toEqual([1, true, 0]);
    expect(bytes.subarray(damage('truncate').length).some(Boolean)).toBe(true);
  });
  fc.assert(property, { seed: 1, numRuns: 50 });
});

test('a flip in a value leaves a number, and loses data only near the end', () => {
  const damages = Array.from({ length: 20 }, (_, seed) =>
    choose({ 'x/log': '7770 7780 7790', other: '7770' }, { file: 'log' }, seed),
  );
  const seen = damages.map((damage) => `${textOf(damage)} ${(damage as FileDamage).isDataLost}`);
  expect(new Set(seen)).toEqual(
    new Set(['7771 7780 7790 false', '7770 7781 7790 true', '7770 7780 7791 true']),
  );
});

test('a flip outside of values is not known to hit data', () => {
  expect(choose({ log: 'abc' }, {})).toMatchObject({ hitsData: false, isDataLost: true });
});

test('an older copy replaces a file that has changed since', () => {
  const older = toFiles({ same: 'a', grown: 'b', gone: 'c' });
  const damage = choose({ same: 'a', grown: 'bb', fresh: 'd' }, { how: 'older', older });
  expect([(damage as FileDamage).file?.path, textOf(damage)]).toEqual(['grown', 'b']);
  expect(choose({ fresh: 'd' }, { how: 'older', older })).toMatchObject({
    what: 'cut fresh short',
  });
});

test('it says why there is nothing to damage', () => {
  expect(choose({ log: '\0\0' }, { how: 'wipe' })).toBe('it had no file with data');
  expect(choose({ log: 'a' }, { file: 'db' })).toBe("it had no file with data whose path has 'db'");
});
