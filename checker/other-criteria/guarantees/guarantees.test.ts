import { describe, expect, test } from 'vitest';
import { useFolder } from '../../formats/testing/history-files.ts';
import { checkEdn } from './testing/check-edn.ts';

useFolder();

/** Each case has its operations, separated by semicolons, and the beginning of its verdict. */
function expectVerdicts(model: string, cases: readonly (readonly [string, string])[]): void {
  test.each(cases)('%s is %s', async (text, expected) => {
    const [verdict] = await checkEdn(text.replaceAll('; ', '\n'), { model });
    expect(verdict?.slice(0, expected.length)).toBe(expected);
  });
}

describe('set-full', () => {
  const model = 'set-full';
  expectVerdicts(model, [
    [
      '0 add 1; 0 add 2; 1 read nil -> #{1}',
      'violation: lost element: at the end, process 1 did not return 2, which had been added at event 3',
    ],
    [
      '0 add 1 -> info; 1 read nil -> [1]; 2 read nil -> nil',
      'violation: lost element: at the end, process 2 did not return 1, which process 1 had returned at event 3',
    ],
    [
      '0 add 1; 1 read nil -> [1 1]',
      'violation: duplicate element: process 1 returned 1 more than once at event 3, but it had been added only once',
    ],
    [
      '0 add 1 -> fail; 1 read nil -> [1]',
      'violation: made-up element: process 1 returned 1 at event 3, although its add had failed, which',
    ],
    ['0 read nil -> []; 0 add 1', 'inconclusive: no final read began after an acknowledged add'],
    [
      '0 add [:x 1]; 0 add [:y 2]; 0 read [:x nil] -> [:x [1]]',
      'inconclusive: in :y, no final read',
    ],
    ['0 add [:x 1]; 0 read [:y nil] -> [:y []]; 0 read [:x nil] -> [:x [1]]', 'valid'],
    [
      '0 add 1; 0 remove 1',
      "refused: line:3: event 2: expected f to be one of add, read, got 'remove' (model set-full)",
    ],
    ['0 read nil -> 7', 'refused: line:1: event 0: expected the value of an ok read to be a list'],
  ]);

  test('says what a valid verdict rests on', async () => {
    expect(
      await checkEdn('0 add 1\n1 read nil -> []\n1 read nil -> [1]\n0 add 2', { model }),
    ).toEqual([
      'valid',
      'no element is lost, made up or duplicated',
      'the final read returned the 1 element acknowledged before it',
      '1 element was acknowledged too late for it',
      'stale reads missed 1 element for a while; to forbid that, pass --model set',
    ]);
  });
});

const final = (process: number, value: string) =>
  `${process} read nil :final? true -> ${value} :final? true`;

describe('broadcast', () => {
  expectVerdicts('broadcast', [
    [`0 broadcast 5; 1 read nil -> []; ${final(0, '[5 5]')}; ${final(1, '[5]')}`, 'valid'],
    [`0 broadcast 5; ${final(0, '[]')}; ${final(1, '[5]')}`, 'violation: lost message'],
    [`0 broadcast 5; 2 broadcast 6 -> info; ${final(0, '[5 6]')}; ${final(1, '[5]')}`, 'valid'],
    ['0 broadcast 5; 0 read nil -> []; 1 read nil -> [5]', 'valid'],
    [`0 broadcast 5; 1 read nil -> []; ${final(0, 'fail nil')}`, 'inconclusive: no final read'],
  ]);
});

describe('g-counter', () => {
  const timeouts = Array.from({ length: 30 }, (_, at) => `${at + 2} add ${3 ** at} -> info`);
  expectVerdicts('g-counter', [
    [`0 add 4; 1 read nil -> 0; 2 add 9 -> info; ${final(0, '4')}; ${final(1, '13')}`, 'valid'],
    [`0 add 4; 2 add 9 -> info; ${final(0, '5')}; ${final(1, '4')}`, 'violation: wrong sum'],
    ['0 add 4; 1 read nil -> 0', 'inconclusive: no final read'],
    [`${timeouts.join('; ')}; ${final(0, '2')}`, 'inconclusive: the additions with an unknown'],
    [`${timeouts.join('; ')}; ${final(0, '-1')}`, 'violation: wrong sum'],
    ['0 add 0.5', 'refused: line:1: event 0: expected the value of an add to be a whole number'],
  ]);
});

