import { describe, expect, test } from 'vitest';
import { planRun, simulate } from '../../../index.ts';
import { flawedStore } from '../../../systems/raft-kv/raft-kv.ts';
import { scenarioFile, toScenario } from '../../scenario/file-schema.ts';

const LOAD = { seed: 1, nodes: 3, durationMs: 15_000, workload: 'register', rate: 40, keys: 20 };

function run(steps: readonly object[], options: object = {}) {
  const scenario = toScenario(scenarioFile.parse({ name: 'test', steps }));
  const settings = { reads: 'index', snapshotEvery: 0 };
  return simulate(planRun({ ...LOAD, concurrency: 6, settings, scenario, ...options }));
}

const damage = (fields: object, at = '1s') => ({
  at,
  damage: { target: 'follower', ...fields },
  for: '200ms',
});

describe('damage of the bundled store', () => {
  test.each([
    ['flip', /refused to run with the damaged files: the log is corrupted at wal-/],
    ['truncate', /refused to run .* its disk has lost data; replace this node/],
    ['older', /refused to run .* its disk has lost data; replace this node/],
    ['wipe', /refused to run .* its log ends at entry 0, .* 'splitbrain admin replace'/],
  ])('by %s makes a follower stop, which is valid', async (how, outcome) => {
    const { sentence, victim } = await run([damage({ how })]);
    expect(sentence).toMatch(/^valid: .* while 1 fault hit the cluster/);
    expect(victim).toMatch(outcome);
  });

  test('is repaired by a leader that the victim had promised nothing', async () => {
    const { verdict, victim } = await run([damage({ target: 'leader', how: 'wipe' })]);
    expect([verdict, victim]).toEqual(['valid', expect.stringContaining('repaired the damage')]);
  });

  test('shows a server that takes a damaged record for the end of its log', async () => {
    const system = flawedStore({ rules: { node: { refusesCorruptedLog: false } } });
    const { verdict, invariants } = await run([damage({ file: 'wal' })], { system });
    expect(verdict).toBe('violation');
    expect(invariants?.findings.map(({ invariant }) => invariant)).toContain(
      'durable entries survive',
    );
  });

  test('ends although the victim refuses to start with a read of its disk still open (seed 24)', async () => {
    const plan = planRun({ seed: 24, faults: ['crash', 'damage'], durationMs: 15_000 });
    expect(await simulate(plan)).toMatchObject({
      verdict: 'valid',
      victim: expect.stringContaining('the log is corrupted'),
    });
  });

  test('has one victim in a run', async () => {
    const { verdict, faults } = await run([
      damage({ target: 'leader', how: 'wipe' }),
      damage({ target: 'leader', how: 'wipe' }, '5s'),
    ]);
    expect([verdict, ...faults.map(({ hadEffect }) => hadEffect)]).toEqual(['valid', true, false]);
    expect(faults[1]?.evidence).toContain('this run already had its victim');
  });

  test('is drawn once, after all other faults, and only on request', () => {
    for (let seed = 1; seed <= 50; seed++) {
      expect(planRun({ seed }).config.faults).not.toContain('damage');
      const { scenario } = planRun({ seed, faults: ['partition', 'crash', 'damage', 'skew'] });
      const faults = scenario.steps.flatMap(({ atMs = 0, limitMs = 0, action }) =>
        action?.type === 'fault'
          ? { kind: action.fault.kind, atMs, endMs: atMs + limitMs + (action.forMs ?? 0) }
          : [],
      );
      const last = faults.pop();
      expect([last?.kind, scenario.majorities]).toEqual(['damage', undefined]);
      expect(
        faults.filter((fault) => fault.kind === 'damage' || fault.endMs > (last?.atMs ?? 0)),
      ).toEqual([]);
    }
    expect(() => planRun({ seed: 1, faults: ['damage', 'membership'] })).toThrow('second cluster');
  });
});

describe('a node whose writes only it and a crashed node have', () => {
  const runWith = (force: boolean) =>
    run(
      [
        { at: '0s', crash: { target: 'n3' }, for: '3s' },
        { at: '2900ms', crash: { target: 'n2' }, for: '12s' },
        damage({ target: 'n1', how: 'wipe', force }, '2900ms'),
      ],
      { durationMs: 25_000 },
    );

  test('is not damaged', async () => {
    const { check, faults } = await runWith(false);
    expect(check?.verdict).toBe('valid');
    expect(faults[2]?.evidence).toBe(
      'n1 was not damaged, because the others took no writes without it',
    );
  });

  test('loses them if the scenario insists', async () => {
    expect((await runWith(true)).check?.verdict).toBe('violation');
  });
});
