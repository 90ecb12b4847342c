import { describe, expect, it } from 'vitest';
import { packageFolder } from '../../../src/base/package-folder.ts';
import { dockerRuns } from '../../../src/cli/testing/docker-runs.ts';
import { skipsDocker } from '../../../src/runtimes/containers/machine/testing/skip.ts';
import { runCommand } from '../../track-record/run-command.ts';
import { listArguments, MISTAKES, TWINS, type Variant } from './catalogue.ts';

const isSkipped = await skipsDocker('the mistakes in containers');
const { results } = dockerRuns();
const VARIANTS = [...MISTAKES, ...TWINS];

async function run(id: string) {
  const at = VARIANTS.findIndex((variant) => variant.id === id);
  const load = ['--faults', 'none', '--duration', '15s', '--rate', '150', '--keys', '1'];
  const command = [...listArguments(VARIANTS[at] as Variant, at + 1), ...load];
  return await runCommand(packageFolder(), [...command, '--results', results]);
}

describe.skipIf(isSkipped)('the small store in containers', () => {
  it('is a violation if one replica forgets an old key', { tags: 'nightly' }, async () => {
    const { symptoms = [] } = await run('replica-forgets');
    const lasting = symptoms.filter(({ isLasting }) => isLasting).map(({ kind }) => kind);
    expect(lasting).toEqual(['lost write', 'diverged state']);
  });

  it('is valid if its replicas only lag', { tags: 'nightly' }, async () => {
    expect((await run('lags')).sentence).toMatch(/^valid: no acknowledged write is lost/);
  });

  it('is a violation if it exits without a word', { tags: 'nightly' }, async () => {
    expect(await run('exits-quietly')).toMatchObject({
      verdict: 'violation',
      failure: { kind: 'exit' },
    });
  });
});
