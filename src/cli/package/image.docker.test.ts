import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';
import { baseImage } from '../../containers/engine/images.ts';
import { skipsDocker } from '../../containers/engine/testing/engine.ts';
import { runFolder, temporaryFolder } from '../testing/command.ts';

const isSkipped = await skipsDocker('the image of splitbrain itself');
const IMAGE = `splitbrain:test-${process.pid}`;

describe.skipIf(isSkipped)('the image of splitbrain itself', () => {
  const { path: folder, remove } = temporaryFolder();

  beforeAll(async () => {
    const dockerfile = join(packageFolder(), 'docker/Dockerfile');
    const args = ['--build-arg', `BASE=${baseImage()}`, '--file', dockerfile, '--tag', IMAGE];
    await execa('docker', ['build', ...args, packageFolder()]);
  });

  afterAll(async () => {
    remove();
    await execa('docker', ['image', 'rm', IMAGE], { reject: false });
    const ofBuild = ['--filter', 'label=splitbrain.image=build'];
    await execa('docker', ['image', 'prune', '--force', ...ofBuild]);
  });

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
    return execa('docker', ['run', ...options, IMAGE, ...args], { input });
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
    const { stdout } = await execa('docker', ['run', '--rm', '--entrypoint', 'id', IMAGE, '-un']);
    expect(stdout).toBe('node');
  });
});
