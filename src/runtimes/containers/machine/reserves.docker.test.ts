import { expect, onTestFinished, test, vi } from 'vitest';
import { RemoteShell } from '../../remote/shell.ts';
import { inspectKernel, tryDocker } from '../engine/docker-cli.ts';
import { baseImage } from '../engine/images.ts';
import { listCgroupOptions, Reserves } from './reserves.ts';
import { skipsDocker } from './testing/skip.ts';

// An engine that cannot pause has no cgroups.
const isSkipped = await skipsDocker("the engine's reserves", 'pause');

test.skipIf(isSkipped)(
  "a container sees the engine's disk, its memory and a cgroup's limit",
  async () => {
    const name = `splitbrain-test-${process.pid}-reserves`;
    const { version, hasOldCgroups } = await inspectKernel();
    const shell = new RemoteShell(name, [
      'docker',
      ...['run', '--interactive', '--name', name, '--memory', '200m', '--cap-drop', 'ALL'],
      ...[...listCgroupOptions(hasOldCgroups), baseImage(), 'sh'],
    ]);
    onTestFinished(async () => {
      await tryDocker(['rm', '--force', name]).finally(() => shell.close());
    });
    expect((await shell.run('uname -r')).trim()).toBe(version);
    const run = vi.spyOn(shell, 'run');
    const onShortage = vi.fn();
    await new Reserves(shell, [], onShortage).measure();
    expect(await run.mock.results[0]?.value).toMatch(/^(disk \d+ \d+ \d+\n){2}.*MemAvailable/);
    expect(String(onShortage.mock.lastCall)).toMatch(/its cgroup allows: 1\d\d MiB were left/);
  },
);
