/** What the classics make of programs: their leaders, their snapshots and their leases. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { packageFolder } from '../../../src/base/package-folder.ts';
import { temporaryFolder } from '../../../src/cli/testing/command.ts';
import { planRun } from '../../../src/run/plan/plan.ts';
import { simulate } from '../../../src/run/simulate/simulate.ts';
import {
  checkProgram,
  loadProgramFrom,
  readProgramDefinition,
} from '../../../src/user-stores/programs/index.ts';
import { plant } from './plant.ts';
import { type Change, LEASE_READS, type Program } from './program.ts';

const NO_LEADS: Change = ['server.ts', "case 'leads':", "case 'never':"];
const ENDLESS_LEASE: Change = ['leader.ts', ' && readClockMs() < this.#leaseEndMs', ''];
const NO_STEP_DOWN: Change = ['server.ts', 'this.#leader.hasQuorum', 'true'];

/** A short form of `long-absence`. */
const ABSENCE = {
  name: 'absence',
  classic: true,
  steps: [
    { clients: { writers: 100, avoid: 'old-follower', rate: 100 } },
    { partition: 'old-follower' },
    { expect: '60 writes succeed', heal: 'partition' },
    { expect: 'a snapshot is being sent', limit: '1s' },
    { wait: '500ms' },
  ],
};

/** Returns the path of the `splitbrain.yaml` of a changed program. */
function define(changes: readonly Change[], keys = '', example: Program['example'] = 'full-raft') {
  const { path, remove } = temporaryFolder();
  onTestFinished(remove);
  plant(packageFolder(), path, { id: 'changed', example, changes });
  const file = join(path, 'splitbrain.yaml');
  writeFileSync(file, `name: raft\nnode: raft.ts\n${keys}\n`);
  return file;
}

async function play(file: string, written: string | object) {
  const scenario = typeof written === 'string' ? written : `${file}.json`;
  if (scenario !== written) writeFileSync(scenario, JSON.stringify(written));
  const system = await loadProgramFrom(file);
  return await simulate(planRun({ seed: 1, system, scenario, nodes: 3 }));
}

describe('without leads', () => {
  test('the messages of a Raft show the leader, so each round cuts it off', async () => {
    const { verdict, rounds, faults } = await play(define([NO_LEADS]), 'deposed-read');
    expect({ verdict, rounds }).toEqual({ verdict: 'valid', rounds: { total: 3, happened: 3 } });
    const cuts = faults.filter(({ kind }) => kind === 'partition');
    expect(cuts.map(({ leaderChanged }) => leaderChanged)).toEqual([true, true, true]);
  });

  test('a deposed leader that still serves reads is caught', async () => {
    const file = define([NO_LEADS, LEASE_READS, ENDLESS_LEASE, NO_STEP_DOWN]);
    expect((await play(file, 'deposed-read')).verdict).toBe('violation');
  });

  test('a leader that steps down in silence no longer counts as one', async () => {
    const steps = [
      { partition: 'leader' },
      { expect: 'another node leads' },
      { expect: 'the old leader has stepped down', heal: 'all' },
    ];
    const run = { duration: '15s', rate: 30 };
    const { rounds } = await play(define([NO_LEADS]), { name: 'cut', run, steps });
    expect(rounds).toEqual({ total: 1, happened: 1 });
  });

  test('doctor warns, and a scenario is refused, only if the messages are not read', async () => {
    const check = async (file: string) =>
      (await checkProgram(readProgramDefinition(file), {}, () => {})).at(-1)?.problem;
    const unread = define([NO_LEADS], 'raft: off');
    expect(await check(define([NO_LEADS]))).toBeNull();
    expect(await check(unread)).toContain('leads');
    await expect(play(unread, 'leader-crash')).rejects.toThrow("answer 'leads'");
  });
});

test.each([
  ['counts if its messages show one', 'full-raft', '', { happened: 3 }],
  ['is blind if they show none', 'raft-ts', '', { happened: 0, blind: 3 }],
  ['counts after the stated writes', 'raft-ts', 'snapshotAfter: 20', { happened: 3 }],
] as const)('a round that needs a snapshot %s', async (_, example, keys, counts) => {
  const { verdict, rounds } = await play(define([], keys, example), ABSENCE);
  expect({ verdict, rounds }).toEqual({ verdict: 'valid', rounds: { total: 3, ...counts } });
});

describe('a lease that is shorter than an election by a fifth', () => {
  const changes: readonly Change[] = [
    LEASE_READS,
    NO_STEP_DOWN,
    ['settings.ts', 'MAX_CLOCK_RATIO = 3', 'MAX_CLOCK_RATIO = 1.25'],
  ];

  test('survives the usual drift', async () => {
    const { verdict, rounds, faults } = await play(define(changes), 'slow-clock');
    expect([verdict, rounds.happened, faults[0]?.clockRate]).toEqual(['valid', 3, 0.92]);
  });

  test('fails if the store promises more, and the verdict names the rate', async () => {
    const { verdict, assumptions } = await play(
      define(changes, 'maxClockDrift: 70%'),
      'slow-clock',
    );
    expect(verdict).toBe('violation');
    expect(assumptions?.join()).toMatch(/drift by 70%\. .* at 0\.3x speed\./);
  });
});
