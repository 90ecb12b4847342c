import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { UsageError } from '../../../base/errors.ts';
import { packageFolder } from '../../../base/package-folder.ts';
import { temporaryFolder } from '../../testing/command.ts';
import { type CronJobRequest, initCronJob } from './init-cronjob.ts';

let project: string;
let remove: () => void;
beforeEach(() => {
  ({ path: project, remove } = temporaryFolder());
});
afterEach(() => remove());

function writeStore(text: string, folder = 'store'): void {
  mkdirSync(join(project, folder));
  writeFileSync(join(project, folder, 'splitbrain.yaml'), text);
}

const init = (changes: Partial<CronJobRequest> = {}) =>
  initCronJob(project, { folder: undefined, machines: 4, image: 'nights:1', ...changes });

function readCronJob() {
  const [, cronJob] = parseAllDocuments(readFileSync(join(project, 'nightly.yaml'), 'utf8'));
  const { metadata, spec } = Object(cronJob?.toJS());
  const job = spec.jobTemplate.spec;
  return { name: metadata.name, job, args: job.template.spec.containers[0].args };
}

describe('init --cronjob', () => {
  it('writes an index for each shard and one that merges, and a name that Kubernetes allows', () => {
    writeStore('name: My_Raft.v2\nnode: ../raft.ts', 'a, $(b)');
    init();
    const { name, job, args } = readCronJob();
    expect(name).toBe('my-raft-v2-nightly');
    expect(job).toMatchObject({ parallelism: 4, completions: 5 });
    expect(args.slice(-3)).toEqual(['--machines=4', '--budget=90m', '--system=a, $$(b)']);
    expect(readFileSync(join(project, 'nightly.Dockerfile'), 'utf8')).toContain(
      'RUN ["splitbrain","doctor","--system=a, $(b)"]',
    );
  });

  it('uses our own image for the bundled store', () => {
    const lines = init({ folder: relative(project, packageFolder()) });
    expect(lines).toContain('  docker build --file docker/Dockerfile --tag nights:1 .');
    expect(readCronJob().args.join()).not.toContain('--system');
    expect(existsSync(join(project, 'nightly.Dockerfile'))).toBe(false);
  });

  it.each([
    ['compose: compose.yaml', {}],
    ['kubernetes: { context: a }', {}],
    ['node: node ../../raft.js', {}],
    ['node: raft.js', { image: undefined }],
    ['node: raft.js', { machines: 0 }],
  ])('refuses %s with %j, and writes nothing', (line, changes) => {
    writeStore(`name: store\n${line}`);
    expect(() => init(changes)).toThrow(UsageError);
    expect(readdirSync(project)).toEqual(['store']);
  });

  it('overwrites no file', () => {
    writeStore('name: store\nnode: raft.js');
    writeFileSync(join(project, 'nightly.Dockerfile'), 'mine');
    expect(() => init()).toThrowErrorMatchingInlineSnapshot(
      `[UsageError: nightly.Dockerfile already exists. To write it again, remove it first.]`,
    );
    expect(readdirSync(project).sort()).toEqual(['nightly.Dockerfile', 'store']);
  });
});
