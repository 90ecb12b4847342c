import { describe, expect, it } from 'vitest';
import type { HistoryEvent } from '../../../checker/index.ts';
import type { DiskStop } from '../../contract/trace-check.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { toKind } from '../../nemesis/faults/list.ts';
import { strikeAt } from '../testing/recorded-run.ts';
import { findBypass } from './bypass.ts';
import { judge, type RunFacts } from './judge.ts';
import { explainFailedRestarts } from './restarts.ts';
import { findTimeouts } from './timeouts.ts';

const CHECK = {
  verdict: 'valid',
  model: 'cas-register',
  engine: 'search',
  partitions: 3,
  operations: 900,
  durationMs: 5,
  exhausted: null,
  counterexamples: [],
} as const;

const phase = (name: 'warm-up' | 'faults' | 'healed' | 'final', okReads = 50, okWrites = 50) => ({
  name,
  startNs: 0,
  endNs: 1,
  okReads,
  okWrites,
  fail: 0,
  info: 0,
});

const fault = (kind: FaultRecord['kind'], hadEffect: boolean | null): FaultRecord => ({
  id: 'f1',
  kind,
  state: 'done',
  what: `${kind} of n1`,
  nodes: [1],
  aimedAtLeader: false,
  leaderChangeRequired: false,
  startNs: 0,
  inForceNs: 0,
  healingNs: 1,
  endNs: 1,
  hadEffect,
  evidence: 'n1 was idle',
  leaderChanged: false,
});

/** A valid run with some changes. */
function facts(changes: Partial<RunFacts> = {}): RunFacts {
  return {
    evidence: ['leader', 'clocks', 'members', 'state', 'traces'],
    check: CHECK,
    stream: null,
    invariants: { events: 100, unread: [], diskFailures: [], starts: {}, findings: [] },
    convergence: { reached: true, diverged: false, detail: 'all agree' },
    wrongAnswers: [],
    serviceProblems: [],
    failedRestarts: [],
    failure: null,
    ending: { how: 'complete', atNs: 61e9, ofNs: 60e9 },
    phases: [phase('warm-up'), phase('faults'), phase('healed'), phase('final', 10, 0)],
    hasReads: true,
    rounds: { total: 1, happened: 1 },
    faults: [fault('crash', true)],
    kinds: ['crash'],
    areKindsDrawn: false,
    unreadKeys: 0,
    ...changes,
  };
}

describe('a run that changes its nodes', () => {
  it('is valid only after the last move of its upgrade', () => {
    const judgeMoves = (moves: number) =>
      judge(facts({ upgrade: { releases: ['1', '2'], moves, needed: 3 } })).sentence;
    expect(judgeMoves(3)).toMatch(/^valid: .*, and all nodes moved from 1 to 2$/);
    expect(judgeMoves(2)).toMatch(/^inconclusive: the upgrade ended after 2 of 3 moves/);
  });

  it('is inconclusive if a replacement did not finish', () => {
    const faults = [
      fault('crash', true),
      { ...fault('replace-node', null), isUnfinished: true } as const,
    ];
    expect(judge(facts({ faults })).sentence).toMatch(/^inconclusive: the replacement of n1/);
  });
});

