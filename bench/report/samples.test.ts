import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { packageFolder } from '../../src/base/package-folder.ts';
import { temporaryFolder } from '../../src/cli/testing/command.ts';
import { LINK_TO_FILE, saveSample } from './samples.ts';

test.each([
  ['etcd-lost-write', /^violation/i],
  ['valid-in-docker', /^valid/i],
  ['night', /^violation: .*night of/],
])('the sample %s is small, stands alone, and has no local path', (name, title) => {
  const html = readFileSync(join(packageFolder(), `results/samples/${name}.html`), 'utf8');
  expect(/<title>(.*?)<\/title>/.exec(html)?.[1]).toMatch(title);
  expect(html.length).toBeLessThan(1_000_000);
  expect(html.match(LINK_TO_FILE)).toBeNull();
  expect(html.match(/>[\w.]+\.(log|jsonl)<\/a>/)).toBeNull();
  expect(html.match(/\/(home|root|Users|work)\/\w+|\/tmp\/splitbrain/)).toBeNull();
});

test('a sample keeps its links within the page, and is refused if it names a local folder', () => {
  const { path, remove } = temporaryFolder();
  onTestFinished(remove);
  const [page, sample] = [join(path, 'page.html'), join(path, 'samples/page.html')];
  writeFileSync(
    page,
    '<a href="#logs">a</a><a class="file" href="nodes/1.log">b</a><p class="node-files">c</p> in /srv/clone',
  );
  saveSample(page, sample, ['/srv/other/']);
  expect(readFileSync(sample, 'utf8')).toContain(
    '<a href="#logs">a</a><a class="file" style="color:inherit">b</a> in',
  );
  expect(() => saveSample(page, sample, ['/srv/clone/'])).toThrow('names the local folder');
});
