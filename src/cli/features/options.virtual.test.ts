/** Each option of a run must survive every form in which a run is described. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { splitWords } from '../../base/command-line.ts';
import {
  CLAIM_ROLES,
  listByRole,
  listOptions,
  RUN_OPTIONS,
  SCENARIO_OPTIONS,
} from '../../contract/run-options.ts';
import { makeClaimReproducer, restoreClaim } from '../../nightly/bugs/reproducers.ts';
import { type Claim, encodeConditions } from '../../nightly/claims/claim.ts';
import { toRunOptions } from '../../nightly/claims/claim-runs.ts';
import { readClaims } from '../../nightly/claims/read-claims.ts';
import { planRun } from '../../run/plan/plan.ts';
import { readRunFile } from '../../run/records/folder.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { repeatCommand } from '../nightly/store.ts';
import { workInTemporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';

workInTemporaryFolder();

/**
 * A value of each option that is not its default, and what a run records for it, if that differs.
 */
const SAMPLES: Record<keyof typeof RUN_OPTIONS, readonly [string | number | true, object?]> = {
  seed: [77],
  duration: ['11s', { durationMs: 11_000 }],
  nodes: [4, { nodes: [1, 2, 3, 4] }],
  workload: ['no-lost-writes'],
  consistency: ['sequential'],
  concurrency: [7],
  rate: [13],
  keys: [9],
  speed: [3],
  upgrade: ['release=1..3'],
  faults: ['slow', { faults: ['slow'] }],
  scenario: ['./pause.yaml', { faults: ['pause'] }],
  'stop-on-violation': [true],
};

describe.each(listOptions(RUN_OPTIONS))('--$flag', ({ flag, property }) => {
  const [value, recorded = { [property]: value }] = SAMPLES[flag as keyof typeof SAMPLES];

  test('survives the printed command and the stored scenario', async () => {
    writeFileSync('pause.yaml', 'name: pause\nsteps: [{ pause: n1, for: 1s }]');
    const store = new VirtualStore();
    const run = async (words: readonly string[]) => {
      // Only the bundled store lets a run choose its nodes.
      const { stdout, stderr } = await (flag === 'nodes' ? commandHere : store.command.bind(store))(
        'run',
        ...words,
        '--json',
      );
      expect(stdout, stderr).not.toBe('');
      const { folder } = JSON.parse(stdout);
      expect(readRunFile(folder).config).toMatchObject(recorded);
      return { ...readRunFile(folder), folder };
    };
    const flags = {
      seed: 1,
      duration: '30s',
      rate: 5,
      ...(flag !== 'scenario' && { faults: 'none' }),
      [flag]: value,
    };
    const first = await run(Object.entries(flags).map(([name, value]) => `--${name}=${value}`));
    const words = splitWords(first.command.replaceAll(/^.*? run | --(system|results) \S+/g, ''));
    expect((await run(words)).config).toEqual(first.config);
    if (flag in SCENARIO_OPTIONS) await run(['--scenario', join(first.folder, 'scenario.json')]);
  });

  if (!listByRole(...CLAIM_ROLES).some((option) => option.flag === flag)) return;
  test('survives a claim, its stored conditions and its command', async () => {
    const store = new VirtualStore({ keys: { claims: [{ name: 'A', [flag]: value }] } });
    const system = await store.load();
    const definition = join(store.folder, 'splitbrain.yaml');
    const claim = readClaims(definition, system)[0] as Claim;
    const job = {
      claim: 'A',
      cluster: 'docker',
      seed: 1,
      durationMs: 40_000,
      why: 'bug',
    } as const;
    const restored = restoreClaim(
      [],
      makeClaimReproducer({ ...job, conditions: encodeConditions(claim) }),
    ) as Claim;
    expect(planRun({ seed: 1, system, ...toRunOptions(restored) }).config).toMatchObject(recorded);
    expect(
      splitWords(repeatCommand({ definition, path: store.folder }, restored, job)).join(' '),
    ).toContain(`--${flag} ${value}`);
  });
});

test.each([
  [{ logFindings: ['[ERROR]'] }, 'Write \\[ERROR\\]'],
  [{ logFindings: ['[fatal] disk'] }, 'Write \\[fatal\\]'],
  [{ logFindings: ['[WARN] disk'] }, 'Write \\[WARN\\]'],
  [{ allowedExits: ['/lost lease/i'] }, "Write '(?i)lost lease'"],
  [{ logFindings: [0] }, 'would also match dates'],
  [{ speed: 2.5 }, 'as a whole number'],
  [{ upgrade: 'release=1..2' }, 'is a key of a claim'],
])('%j in splitbrain.yaml is refused with its cause', async (keys, message) => {
  await expect(new VirtualStore({ keys }).load()).rejects.toThrow(message);
});

test('patterns that only look like those mistakes are accepted', async () => {
  const logFindings = ['^[WEF]\\d{4}', '[Ee]rror', '\\[ERROR\\]', '/var/lib/', '\\/data/', '50853'];
  expect(
    await new VirtualStore({ keys: { logFindings, allowedExits: [0, 143] } }).load(),
  ).toMatchObject({ logFindings, warnings: undefined });
});

test.each([
  ['^[EFW] .*corrupt', 'write (E|F|W). Otherwise, write \\[EFW\\]'],
  ['/quarantine/', "write '\\/quarantine/'. Otherwise, write 'quarantine'"],
])(
  'the pattern %s works as it is written, and a warning offers both readings',
  async (pattern, advice) => {
    const logFindings = [pattern];
    expect(await new VirtualStore({ keys: { logFindings } }).load()).toMatchObject({
      logFindings,
      warnings: [expect.stringContaining(advice)],
    });
  },
);