describe('the sentence of a run', () => {
  it('names the timeout to raise, if a weak run mostly timed out', () => {
    const judgeErrors = (unreadKeys: number, ...errors: readonly string[]) => {
      const failed = { index: 0, process: 0, type: 'fail', f: 'read' } as const;
      const timeouts = findTimeouts(errors.map((error) => ({ ...failed, error })));
      return judge(facts({ unreadKeys, timeouts })).sentence;
    };
    expect(judgeErrors(1, 'timeout', 'timeout', 'no')).toMatch(/\(2 of 3\).*'timeouts.operation'/);
    expect(judgeErrors(1, 'no connection: timeout')).toContain("raise 'timeouts.connect'");
    expect(judgeErrors(1, 'timeout', 'no')).not.toContain('timed out');
    expect(judgeErrors(0, 'timeout')).toMatch(/^valid/);
  });

  it('also does that if only the warm-up timed out', () => {
    const note = (value: string) => ({ process: 'nemesis', type: 'info', f: 'phase', value });
    const late = { process: 0, type: 'fail', f: 'read', error: 'no connection: timeout' };
    const ok = { process: 0, type: 'ok', f: 'read' };
    const find = (...events: object[]) => findTimeouts(events as HistoryEvent[]);
    const timeouts = find(note('warm-up'), late, note('faults'), ok, ok);
    expect(judge(facts({ unreadKeys: 1, timeouts })).sentence).toContain(
      'most operations of the warm-up timed out while connecting (1 of 1)',
    );
    expect(find(note('warm-up'), ok, ok, note('faults'), late)).toBeNull();
  });

  it('is the first broken rule of an observed Raft, even after a wrong answer', () => {
    const stale = {
      key: 'k',
      atNs: 1,
      violatingOperation: 0,
      explanation: 'a stale read',
      partialLinearization: [],
    };
    const check = { ...CHECK, verdict: 'violation', counterexamples: [stale] } as const;
    const findings = [{ invariant: 'log matching', message: 'm', events: [], atNs: 2 }];
    const traced = { events: 9, unread: [], diskFailures: [], starts: {}, findings };
    const listKinds = (invariants: RunFacts['invariants']) =>
      judge(facts({ check, invariants })).findings?.map(({ kind }) => kind);
    expect(listKinds({ ...traced, rules: {} })).toEqual(['trace finding', 'counterexample']);
    expect(listKinds(traced)).toEqual(['counterexample', 'trace finding']);
  });

  it('uses the singular for one', () => {
    const single = { ...CHECK, operations: 1, partitions: 1 };
    expect(judge(facts({ check: single })).sentence).toBe(
      'valid: 1 operation on 1 key is linearizable, while 1 fault hit the cluster',
    );
    const phases = [phase('warm-up', 1, 1)];
    expect(judge(facts({ phases })).sentence).toContain('only 1 read and 1 write succeeded');
    expect(judge(facts({ unreadKeys: 1 })).sentence).toContain('1 key could not be read');
    const starts = { 1: 3 };
    const invariants = { events: 100, unread: [], diskFailures: [], starts, findings: [] };
    expect(judge(facts({ invariants })).sentence).toContain('faults stopped it only 1 time;');
  });

  it('uses the plural for many', () => {
    expect(judge(facts()).sentence).toBe(
      'valid: 900 operations on 3 keys are linearizable, while 1 fault hit the cluster',
    );
  });
});

const COUNTEREXAMPLE = {
  key: 'x',
  explanation: 'process 4 read 7',
  partialLinearization: [],
  violatingOperation: 3,
  atNs: 2e9,
};
const NO_LEADER = { of: 'writes', detail: 'no leader' } as const;
const CUT = { how: 'interrupted', atNs: 12.34e9, ofNs: 60e9 } as const;
const VIOLATION = { ...CHECK, verdict: 'violation', counterexamples: [COUNTEREXAMPLE] } as const;

