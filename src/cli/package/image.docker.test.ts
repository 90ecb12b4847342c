import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { skipsDocker } from '../../runtimes/containers/machine/testing/skip.ts';
import { runFolder, temporaryFolder } from '../testing/command.ts';
import { buildOwnImage } from '../testing/own-image.ts';

const isSkipped = await skipsDocker('the image of splitbrain itself');

describe.skipIf(isSkipped)('the image of splitbrain itself', () => {
  const { path: folder, remove } = temporaryFolder();

  let image: string;

  beforeAll(async () => {
    image = await buildOwnImage();
  });
  afterAll(remove);

  /** As docs/install.md shows it. */
  const splitbrain = (args: readonly string[], input = '') => {
    const user = `${process.getuid?.()}:${process.getgid?.()}`;
    const options = [
      '--rm',
      '--init',
      '--interactive',
      '--user',
      user,
      '--volume',
      `${folder}:/work`,
    ];
    return execa('docker', ['run', ...options, image, ...args], { input });
  };

  it('runs the simulator, leaves the results on the machine, and checks standard input', async () => {
    const { stdout } = await splitbrain([
      ...['run', '--seed', '1', '--duration', '10s'],
      ...['--workload', 'register', '--faults', 'crash'],
    ]);
    expect(stdout).toMatch(/^valid: /m);
    expect(stdout).toMatch(/^ *repeat +splitbrain run --seed 1 /m);
    const history = readFileSync(join(runFolder(join(folder, 'results')), 'history.jsonl'), 'utf8');
    expect((await splitbrain(['check', '-'], history)).stdout).toMatch(/^valid: standard input/);
  });

  it('is not run by root', async () => {
    const { stdout } = await execa('docker', ['run', '--rm', '--entrypoint', 'id', image, '-un']);
    expect(stdout).toBe('node');
  });
});