describe('echo', () => {
  expectVerdicts('echo', [
    ['0 echo "a" -> {:type "echo_ok", :echo "a"}', 'valid'],
    ['0 echo "a" -> {:type "echo_ok", :echo "b"}', 'violation: wrong echo'],
  ]);
});

describe('unordered-queue', () => {
  expectVerdicts('unordered-queue', [
    [
      '0 enqueue 1; 0 enqueue 2; 1 dequeue nil -> 2; 1 dequeue nil -> fail; 1 drain nil -> [1]',
      'valid',
    ],
    [
      '0 enqueue 1; 1 drain nil -> []',
      'violation: lost value: the value 1 never came out, although it had been enqueued at event 1 and process 1 drained the queue at event 3',
    ],
    [
      '0 enqueue 1; 1 drain nil -> [1 1]',
      'violation: duplicate value: process 1 dequeued 1 at event 3 more than once',
    ],
    [
      '1 dequeue nil -> 1; 0 enqueue 1',
      'violation: made-up value: process 1 dequeued 1 at event 1, which nobody had enqueued',
    ],
    ['0 enqueue 1; 0 enqueue 2; 2 dequeue nil -> info; 1 drain nil -> [1]', 'valid'],
    [
      '0 enqueue 1; 0 enqueue 2; 1 dequeue nil -> 2',
      'inconclusive: 1 acknowledged value never came out; without a drain',
    ],
    [
      '0 enqueue 1; 2 drain nil -> info; 1 drain nil -> []',
      'inconclusive: 1 acknowledged value never came out, but a drain with an unknown outcome',
    ],
    ['0 enqueue 1; 1 drain nil -> []; 2 dequeue nil -> info', 'violation: lost value'],
    ['0 enqueue nil', 'refused: line:1: event 0: expected the value of an enqueue not to be null'],
  ]);
});

describe('total-queue', () => {
  expectVerdicts('total-queue', [
    ['0 enqueue 1; 1 dequeue nil -> 1; 1 drain nil -> [1 1]', 'valid'],
    ['0 enqueue 1 -> fail; 1 drain nil -> [1]', 'valid'],
    ['0 enqueue 1; 2 dequeue nil -> info; 1 drain nil -> []', 'violation: lost value'],
    ['0 enqueue 1; 1 drain nil -> [1 2]', 'violation: made-up value'],
  ]);
});

describe('bank', () => {
  const transfer = '0 transfer {:from 0, :to 1, :amount 3}';
  const read = (...balances: readonly unknown[]) =>
    `1 read nil -> {${balances.map((balance, account) => `${account} ${balance}`).join(', ')}}`;
  expectVerdicts('bank', [
    [
      `${read(9, 4)}; ${transfer}; ${read(6, 4)}; ${read(6, 4)}`,
      'violation: wrong total: process 1 read {"0":6,"1":4} at event 5, a total of 10, but process 1 read a total of 13 at event 1',
    ],
    [
      `${transfer}; ${read(9, 7)}; ${read(6, 7)}; ${read(6, 7)}; ${Array(3).fill(read(6, 4)).join('; ')}`,
      'violation: wrong total: process 1 read {"0":9,"1":7} at event 3, a total of 16, but process 1 read a total of 13 at event 5. 3 more',
    ],
    [
      `${transfer}; ${read(-3, 3)}`,
      'violation: negative balance: process 1 read {"0":-3,"1":3} at event 3, where account 0 has -3. If',
    ],
    [`${transfer}; ${read(7, 'nil')}`, 'violation: missing balance'],
    [`${transfer}; ${read(7, 3)}`, 'inconclusive: the only read has nothing to be compared with'],
    [`${read(7, 3)}; ${read(7, 3)}`, 'inconclusive: no read followed an acknowledged transfer'],
    [read(1.5), 'refused: line:1: event 0: expected the ok of read to carry the balances as whole'],
    ['0 transfer 5', 'refused: line:1: event 0: expected the value of a transfer to be like'],
  ]);

  test('shows a total that was taken from the reads, and checks one that is stated', async () => {
    const text = [transfer, read(7, 3), read(7, 3)].join('\n');
    expect(await checkEdn(text, { model: 'bank' })).toEqual([
      'valid',
      'every read has the same total, and no balance is negative',
      '2 reads showed the total 10, among 1 transfer',
      'not checked: whether each balance follows from the transfers',
      'the total 10 is taken from the reads; to state what the accounts began with, pass --initial-value 10',
    ]);
    expect(await checkEdn(text, { model: 'bank', initialValue: 100 })).toEqual([
      'violation: wrong total: process 1 read {"0":7,"1":3} at event 3, a total of 10, but the accounts began with 100. 1 more answer is wrong in the same way',
    ]);
  });
});