describe('the verdict of a run', () => {
  it('is valid if the check is and every requested kind of fault had an effect', () => {
    const { verdict, sentence } = judge(facts());
    expect(verdict).toBe('valid');
    expect(sentence).toBe(
      'valid: 900 operations on 3 keys are linearizable, while 1 fault hit the cluster',
    );
  });

  it('is a violation if the check found one, with its explanation', () => {
    const { verdict, sentence } = judge(facts({ check: VIOLATION }));
    expect(verdict).toBe('violation');
    expect(sentence).toContain('process 4 read 7');
  });

  it('is a violation if the traces break an invariant or two nodes diverged', () => {
    const message = 'nodes 1 and 2 were both elected in term 3';
    const findings = [{ invariant: 'election safety', message, events: [], atNs: 3.4e9 }] as const;
    const invariants = { events: 9, unread: [], diskFailures: [], starts: {}, findings };
    expect(judge(facts({ invariants })).sentence).toBe(
      `violation: broken invariant 'election safety': ${message} (3.400 s into the run)`,
    );
    const stopped = [{ ...findings[0], invariant: 'internal error' }];
    expect(judge(facts({ invariants: { ...invariants, findings: stopped } })).sentence).toContain(
      `violation: internal error: ${message}`,
    );
    const convergence = { reached: false, diverged: true, detail: 'n1 and n2 differ' };
    expect(judge(facts({ convergence })).verdict).toBe('violation');
  });

  it('says what was checked instead of linearizability', () => {
    const check = { ...CHECK, guarantee: 'all ids are unique' };
    expect(judge(facts({ check })).sentence).toBe(
      'valid: all ids are unique, after 900 operations while 1 fault hit the cluster',
    );
    expect(judge(facts({ check, faults: [], kinds: [] })).sentence).toBe(
      'valid: all ids are unique, after 900 operations without any fault',
    );
    expect(judge(facts({ check, ending: CUT })).sentence).toBe(
      'inconclusive: the run was interrupted after 12.3 s of 60 s; until then, no answer was wrong',
    );
    const repeated = { ...COUNTEREXAMPLE, kind: 'repeated id', explanation: 'n1 generated 7' };
    const wrong = { ...check, verdict: 'violation', counterexamples: [repeated] } as const;
    expect(judge(facts({ check: wrong })).sentence).toBe('violation: repeated id: n1 generated 7');
  });

  it('is a violation if a client got a wrong answer, or the store did not serve after the faults', () => {
    const wrong = judge(
      facts({
        wrongAnswers: [{ kind: 'wrong answer', answers: [], detail: 'stale' }],
        serviceProblems: [NO_LEADER],
      }),
    );
    expect(wrong.sentence).toBe('violation: wrong answer: stale');
    expect(wrong.reasons[1]).toBe('no service: no leader');
  });

  it('names the faults since a node last started, if it cannot start again', () => {
    const faults = [fault('crash', true), fault('power-cut', false), fault('crash', null)].map(
      (each, i) => ({ ...each, id: `f${i + 1}` }),
    );
    const explained = explainFailedRestarts(
      [{ node: 1, message: 'n1 exited', end: { what: 'n1 exited', output: [], hasExited: true } }],
      faults,
    );
    expect(judge(facts(explained))).toMatchObject({
      sentence: 'violation: failed restart: after faults f2 (power-cut), f3 (crash), n1 exited',
      effects: { 'power-cut': { effective: 1 } },
    });
  });

  it('lists a node that refused to start as a failed restart, after all that is worse', () => {
    const finding = { message: 'node 1: bad', events: [], atNs: null };
    const refusal = { ...finding, invariant: 'corrupted log', isAtStart: true };
    const findings = [refusal, { ...finding, invariant: 'log matching' }];
    const invariants = { events: 100, unread: [], diskFailures: [], starts: {}, findings };
    expect(judge(facts({ invariants, serviceProblems: [NO_LEADER] })).reasons).toEqual([
      "broken invariant 'log matching': node 1: bad",
      'failed restart: corrupted log: node 1: bad',
      'no service: no leader',
    ]);
  });

  it('does not blame the store for an outage if the run ended early or a disk failed', () => {
    const serviceProblems = [NO_LEADER];
    const diskFailures = [{ node: 1, atNs: 0, message: 'ENOSPC' }];
    const invariants = { events: 100, unread: [], diskFailures, starts: {}, findings: [] };
    expect(judge(facts({ serviceProblems, ending: CUT })).verdict).toBe('inconclusive');
    expect(judge(facts({ serviceProblems, invariants })).verdict).toBe('error');
  });

  it('stays a violation in a run that failed or was interrupted', () => {
    const changes = { check: VIOLATION, failure: 'Toxiproxy is gone', ending: CUT };
    expect(judge(facts({ ...changes, phases: [], faults: [] })).verdict).toBe('violation');
  });

  describe('of a run that was checked while it went on', () => {
    const checked = { keys: 3, violation: null, givenUp: null, failure: null, detail: '' };
    const found = {
      ...checked,
      verdict: 'violation',
      violation: { foundNs: 4e9, key: 'x', violatingOperation: 3 },
    } as const;
    const sound = { ...checked, verdict: 'valid' } as const;

    it('is that of the final check if both agree', () => {
      expect(judge(facts({ stream: sound })).verdict).toBe('valid');
      const stopped = { stream: found, check: VIOLATION, ending: CUT, phases: [] };
      const { verdict, reasons } = judge(facts(stopped));
      expect(verdict).toBe('violation');
      expect(reasons).toEqual(['not linearizable: process 4 read 7']);
    });

    it('is an error if the final check does not confirm the violation, even after an early stop', () => {
      const { verdict, sentence } = judge(facts({ stream: found, ending: CUT }));
      expect(verdict).toBe('error');
      expect(sentence).toMatch(
        /^error: the check during the run found a violation of key x at event 3, but /,
      );
      expect(sentence).toMatch(
        /but the recorded history is linearizable: this is a bug in splitbrain$/,
      );
      const exhausted = 'the time limit of 60000 ms was reached';
      const late = judge(
        facts({ stream: found, check: { ...CHECK, verdict: 'inconclusive', exhausted } }),
      );
      expect(late.verdict).toBe('error');
      expect(late.sentence).toContain(
        `but the check of the recorded history ended early: ${exhausted}`,
      );
    });

    it('is a violation even if the check during the run missed it, and says so', () => {
      const { verdict, reasons } = judge(facts({ stream: sound, check: VIOLATION }));
      expect(verdict).toBe('violation');
      expect(reasons.at(-1)).toMatch(
        /the check during the run missed this violation: this is a bug/,
      );
    });

    it('does not depend on a check during the run that gave up on a key', () => {
      const givenUp = { keys: 1, sinceNs: 1e9 };
      const stream = { ...checked, verdict: 'inconclusive', givenUp } as const;
      expect(judge(facts({ stream })).verdict).toBe('valid');
      expect(judge(facts({ stream, check: VIOLATION })).reasons).toHaveLength(1);
    });

    it('is an error if the check during the run failed, unless there is a violation', () => {
      const failure = 'internal error: an order does not replay';
      const stream = { ...checked, verdict: 'inconclusive', failure } as const;
      expect(judge(facts({ stream })).sentence).toContain(
        `error: the check during the run failed: ${failure}`,
      );
      const { verdict, reasons } = judge(facts({ stream, check: VIOLATION }));
      expect(verdict).toBe('violation');
      expect(reasons.at(-1)).toContain(failure);
    });
  });

  it('is an error if the harness failed, even if other things are missing', () => {
    const { verdict, sentence } = judge(facts({ failure: 'no Docker', phases: [] }));
    expect(verdict).toBe('error');
    expect(sentence).toBe('error: no Docker');
  });

  describe('a node that stopped by itself is an error', () => {
    const traced = (starts: Record<number, number>, diskFailures: DiskStop[] = []) =>
      judge(
        facts({
          invariants: { events: 9, unread: [], diskFailures, starts, findings: [] },
          faults: [fault('crash', true)],
        }),
      );

    it('if its disk was full or failed', () => {
      const { verdict, sentence } = traced({ 1: 2 }, [{ node: 1, message: 'ENOSPC' }]);
      expect(verdict).toBe('error');
      expect(sentence).toBe('error: n1 stopped because its disk was full or failed: ENOSPC');
    });

    it('if it started more often than faults took it down', () => {
      expect(traced({ 1: 2, 2: 1 }).verdict).toBe('valid');
      const { sentence } = traced({ 1: 3, 2: 1 });
      expect(sentence).toMatch(
        /^error: n1 stopped although no fault took it down: it started 3 times, .* 1 time;/,
      );
      expect(traced({ 2: 2 }).sentence).toMatch(/n2 stopped although no fault took it down/);
    });
  });

  it('ignores faults that could not be measured if others had an effect', () => {
    const faults = [fault('crash', true), fault('partition', null)];
    expect(judge(facts({ faults })).verdict).toBe('valid');
    expect(judge(facts({ faults: faults.slice(1) })).verdict).toBe('inconclusive');
  });

  const doubts: readonly (readonly [string, Partial<RunFacts>, RegExp])[] = [
    [
      'the checker ran out of time',
      { check: { ...CHECK, verdict: 'inconclusive', exhausted: 'the time limit' } },
      /time limit/,
    ],
    ['there was nothing to check', { check: null }, /no operation was recorded/],
    [
      'nothing was recorded',
      { check: { ...CHECK, verdict: 'inconclusive', operations: 0 } },
      /no operation was recorded/,
    ],
    [
      'a phase had too few successful reads',
      { phases: [phase('faults', 4, 50)] },
      /only 4 reads and 50 writes succeeded in phase 'faults'/,
    ],
    [
      'a phase had too few successful writes',
      { phases: [phase('healed', 50, 0)] },
      /only 50 reads and 0 writes succeeded in phase 'healed'/,
    ],
    [
      'a kind of fault never had an effect',
      { faults: [fault('crash', false)] },
      /no 'crash' fault had a measurable effect \(1 injected\): n1 was idle/,
    ],
    [
      'no fault that the seed chose had an effect',
      { areKindsDrawn: true, faults: [fault('crash', false)] },
      /no 'crash' fault had a measurable effect/,
    ],
    [
      'a requested kind of fault was never injected',
      { kinds: ['crash', 'skew'] },
      /no 'skew' fault was injected/,
    ],
    [
      'it was interrupted',
      { ending: CUT },
      /^the run was interrupted after 12.3 s of 60 s; the 900 recorded operations are linearizable$/,
    ],
    ['a key could not be read after the faults', { unreadKeys: 2 }, /2 keys could not be read/],
    [
      'the nodes did not reach the same state',
      { convergence: { reached: false, diverged: false, detail: 'n3 lags' } },
      /n3 lags/,
    ],
    ['convergence was not checked', { convergence: null }, /convergence was not checked/],
    ['there are no traces', { invariants: null }, /no traces to check/],
    [
      'a node left no trace',
      {
        invariants: {
          events: 9,
          unread: ['nodes/2.jsonl is missing'],
          diskFailures: [],
          starts: {},
          findings: [],
        },
      },
      /incomplete traces: nodes\/2.jsonl is missing/,
    ],
  ];
  for (const [why, changes, says] of doubts) {
    it(`is inconclusive if ${why}`, () => {
      const { verdict, reasons } = judge(facts(changes));
      expect(verdict).toBe('inconclusive');
      expect(reasons.join('\n')).toMatch(says);
    });
  }

  it('needs only the evidence that the system offers', () => {
    const silent = { invariants: null, evidence: [] };
    expect(judge(facts(silent)).verdict).toBe('valid');
    const traced = judge(facts({ ...silent, evidence: ['traces'] }));
    expect(traced.sentence).toBe('inconclusive: the nodes left no traces to check');
    const convergence = { reached: false, diverged: false, detail: 'n2 did not answer' };
    expect(judge(facts({ ...silent, convergence })).sentence).toBe(
      'inconclusive: not all keys were read through every node: n2 did not answer',
    );
  });

  it('needs only one effective fault of each kind', () => {
    const { verdict, effects } = judge(
      facts({ faults: [fault('crash', false), fault('crash', true)] }),
    );
    expect(verdict).toBe('valid');
    expect(effects).toEqual({ crash: { injected: 2, effective: 1 } });
  });
});

