import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** A code block of a document or of a doc comment. */
export interface Snippet {
  /** The path of its file and its position there, usable as a file name. */
  readonly name: string;
  readonly language: string;
  readonly code: string;
}

/** All code blocks of a file in the package. */
export function snippetsOf(installed: string, name: string): Snippet[] {
  const text = readFileSync(join(installed, name), 'utf8');
  const plain = name.endsWith('.ts') ? text.replaceAll(/^ *\* ?/gm, '') : text;
  return [...plain.matchAll(/^```(\w*)\n(.*?)^```/gms)].map(([, language = '', code = ''], at) => ({
    name: `${name.replaceAll(/[^\w-]+/g, '-')}-${at + 1}`,
    language,
    code,
  }));
}

/**
 * The commands of `sh` blocks, without their comments; and of `$` lines with the output below them.
 */
export function commandsIn({ language, code }: Snippet): { command: string; output: string }[] {
  if (language === 'sh') {
    const lines = code.split('\n').map((line) => line.replace(/\s+#.*/, ''));
    return lines.filter((line) => line !== '').map((command) => ({ command, output: '' }));
  }
  const [, command = '', output = ''] = /^\$ (.*?)\n(.*)/s.exec(code) ?? [];
  return command === '' ? [] : [{ command, output }];
}