describe('kafka', () => {
  const send = (offset: number, message: number, process = 0) =>
    `${process} send [[:send 7 ${message}]] -> [[:send 7 [${offset} ${message}]]]`;
  const poll = (entries: string, process = 1) =>
    `${process} poll [[:poll]] -> [[:poll {7 [${entries}]}]]`;
  const three = `${send(0, 40)}; ${send(2, 41)}; ${send(3, 42)}`;
  const all = poll('[0 40] [2 41] [3 42]', 2);
  const aborted = '1 txn [[:poll]] -> fail [[:poll {7 [[2 41]]}]]';
  const jump =
    '1 subscribe [7]; 1 txn [[:poll] [:poll]] -> [[:poll {7 [[0 40]]}] [:poll {7 [[3 42]]}]]';
  const unknown = `3 txn [[:send 7 40] [:send 8 50]] -> info [[:send 7 [0 40]] [:send 8 50]]; ${send(1, 41)}`;
  const relay = '1 txn [[:poll] [:send 7 40]] -> [[:poll {8 [[0 50]]}] [:send 7 [0 40]]]';
  expectVerdicts('kafka', [
    [
      `1 assign [7 8]; ${three}; ${poll('[0 40]')}; ${poll('[2 41] [3 42]')}; 1 crash nil -> info`,
      'valid',
    ],
    [
      `${send(0, 40)}; ${send(0, 41, 1)}`,
      'violation: inconsistent offsets: process 1 sent 41 at offset 0 of key 7 at event 3, but process 0 sent 40 at that offset at event 1',
    ],
    [
      `${send(0, 40)}; ${poll('[0 40] [1 40]')}`,
      'violation: duplicate message: process 1 polled 40 at offset 1 of key 7 at event 3, but process 0 sent it at offset 0 at event 1',
    ],
    [
      `${three}; ${all}; ${poll('[0 40]')}; ${poll('[3 42]')}`,
      'violation: skipped message: process 1 polled offset 3 of key 7 at event 11, right after offset 0, but process 0 sent 41 at offset 2 at event 3',
    ],
    [`${three}; ${all}; 1 subscribe [7]; ${poll('[0 40]')}; ${poll('[3 42]')}`, 'valid'],
    [
      `${three}; ${all}; ${poll('[2 41]', 2)}`,
      'violation: nonmonotonic poll: process 2 polled offset 2 of key 7 at event 9, right after offset 3',
    ],
    [
      `${three}; ${poll('[2 41] [3 42]')}`,
      'violation: lost message: process 0 sent 40 at offset 0 at event 1, and process 1 polled offset 3 of key 7 at event 7, but no poll ever returned that message',
    ],
    [
      `${three}; ${all}; 2 commit_offsets {7 0}; 2 list_committed_offsets [7] -> {7 3}`,
      'violation: uncommitted offset: process 2 listed 3 as the committed offset of key 7 at event 11, but nobody had committed more than 0.',
    ],
    [
      `${three}; ${all}; ${poll('[0 40]')}; 1 assign [8 7]; ${poll('[3 42]')}`,
      'violation: skipped message',
    ],
    [`${three}; ${all}; 2 assign [8]; 2 assign [7]; ${all}`, 'valid'],
    [`${three}; ${all}; 2 assign [7] :seek-to-beginning? true; ${all}`, 'valid'],
    [`${three}; ${all}; ${poll('[0 40]')}; 1 poll [[:poll]] -> fail; ${poll('[3 42]')}`, 'valid'],
    [`${three}; ${all}; ${poll('[0 40]')}; ${aborted}; ${poll('[2 41]')}`, 'valid'],
    [
      `${three}; ${all}; ${poll('[0 40]')}; ${aborted}; ${poll('[3 42]')}`,
      'violation: skipped message',
    ],
    [
      `${three}; ${poll('[0 40] [2 41] [3 42]')}; ${aborted}`,
      'violation: nonmonotonic poll: process 1 polled offset 2 of key 7 in a txn that began at event 8 and failed, right after offset 3',
    ],
    [`${three}; ${all}; ${jump}`, 'violation: skipped message'],
    [`${three}; ${all}; ${jump} :rebalance-log [{:keys [8]} {:keys [7]}]`, 'valid'],
    [
      `0 txn [[:send 7 40] [:send 7 41]] -> info; ${poll('[0 41] [1 40]')}`,
      'violation: nonmonotonic send: process 0 sent 40 and then 41 to key 7, but they have the offsets 1 and 0',
    ],
    [`${unknown}; ${poll('[1 41]')}`, 'valid'],
    [
      `${unknown}; ${poll('[1 41]')}; 1 poll [[:poll]] -> [[:poll {8 [[0 50]]}]]`,
      'violation: lost message: process 3 sent 40 at offset 0 in a txn that began at event 0 and timed out, and process 1 polled offset 1 of key 7 at event 5, but no poll ever returned that message, only another of its transaction',
    ],
    [
      `0 txn [[:poll] [:send 8 50]] -> info [[:poll {7 [[0 40]]}] [:send 8 50]]; ${relay}`,
      'violation: read cycle (G1c): process',
    ],
    [
      `0 txn [[:poll] [:send 8 50]] -> info [[:poll {7 [[0 40]]}] [:send 8 50]]; 1 poll [[:poll]] -> [[:poll {8 [[0 50]]}]]; ${send(0, 40, 2)}`,
      'violation: precommitted read: process 1 polled 50 from a transaction of process 0 at event 3, which cannot have committed yet',
    ],
    [`0 send [[:send 7 40]] -> fail; ${poll('[0 40]')}`, 'violation: aborted read'],
    [
      `${three}; ${poll('[0 40]')}`,
      'inconclusive: 2 acknowledged messages were never polled, such as 41 in key 7',
    ],
    [
      `${send(0, 40)}; ${send(1, 40)}`,
      'refused: line:3: event 2: expected each message of a key to be unique',
    ],
    [
      '0 send [[:send 7 40]] -> [[:send 7 [0 41]]]',
      'refused: line:1: event 0: expected the ok of send to carry ["send",key,[offset,message]]',
    ],
    [
      '0 poll [[:poll]] -> [[:poll {7 [40]}]]',
      'refused: line:1: event 0: expected the ok of poll to carry',
    ],
  ]);
});