describe('the requests on the links from clients', () => {
  /** 100 rounds, in each of which all processes do one operation at the same time. */
  const makeHistory = (f: string, processes: readonly number[]) =>
    Array.from({ length: 100 }, () => ['invoke', 'ok'] as const)
      .flat()
      .flatMap((type) => processes.map((process) => ({ type, process, f, value: 1 })))
      .map((event, index): HistoryEvent => ({ ...event, index }));
  const judgeTraffic = (
    history: HistoryEvent[],
    requests: number,
    reads: string[] | null = ['read'],
  ) =>
    judge(
      facts({ bypass: findBypass(history, { requests, otherAddresses: ['localhost:7'] }, reads) }),
    );

  it('make a run inconclusive if they are too few for its writes', () => {
    expect(judgeTraffic(makeHistory('write', [0, 1]), 12).sentence).toMatch(
      /^inconclusive: .* 200 succeeded, but the links carried 12 requests, and the client tried localhost:7;/,
    );
    expect(judgeTraffic(makeHistory('read', [0]), 0).verdict).toBe('inconclusive');
    expect(judgeTraffic(makeHistory('lease', [0]), 0, null).verdict).toBe('inconclusive');
  });

  it('may be few if writes share them, or if the client can answer by itself', () => {
    expect(judgeTraffic(makeHistory('write', [0, 1, 2, 3, 4]), 100).verdict).toBe('valid');
    expect(judgeTraffic(makeHistory('read', [0]), 1).verdict).toBe('valid');
    expect(judgeTraffic(makeHistory('lease', [0]), 1, null).verdict).toBe('valid');
  });

  it('are not judged if they were not recorded', () => {
    expect(findBypass(makeHistory('write', [0]), undefined, ['read'])).toBeNull();
  });
});

