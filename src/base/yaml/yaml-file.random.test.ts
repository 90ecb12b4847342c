import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { randomCases } from '../../../checker/testing/random-cases.ts';
import { UsageError } from '../errors.ts';
import { asWritten } from './as-written.ts';
import { YamlFile } from './yaml-file.ts';

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-yaml-'));
afterAll(() => rmSync(folder, { recursive: true }));

function open(content: string) {
  const file = join(folder, 'file.yaml');
  writeFileSync(file, content);
  return new YamlFile(file);
}

describe('whatever a file contains', () => {
  const pieces = [
    ...[
      'a',
      'set',
      'name',
      '1.10',
      '010',
      'true',
      '~',
      ': ',
      ':',
      '\n',
      '\n  ',
      '\n- ',
      '- ',
      '? ',
    ],
    ...[
      '{',
      '}',
      '[',
      ']',
      ', ',
      '"',
      "'",
      '|\n',
      '>-\n',
      '# ',
      '---\n',
      '...\n',
      '%YAML 1.1\n',
      '\t',
    ],
    ...[
      '&x ',
      '*x',
      '&y ',
      '*y',
      '<<: ',
      '!!binary ',
      '!t ',
      '! ',
      '\r',
      '\u00a0',
      '\uFEFF',
      '\\',
      '__proto__',
    ],
  ];

  it('it is read, or refused with a message that names the file', () => {
    const content = fc.array(fc.constantFrom(...pieces), { maxLength: 25 });
    const property = fc.property(content, (parts) => {
      try {
        const file = open(parts.join(''));
        asWritten(file, { names: ['a'], settings: 'set' });
      } catch (error) {
        expect(error).toBeInstanceOf(UsageError);
        expect((error as UsageError).message).toMatch(/file.yaml:\d+: \S/);
      }
    });
    fc.assert(property, randomCases(1000, 22));
  });

  it('JSON has the same values as for a JSON parser', () => {
    const property = fc.property(fc.json({ maxDepth: 3 }), (text) => {
      expect(open(text).value).toEqual(JSON.parse(text));
    });
    fc.assert(property, randomCases(200, 22));
  });
});
