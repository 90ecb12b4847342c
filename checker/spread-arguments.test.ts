import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const FOLDERS = /^(core\/(models|search)|faster\/(?!workers)|verdict\/(?!model-states))/;
const SPREAD = /\b(Math\.(min|max)|push|unshift|splice)\((?:[^()]*,)?\s*\.\.\./;

test('no list is spread into the arguments of a call, because a long one overflows the stack', () => {
  const root = new URL('./', import.meta.url);
  const files = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter(
    (file) => FOLDERS.test(file) && file.endsWith('.ts') && !file.includes('test'),
  );
  expect(files.length).toBeGreaterThan(100);
  const code = (file: string) =>
    readFileSync(new URL(file, root), 'utf8').replace(/\(\{[^}]*/g, '(');
  expect(files.filter((file) => SPREAD.test(code(file)))).toEqual([]);
});
