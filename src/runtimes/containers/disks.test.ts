import { expect, test } from 'vitest';
import { Disks } from './disks.ts';
import { withFakeDocker } from './engine/testing/fake-docker.ts';

test('an engine without loop devices cannot cut the power, and the error says what to do', () =>
  withFakeDocker('echo "no such file: /dev/loop-control" >&2; exit 1', async () => {
    const options = { image: 'disk', labels: {} };
    const created = Disks.create({ project: 'p' }, [{ node: 1, volume: 'n1' }], options);
    await expect(created).rejects.toThrow(/loop-control.*without power-cut, for example --faults/);
  }));