describe('no-lost-writes', () => {
  expectVerdicts('no-lost-writes', [
    [`0 write 1; 1 read nil -> nil; ${final(2, '1')}`, 'valid'],
    [`0 write 1; ${final(1, 'nil')}; ${final(2, '1')}`, 'violation: lost write'],
    [`0 write 1; ${final(1, '1')}; 2 read nil -> nil`, 'violation: lost write'],
  ]);
});

test.each([
  ['total-queue', '0 enqueue 1; 0 drain nil -> [1]', 'the order of values, and dequeues'],
  ['set-full', `0 add 1; ${final(0, '[]')}; ${final(1, '[1]')}`, ':final?'],
  ['g-counter', `0 add 1; 0 read nil -> 9; ${final(0, '1')}`, '1 read before the 1 final read'],
  [
    'kafka',
    '0 crash nil; 0 send [[:send 7 1]]; 0 poll [[:poll]] -> [[:poll {7 [[0 1]]}]]',
    'the operations crash',
  ],
])('a valid %s says what it did not check', async (model, text, words) => {
  const [verdict, ...remarks] = await checkEdn(text.replaceAll('; ', '\n'), { model });
  expect([verdict, remarks.join()]).toEqual([
    'valid',
    expect.stringContaining(`not checked: ${words}`),
  ]);
});

test.each([
  [{ model: 'kafka', stream: true }, 'the model kafka needs the whole history; leave out --stream'],
  [{ model: 'set-full', initialValue: [1] }, '--initial-value: the model set-full starts empty'],
  [{ model: 'bank', initialValues: { 0: 5 } }, '--initial-values: the model bank takes one total'],
  [{ model: 'bank', initialValue: 'x' }, '--initial-value: expected the total of all accounts'],
  [{ model: 'bank', consistency: 'serializable' }, '--consistency is for transactions'],
] as const)('the options %j are refused', async (options, problem) => {
  expect((await checkEdn('0 read nil', options))[0]).toContain(`refused: ${problem}`);
});