describe("a client's fault that may never have ended", () => {
  const unfinished = [{ name: 'freeze', node: 2, reason: 'heal failed: timeout' }];
  const circumstances = { 'open fault': true };

  it('never makes the store to blame for not recovering', () => {
    const end = { what: 'n2 exited', hasExited: true, output: [] };
    const stuck = {
      serviceProblems: [NO_LEADER],
      failedRestarts: [{ kind: 'failed restart', node: 2, end, detail: end.what }],
    } as const;
    expect(judge(facts(stuck)).verdict).toBe('violation');
    expect(judge(facts({ ...stuck, unfinished, circumstances })).verdict).toBe('inconclusive');
    expect(judge(facts({ ...stuck, unfinished, circumstances })).reasons.at(-1)).toMatch(
      /^the fault 'freeze' may not have ended on n2, .*heal failed: timeout/,
    );
  });

  it('excuses no wrong answer', () => {
    const wrongAnswers = [{ kind: 'wrong answer', answers: [], detail: 'x' }] as const;
    expect(judge(facts({ wrongAnswers, unfinished, circumstances })).verdict).toBe('violation');
  });
});

it('a request without a proven effect counts only if an ambush has struck its node meanwhile', () => {
  const judgeWith = (atS: number, node: number) => {
    const ambush = { ...fault('ambush', true), strikes: [strikeAt('sync:db', atS, node)] };
    const request = { ...fault(toKind('defragment'), null), inForceNs: 2e9 };
    return judge(facts({ kinds: ['ambush', toKind('defragment')], faults: [ambush, request] }))
      .verdict;
  };
  expect([judgeWith(1, 1), judgeWith(3, 1), judgeWith(1, 2)]).toEqual([
    'valid',
    'inconclusive',
    'inconclusive',
  ]);
});

