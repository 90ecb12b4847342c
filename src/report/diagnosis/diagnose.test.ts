import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { paired } from '../../../checker/core/history/operations.ts';
import { check, type HistoryEvent } from '../../../checker/index.ts';
import { checkGuarantee } from '../../../checker/other-criteria/guarantees/check-guarantee.ts';
import { kafka } from '../../../checker/other-criteria/guarantees/kafka/kafka.ts';
import { historyOf } from '../../../checker/testing/histories/history-of.ts';
import { getFaultType } from '../../nemesis/faults/list.ts';
import { faultKinds } from '../../nemesis/kinds.ts';
import { formatDiagnosis, formatSteps } from '../../run/findings/diagnosis.ts';
import { prepareHistory } from '../history-report.ts';
import { NO_RECORDS } from '../records/node-records.ts';
import { violationRun } from '../testing/bad-runs.ts';
import { diagnoseStored } from '../testing/render.ts';
import type { SimplestRun } from './needs.ts';

function diagnoseEvents(history: readonly HistoryEvent[], model = 'cas-register') {
  const { diagnosis } = prepareHistory(history, check(history, model), {}, Infinity);
  if (diagnosis === null) throw new Error('this history is no violation');
  return diagnosis;
}

describe('a history', () => {
  test.each([
    ['register', '0 1 2 write 1 \n 0 3 4 write 2 \n 1 5 6 read 1', '1, expected 2'],
    ['cas-register', '0 1 2 write 2 \n 0 3 4 write 1 \n 1 5 6 cas 2 3', 'ok, expected a mismatch'],
    ['counter', '0 1 2 add 5 \n 0 3 4 add 3 \n 1 5 6 read 3', '3, expected 8'],
    [
      'list-append',
      '0 1 2 append 1 \n 0 3 4 append 2 \n 1 5 6 read [2,1]',
      '[2,1], expected [1,2]',
    ],
    ['fifo-queue', '0 1 2 enqueue 1 \n 0 3 4 enqueue 2 \n 1 5 6 dequeue 2', '2, expected 1'],
  ])(
    'of the model %s ends with the answer that came and the one allowed',
    (model, text, answer) => {
      const { title, steps, needs } = diagnoseEvents(historyOf(text), model);
      expect(title).not.toMatch(/\d|\bx\b/);
      expect(steps.at(-1)).toMatchObject({ isWrong: true, answer });
      expect(steps.at(-1)?.note).toMatch(/began 1\.00 ms after step \d had ended/);
      expect(needs).toBeUndefined();
    },
  );

  test.each([
    [{ id: 'f1', phase: 'start', what: 'isolated n1', nodes: [1] }, 'partition (isolated n1)'],
    [{ id: 'f1', phase: 'end', what: 'isolated n1', nodes: [1] }, 'end of partition (isolated n1)'],
    [['n1'], 'partition ["n1"]'],
  ])('words the note %j of its nemesis', (value, words) => {
    const note = { process: 'nemesis', type: 'info', f: 'partition', value, time: 0 } as const;
    const events = [note, ...historyOf('0 1 2 write 1 \n 1 5 6 read null')];
    const { steps } = diagnoseEvents(events.map((event, index) => ({ ...event, index })));
    expect(steps[0]?.what).toBe(`nemesis: ${words}`);
  });

  test('shows the read that saw a failed write, if the title says that it took effect', () => {
    const history = historyOf(
      '0 1 2 write 1 \n 0 3 4 write 2 \n 1 5 6 cas 2 3 mismatch \n 2 7 8 read 3',
    );
    const { title, steps } = diagnoseEvents(history);
    expect(title).toMatch(/^A write took effect although/);
    expect(steps.map(({ what, answer }) => `${what} ${answer}`)).toEqual([
      'write x = 2 ok',
      'read x 3',
      'cas x 2→3 mismatch',
    ]);
  });

  test.each([
    ['list-append', '0 1 2 append 1 \n 0 3 4 append 2 \n 1 5 6 read [1]'],
    ['porcupine-kv', '0 1 2 append "a" \n 0 3 4 append "b" \n 1 5 6 get "a"'],
  ])('of the model %s shows the write that a read has missed', (model, text) => {
    const { steps } = diagnoseEvents(historyOf(text), model);
    expect(steps.at(-2)?.what).toMatch(/^append x (2|"b")$/);
    expect(steps.at(-1)?.answer).toContain('expected');
  });

  test('calls a read that finds no key like any read that has missed a write', () => {
    const history = historyOf('0 1 2 write 1 \n 1 3 4 read fail').map((event) =>
      event.type === 'fail' ? { ...event, error: 'not-found' } : event,
    );
    expect(diagnoseEvents(history).title).toBe('A read missed an earlier write');
  });

  test('keeps the part of a long answer that an earlier step contradicts', () => {
    const messages = Array.from({ length: 60 }, (_, offset) => [offset, 100 + offset]);
    const calls = [
      ...messages.map(([offset, message]) => [
        'send',
        ['send', 'k', message],
        ['send', 'k', [offset, message]],
      ]),
      ['poll', ['poll', { k: 0 }], ['poll', { k: messages.with(30, [30, 131]) }]],
    ];
    const history = calls
      .flatMap(([f, input, output]) => [
        { process: 0, type: 'invoke', f, value: [input] },
        { process: 0, type: 'ok', f, value: [output] },
      ])
      .map((event, index) => ({ ...event, index })) as HistoryEvent[];
    const { result } = checkGuarantee(paired(history), kafka);
    const { diagnosis } = prepareHistory(history, result, {}, Infinity);
    expect(diagnosis?.steps.at(-1)?.answer).toContain('[30,131]');
  });

  test('says why the order is certain if the printed times are equal', () => {
    const close = historyOf('0 1 2 write 1 \n 1 3 4 read null').map((event) => ({
      ...event,
      time: 5e9 + Number(event.time) / 1e6,
    }));
    const late = historyOf('2 9000 9001 write 2').map((event) => ({
      ...event,
      index: event.index + 4,
    }));
    const { steps } = diagnoseEvents([...close, ...late]);
    expect(steps.map(({ time }) => time)).toEqual(['5.000 s', '5.000 s']);
    expect(steps[1]?.note).toContain('began 1 ns after step 1 had ended');
  });

  test('keeps long values apart, and prints no control character', () => {
    const widen = (value: unknown) => `\u001b[2J${'a'.repeat(500)}${value}${'z'.repeat(500)}`;
    const history = historyOf('0 1 2 write 1 \n 0 3 4 write 2 \n 1 5 6 read 1').map((event) =>
      event.value ? { ...event, value: widen(event.value) } : event,
    );
    const text = formatSteps(diagnoseEvents(history)).join('|');
    expect(text).toMatch(/→ \S+a1z\S+, expected \S+a2z/);
    expect(text).not.toMatch(/\p{Cc}|a{30}/u);
  });

  test('offers no answer that would not help', () => {
    const step = fc.tuple(fc.nat(3), fc.integer({ min: 1, max: 6 }), fc.boolean(), fc.nat(2));
    let offered = 0;
    const property = fc.property(fc.array(step, { maxLength: 7 }), (drawn) => {
      let start = 0;
      const lines = drawn.map(([gap, length, isRead, value], process) => {
        start += 10 * gap + 1;
        return `${process} ${start} ${start + 10 * length} ${isRead ? 'read' : 'write'} ${value}`;
      });
      fc.pre(lines.length > 0);
      const history = historyOf(lines.join('\n'));
      if (check(history, 'cas-register').verdict === 'valid') return;
      const { steps } = diagnoseEvents(history);
      const [, came, allowed = ''] = /^(\w+), expected (.*)/.exec(steps.at(-1)?.answer ?? '') ?? [];
      offered += Number(came !== undefined);
      expect(allowed.split(/, | or /)).not.toContain(came);
    });
    fc.assert(property, { seed: 1, numRuns: 200 });
    expect(offered).toBeGreaterThan(50);
  });
});

