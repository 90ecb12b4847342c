import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { packageFolder } from '../../../base/package-folder.ts';
import { planRun } from '../../../run/plan/plan.ts';
import { readRecords } from '../../../run/records/run-records.ts';
import { executeRun } from '../../../run/run.ts';
import { simulate } from '../../../run/simulate/simulate.ts';
import { conclude } from '../../../run/verdict/conclude.ts';
import { loadProgramFrom } from '../index.ts';
import { temporaryFolder } from '../simulated/wasi/testing/go-programs.ts';

const { folder, remove } = temporaryFolder();
afterAll(remove);

type Change = readonly [file: string, before: string, after: string];

const SYNC = '    this.disk.sync();\n';
const GUIDE = readFileSync(join(packageFolder(), 'docs', 'check-raft-rules.md'), 'utf8');
const STATE_LINE: Change = [
  'server.ts',
  SYNC,
  SYNC + /```js\n(const \{ currentTerm.*?)```/s.exec(GUIDE)?.[1],
];
const FORGETS_VOTE: Change = [
  'disk.ts',
  'JSON.stringify(change)',
  'JSON.stringify({ ...change, votedFor: null })',
];
const COMMITS_ALONE: Change = [
  'server.ts',
  'indices[Math.floor(indices.length / 2)]',
  'indices[0]',
];

const COMMITS_ALONE_LATER: Change = [
  COMMITS_ALONE[0],
  COMMITS_ALONE[1],
  'indices[this.disk.log[1].term < this.disk.currentTerm ? 0 : 1]',
];

let copies = 0;

const CRASH_ALL = '{ at: 1s, crash: all, for: 200ms }';

/** Plans a short run of examples/raft-ts with these changes, and with one fault. */
async function plan(
  changes: readonly Change[],
  { yaml = '', stopOnViolation = false, step = CRASH_ALL } = {},
) {
  const copy = join(folder, String(++copies));
  cpSync(join(packageFolder(), 'examples', 'raft-ts'), copy, { recursive: true });
  for (const [file, before, after] of changes) {
    const text = readFileSync(join(copy, file), 'utf8');
    expect(text).toContain(before);
    writeFileSync(
      join(copy, file),
      text.replace(before, () => after),
    );
  }
  const definition = join(copy, 'splitbrain.yaml');
  const scenario = join(copy, 'fault.yaml');
  writeFileSync(definition, `name: raft\nnode: raft.ts\n${yaml}`);
  writeFileSync(scenario, `name: fault\nsteps:\n  - ${step}\n`);
  const system = await loadProgramFrom(definition);
  return planRun({
    seed: 1,
    system,
    scenario,
    durationMs: 10_000,
    rate: 30,
    keys: 2,
    stopOnViolation,
  });
}

test('the state line of the guide shows no mistake in a correct Raft', async () => {
  const planned = await plan([STATE_LINE]);
  expect(planned.system.raft).toMatch(
    /RequestVote and AppendEntries messages, whose fields allow checking 10 of 10 rules, and from its state lines/,
  );
  const { verdict, invariants } = await simulate(planned);
  expect(verdict).toBe('valid');
  expect(invariants?.rules?.messages).toHaveLength(10);
  expect(invariants?.rules?.['state lines']).toHaveLength(9);
});

test('it shows a vote that is forgotten in a crash, though it is never given again', async () => {
  const { sentence } = await simulate(await plan([STATE_LINE, FORGETS_VOTE]));
  expect(sentence).toMatch(/'one vote per term': n\d restarted in term 1 without its vote for n\d/);
});

test('messages show a commit without a majority, also to a later reader of the folder', async () => {
  const request = {
    results: join(folder, 'results'),
    command: '',
    startedAt: new Date(),
    stop: { stopped: false },
    onProgress: () => {},
  };
  const outcome = await executeRun({
    ...(await plan([COMMITS_ALONE_LATER], { stopOnViolation: true })),
    ...request,
  });
  const { sentence } = outcome.verdict;
  expect(sentence).toMatch(/'committed on a majority': n\d committed entry \d+ in term/);
  expect(outcome.verdict.ending.how).toBe('interrupted');
  expect(outcome.verdict.assumptions?.join()).toMatch(/raft: off.*they wrote n\d.log/);
  expect(conclude(await readRecords(outcome.folder, () => null)).sentence).toBe(sentence);
});

test('a rule that breaks before any fault puts the reading in doubt', {
  tags: 'nightly',
}, async () => {
  const lastIndex: Change = [
    'server.ts',
    'leaderCommit: this.commitIndex,',
    'leaderCommit: this.lastIndex, safe: this.commitIndex,',
  ];
  const safe: Change = [
    'server.ts',
    'entries, leaderCommit } = request',
    'entries, safe: leaderCommit } = request',
  ];
  const { sentence } = await simulate(await plan([lastIndex, safe]));
  expect(sentence).toMatch(
    /^inconclusive: 'committed on a majority' seemed broken before any fault.*'raft: \{ strict: true \}'.*'raft: off'/,
  );
  const settle = async (yaml: string) =>
    (await simulate(await plan([lastIndex, safe], { yaml }))).verdict;
  expect(await settle('raft: { strict: true }')).toBe('violation');
  expect(await settle('raft: off')).toBe('valid');
  expect(await settle('raft: { leaderCommit: safe }')).toBe('valid');
});

test('a request that took effect twice is shown with the message that was repeated', async () => {
  const executesAgain: Change = ['store.ts', 'this.#executed.has(', '[].includes('];
  const step =
    '{ at: 0s, lossy: { target: all, drop: 0, duplicate: 50, reorder: 300ms }, for: 6s }';
  const { sentence, assumptions } = await simulate(await plan([executesAgain], { step }));
  expect(sentence).toMatch(/^violation: not linearizable/);
  expect(assumptions?.[0]).toMatch(/'lossy' delivered this message .* again: \{"type":"forward"/);
});

test('raft: off leaves a Raft unchecked', async () => {
  const { system, config } = await plan([STATE_LINE], { yaml: 'raft: off' });
  expect(system.raft).toBeUndefined();
  expect(config.system.evidence).not.toContain('raft');
});

test('a wrong state line and a wrong name of a field are refused', async () => {
  const wrong: Change = ['server.ts', SYNC, `${SYNC}console.error('raft-state {"term":"1"}');`];
  await expect(plan([wrong])).rejects.toThrow(
    /n\d printed a wrong state line: term is not a whole/,
  );
  await expect(plan([], { yaml: 'raft: { trem: epoch }' })).rejects.toThrow(
    /splitbrain.yaml:3.*prevLogIndex/,
  );
});
