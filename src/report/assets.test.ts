import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Script } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { asset } from './assets.ts';

describe.each(['copy', 'night', 'report'])('the bundled script %s.js', (name) => {
  const script = asset(`browser/${name}.js`);

  test('is a classic script without imports', () => {
    expect(() => new Script(script)).not.toThrow();
  });

  test('can be embedded in a script element', () => {
    expect(script).not.toMatch(/<\/script|<!--/i);
  });
});

test('no code that runs in a page writes HTML, so that values stay text', () => {
  for (const folder of ['src/report/browser', 'src/report/explorer']) {
    const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
    const source = names
      .filter((name) => name.endsWith('.ts'))
      .map((name) => readFileSync(join(folder, name), 'utf8'));
    expect(source.join('')).not.toMatch(
      /innerHTML|outerHTML|insertAdjacentHTML|document\.write|\beval\b/i,
    );
  }
});