describe('a run', () => {
  const input = violationRun({ operations: 1500 });
  const wrongNs = input.verdict.check?.counterexamples[0]?.atNs ?? 0;
  const [partition] = input.verdict.faults;
  if (partition === undefined) throw new Error('expected a fault');

  test('never leaves out a fault that is in force at the wrong answer', () => {
    const fault = fc.record({
      kind: fc.constantFrom(...faultKinds),
      node: fc.integer({ min: 1, max: 5 }),
      hadEffect: fc.boolean(),
    });
    const property = fc.property(fc.array(fault, { minLength: 1, maxLength: 8 }), (drawn) => {
      const faults = drawn.map(({ node, ...fault }, at) => ({
        ...partition,
        ...fault,
        id: `f${at}`,
        what: 'did it',
        nodes: [node],
        startNs: wrongNs - 1e9,
        healingNs: wrongNs + 1e9,
        endNs: wrongNs + 1e9,
      }));
      const text = formatSteps(diagnoseStored({ ...input, verdict: { ...input.verdict, faults } }));
      for (const { kind } of drawn.filter((fault) => !getFaultType(fault).isMomentary))
        expect(text.join()).toContain(kind);
    });
    fc.assert(property, { seed: 1, numRuns: 40 });
  });

  test('calls a fault needed only after shrinking, and then repeats the minimal run', () => {
    expect(diagnoseStored(input)).toMatchObject({
      needs: 'not known until the run is shrunk',
      next: { command: input.run.command },
    });
    const simplest = {
      run: 'shrunk/a',
      faults: { before: 6, left: 1 },
      isMinimal: true,
      isThisRun: false,
      done: [partition],
      command: 'npx splitbrain run --scenario minimal.yaml',
    } as unknown as SimplestRun;
    expect(formatDiagnosis(diagnoseStored({ ...input, simplest })).slice(-2)).toEqual([
      'needs       1 of 6 faults: a partition',
      'repeat      npx splitbrain run --scenario minimal.yaml',
    ]);
    expect(
      diagnoseStored({ ...input, simplest: { ...simplest, otherName: 'lost write' } }).needs,
    ).toMatch(/The smaller run has a different symptom: lost write$/);
    const crashed = { ...simplest, done: [{ ...partition, kind: 'crash' as const }] };
    expect(diagnoseStored({ ...input, simplest: crashed }).needs).toMatch(
      /a crash.*these faults instead/,
    );
    const unfinished = { ...simplest, isMinimal: false };
    expect(diagnoseStored({ ...input, simplest: unfinished }).needs).toMatch(/^at most 1 of 6/);
  });

  test('names no fault in its title that shrinking has removed', () => {
    const simplest = { faults: { before: 6, left: 0 }, isMinimal: true, done: [] };
    expect(diagnoseStored(input).title).toMatch(/, during a partition$/);
    const { title, needs } = diagnoseStored({ ...input, simplest: simplest as never });
    expect([title, needs]).toEqual([expect.not.stringContaining('partition'), 'no fault']);
  });

  test('a failed disk has ended once its node starts again', () => {
    const times = { startNs: wrongNs - 3e9, healingNs: wrongNs - 2e9, endNs: 60e9 };
    const faults = [{ ...partition, ...times, kind: 'disk-error' as const, nodes: [3] }];
    const processes = [{ node: 3, event: 'start', atNs: wrongNs - 1e9 }] as const;
    const records = { ...NO_RECORDS, processes };
    const diagnosis = diagnoseStored({ ...input, records, verdict: { ...input.verdict, faults } });
    expect(formatDiagnosis(diagnosis).join()).not.toMatch(/during|in force at/);
  });

  test('has a cause only if that cites a recorded event', () => {
    const clues = [{ id: 0, node: 1, atNs: 12e9, text: 'leads term 3' }];
    const advice = { rule: '', look: 'It was replaced.', cause: 'replaced' };
    const findCause = (...ids: number[]) =>
      diagnoseStored({
        ...input,
        verdict: {
          ...input.verdict,
          clues,
          advice: { ...advice, cited: ids.map((clue) => ({ clue })) },
        },
      }).cause;
    expect(findCause(0)).toEqual({
      label: 'Probable cause',
      text: 'It was replaced. This refers to an event at 12.000 s that the steps do not show: n1 leads term 3.',
    });
    expect([findCause(), findCause(1)]).toEqual([undefined, undefined]);
  });

  test('quotes the line of source among its neighbours', () => {
    const frame = { file: 'server.ts', line: 8, function: 'read', text: 'reply(value);' };
    const context = { first: 7, lines: ['    if (isLeader)', '      reply(value);'] };
    const source = { ...frame, kind: 'answer', node: 'n3', frames: [frame], context } as never;
    expect(formatDiagnosis(diagnoseStored({ ...input, source }))).toEqual(
      expect.arrayContaining(['  |  7  if (isLeader)', '  |> 8    reply(value);']),
    );
  });
});