describe('on a fast clock', () => {
  const end = { what: 'n1 gave up', hasExited: true, output: [] };
  const dead = { node: 1, end, detail: 'n1 gave up' };
  const serviceProblems = [{ of: 'writes', detail: 'n1 gave up' }] as const;

  it.each<[string, Partial<RunFacts>]>([
    ['no service', { serviceProblems }],
    ['unexpected exit', { uncaught: [{ kind: 'unexpected exit', ...dead }] }],
    ['failed restart', { failedRestarts: [{ kind: 'failed restart', ...dead }] }],
  ])('%s is shown, and accuses nobody', (key, changes) => {
    expect(judge(facts(changes)).verdict).toBe('violation');
    const { sentence, findings, failure } = judge(
      facts({ ...changes, speed: 5, circumstances: { 'fast clock': true } }),
    );
    expect(sentence).toMatch(/^inconclusive: at speed 5, .*n1 gave up/);
    expect(findings).toEqual([{ kind: 'fast clock', key: `${key} on a fast clock` }]);
    expect(failure?.name).toBeUndefined();
  });

  it('a wrong answer is a violation, and hides no outage', () => {
    const wrongAnswers = [{ kind: 'wrong answer', answers: [], detail: 'x' }] as const;
    expect(
      judge(
        facts({ wrongAnswers, serviceProblems, speed: 5, circumstances: { 'fast clock': true } }),
      ),
    ).toMatchObject({
      verdict: 'violation',
      findings: [{ kind: 'wrong answer' }, { kind: 'fast clock' }],
    });
  });
});

it('needs no effect of faults on the links between silent nodes, but of all others', () => {
  const judgeSilent = (record: FaultRecord, areNodesSilent = true) =>
    judge(facts({ kinds: [record.kind], faults: [record], areNodesSilent })).verdict;
  const idle = fault('partition', false);
  expect(judgeSilent(idle)).toBe('valid');
  expect(judgeSilent(idle, false)).toBe('inconclusive');
  expect(judgeSilent({ ...idle, state: 'skipped' })).toBe('inconclusive');
  expect(judgeSilent({ ...idle, cutClients: { c1: [1] } })).toBe('inconclusive');
  expect(judgeSilent(fault('pause', false))).toBe('inconclusive');
});
