import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { anyTextWith } from '../../../checker/testing/any-text.ts';
import { rememberSecrets } from '../../base/secrets/known-secrets.ts';
import {
  guardStreams,
  print,
  printJson,
  printLine,
  printPage,
  tell,
  tellAnnotation,
  tellLine,
} from './print.ts';

const SOURCES = join(import.meta.dirname, '..');

/** What a function writes to standard output and standard error. */
function written(write: () => void): string {
  const parts: string[] = [];
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockImplementation((part) => parts.push(String(part)) > 0),
  );
  write();
  for (const spy of spies) spy.mockRestore();
  return parts.join('');
}

beforeEach(() => {
  vi.stubEnv('NO_COLOR', undefined);
  vi.stubEnv('FORCE_COLOR', '1');
});
afterEach(() => void vi.unstubAllEnvs());

describe('what a command prints', () => {
  it('has the colours of verdicts, and nothing else that a terminal obeys', () => {
    const text = anyTextWith('\u001b[2J', '\u001b[31m', '\nviolation: ', '\u009b', '\u202e');
    fc.assert(
      fc.property(
        text,
        fc.constantFrom(print, printLine, tell, tellLine, printJson),
        (any, printIt) => {
          const line = stripVTControlCharacters(written(() => printIt(`valid: ${any}`)));
          expect(line).toMatch(/^"?valid: [^\p{Control}\p{Bidi_Control}\u2028\u2029]*\n$/u);
        },
      ),
    );
  });

  it.each([
    ['valid: error', '\u001b[32mvalid\u001b[39m: error'],
    ['violation', '\u001b[31mviolation\u001b[39m'],
    ['errors', 'errors'],
    ['a run  inconclusive  why', 'a run  \u001b[33minconclusive\u001b[39m  why'],
    ['needs more runs  a claim', '\u001b[33mneeds more runs\u001b[39m  a claim'],
  ])('colours the verdict in %j', (text, colored) => {
    expect(written(() => print(text))).toBe(`${colored}\n`);
    vi.stubEnv('FORCE_COLOR', undefined);
    vi.stubEnv('NO_COLOR', '1');
    expect(written(() => print(text))).toBe(`${text}\n`);
  });

  it('keeps the lines of a page', () => {
    expect(written(() => printPage('| a\u001b |\n|---|'))).toBe('| a\\u001b |\n|---|\n');
  });

  it('goes through this folder', () => {
    const files = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' }).filter(
      (file) => /(?<!\.test)\.ts$/.test(file) && !/^(terminal|testing)\b/.test(file),
    );
    expect(files.length).toBeGreaterThan(40);
    const others = files.filter((file) =>
      /process\.std(out|err)\.write\((?!'',)/.test(readFileSync(join(SOURCES, file), 'utf8')),
    );
    expect(others).toEqual([]);
  });
});

describe('in GitHub Actions', () => {
  const COMMAND = /##\[|^\s*::/m;
  const text = anyTextWith('##[error]', '#', '[', '::error::', '\n::', ' ', '\u00a0', '\\');
  beforeEach(() => void vi.stubEnv('GITHUB_ACTIONS', 'true'));

  it('no text is a command', () => {
    const printers = fc.constantFrom(print, printLine, printPage, tell, tellLine, printJson);
    fc.assert(
      fc.property(text, printers, (any, printIt) => {
        expect(written(() => printIt(any))).not.toMatch(COMMAND);
      }),
    );
  });

  it('a line that begins after wrapping is no command', () => {
    const { isTTY, columns } = process.stdout;
    Object.assign(process.stdout, { isTTY: true, columns: 20 });
    const lines = written(() => print('a text of the node: ::error::a'));
    Object.assign(process.stdout, { isTTY, columns });
    expect(lines).toBe('a text of the node:\n  \\u003a:error::a\n');
  });

  it('JSON keeps its values', () => {
    fc.assert(
      fc.property(text, (any) => {
        expect(JSON.parse(written(() => printJson({ [any]: [any] })))).toEqual({ [any]: [any] });
      }),
    );
  });

  it('only our annotations are commands, also if other code writes to the streams', () => {
    const lines = written(() => {
      guardStreams();
      tellAnnotation('::error title=a::##[b]');
      process.stdout.write(Buffer.from('::error::c\n'));
    });
    expect(lines).toBe('::error title=a::##\\u005bb]\n\\u003a:error::c\n');
  });

  it("a client's secrets are masked here and elsewhere, and the values in our lines stay", () => {
    vi.stubEnv('GITHUB_ACTIONS', undefined);
    rememberSecrets([['A_TOKEN', 'made-up-1']]);
    const lines = written(() => {
      guardStreams();
      print('read made-up-1');
      process.stdout.write('using made-up-1\n');
    });
    expect(lines).toBe(`read made-up-1\nusing \${A_TOKEN}\n`);
  });

  it('elsewhere, the text stays as it is', () => {
    vi.stubEnv('GITHUB_ACTIONS', undefined);
    expect(written(() => print('::a ##[b]'))).toBe('::a ##[b]\n');
  });
});
