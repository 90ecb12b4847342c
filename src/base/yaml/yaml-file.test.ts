import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { UsageError } from '../errors.ts';
import { asWritten } from './as-written.ts';
import { YamlFile } from './yaml-file.ts';

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-yaml-'));
afterAll(() => rmSync(folder, { recursive: true }));

function open(content: string | Uint8Array, owner?: 'other') {
  const file = join(folder, 'file.yaml');
  writeFileSync(file, content);
  return new YamlFile(file, owner);
}

/** The error message, without the folder's path. */
function errorOf(content: string | Uint8Array): string {
  try {
    open(content);
  } catch (error) {
    if (error instanceof UsageError) return error.message.replaceAll(`${folder}/`, '');
    throw error;
  }
  return 'no error';
}

const utf16 = (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le');

describe('a YAML file has the same values', () => {
  const values = { name: 'Grüße', steps: ['a', 'b'] };
  const text = 'name: Grüße\nsteps:\n  - a\n  - b\n';
  it.each([
    ['with the line ends of Windows', text.replaceAll('\n', '\r\n')],
    ['with the line ends of old Macs', text.replaceAll('\n', '\r')],
    ['with a byte order mark', `\uFEFF${text}`],
    ['in UTF-16, as PowerShell saves it', utf16(text)],
    ['in UTF-16 with the other byte order', utf16(text).swap16()],
    ['between the markers of a document', `%YAML 1.2\n---\n${text}...\n`],
    ['before an empty document', `${text}---\n# nothing\n`],
    ['after an empty document', `---\n---\n${text}`],
    [
      'with merged keys',
      `<<: [{ name: Grüße }, { name: x }]\n${text.slice(text.indexOf('steps'))}`,
    ],
  ])('%s', (_what, content) => {
    expect(open(content).value).toEqual(values);
  });
});

describe('a YAML file is refused, with the line if the parser gets that far,', () => {
  it.each([
    ['another document', 'a: 1\n---\nb: 2\n', ':2: a second document begins here. Remove it'],
    ['a key that is there twice', 'a: 1\nb: 2\na: 3\n', ":3: the key 'a' appears twice"],
    [
      'a tag that would be ignored',
      'a: 1\nb: !!binary aGk=\n',
      ':2: tags such as !!binary are not',
    ],
    ['a missing space', 'name:x\na: 1\n', ':1: expected a key, a colon and a space'],
    ['a template', '{{ name }}: 1\n', ':1: expected text as a key. Put it in quotes'],
    ['tabs as indentation', 'a:\n\tb: 1\n', ':2: Tabs are not allowed as indentation'],
    ['a no-break space', 'a: 1\nb:\u00a02\n', ':2: .* The line has a no-break space'],
    ['an unknown name', 'a: 1\nb: *x\n', ':2: \\*x stands for a value that does not exist'],
    [
      'a value that contains itself',
      'a: &x\n  - *x\n',
      ':2: \\*x stands for a value that contains it',
    ],
    [
      'keys that contain themselves',
      'a: &x\n  <<: *x\n',
      ':2: \\*x stands for a value that contains',
    ],
    ['merged text', 'a:\n  <<: text\n', ":2: '<<' needs a value that has keys"],
    ['deep lists', `a: 1\nb: ${'['.repeat(101)}${']'.repeat(101)}`, ':2: there are more than 100'],
    ['endless lists', `a: 1\nb: ${'['.repeat(9999)}`, ':2: there are more than 100 levels'],
    ['deep lists that end', `${'- '.repeat(50_000)}x\n- y`, ': there are more than 100 levels'],
    [
      'a deep second document',
      `a: 1\n---\n${'- '.repeat(50_000)}x\n- y`,
      ': there are more than 100 levels',
    ],
    ['a long key', `${'k'.repeat(1025)}: 1`, ':1: a key has more than 1,024 characters'],
  ])('if it has %s', (_what, content, message) => {
    expect(errorOf(content)).toMatch(new RegExp(`^file.yaml${message}`));
  });

  it.each([
    ['YAML', `steps:\n${'  - wait: 1ms\n'.repeat(200_001)}`],
    ['JSON', JSON.stringify({ steps: Array(200_001).fill({ wait: '1ms' }) })],
  ])('if it has too many steps in %s', (_format, content) => {
    expect(errorOf(content)).toContain(
      'more than 200,000 steps or other items, which is the limit',
    );
  });

  it('if it is too large, or one level too deep', () => {
    expect(errorOf(new Uint8Array(64 * 2 ** 20 + 1))).toContain(
      'has more than 64 MiB, which is the limit',
    );
    expect(errorOf(`${'- '.repeat(99)}x`)).toBe('no error');
    expect(errorOf(`${'- '.repeat(100)}x`)).toContain(
      'more than 100 levels of values, which is the limit',
    );
  });

  it('if it is in another encoding, which the message names', () => {
    expect(errorOf(Buffer.from('a: 1\nb: Café\n', 'latin1'))).toBe(
      'file.yaml:2: this is not UTF-8, but probably Latin-1 (Windows-1252). Save the file as UTF-8.',
    );
    const unmarked = Buffer.from('a: 1\n', 'utf16le');
    expect(errorOf(unmarked)).toContain('file.yaml is in UTF-16 without a byte order mark, or is');
  });
});

describe('aliases', () => {
  it('may repeat a value as often as a long scenario needs', () => {
    const { value } = open(`- &step { wait: 1s }\n${'- *step\n'.repeat(5000)}`);
    expect(value).toEqual(Array(5001).fill({ wait: '1s' }));
  });

  it('are refused with the line if they multiply the values', () => {
    const lines = Array.from({ length: 30 }, (_, i) => `- &a${i + 1} [*a${i}, *a${i}, *a${i}]\n`);
    expect(errorOf(`- &a0 [x, x, x]\n${lines.join('')}`)).toMatch(
      /^file.yaml:1\d: aliases repeat more than 100,000 values/,
    );
  });

  it('are refused with the line if they nest the values too deeply', () => {
    const lines = Array.from({ length: 200 }, (_, i) => `- &a${i + 1} [*a${i}]\n`);
    expect(errorOf(`- &a0 [x]\n${lines.join('')}`)).toMatch(/^file.yaml:99: there are more than/);
  });
});

describe('a file of another program', () => {
  it('may have tags and documents that only that program understands', () => {
    const file = open('a: !reset null\n---\nb: 1\n', 'other');
    expect(file.text).toEqual({ a: 'null' });
    expect(file.hasMore).toBe(true);
  });
});

describe('values as they are written', () => {
  const keys = { names: ['name'], settings: 'set' };

  it('keep the digits of settings and names, but numbers stay numbers', () => {
    const text = `name: 1.10
rate: 1.50
set: &set { a: 16.10, b: 0x10, c: 1e3, d: 010, e: 1_000, f: yes, g: .inf, h: 2026-12-24, 1.0: ~ }
more: { set: { <<: *set, a: 16, b: "16", c: true, d: True, e: 9007199254740993, f: -0 } }
`;
    const set = {
      a: '16.10',
      b: '0x10',
      c: '1e3',
      d: '010',
      e: '1_000',
      f: 'yes',
      g: '.inf',
      h: '2026-12-24',
      '1.0': '~',
    };
    expect(asWritten(open(text), keys)).toEqual({
      name: '1.10',
      rate: 1.5,
      set,
      more: { set: { ...set, a: 16, b: '16', c: true, d: 'True', e: '9007199254740993', f: '-0' } },
    });
  });
});

it('the scenario that a long run has stored may have more steps than other files', () => {
  const steps = Array(200_001).fill({ repeat: 2 });
  const { value, text } = open(`${JSON.stringify({ steps }, null, 2)}\n`);
  expect(value).toHaveProperty('steps.200000', { repeat: 2 });
  expect(text).toHaveProperty('steps.200000', { repeat: '2' });
});
