import { expect, test } from 'vitest';
import { clientHostOf } from '../../../base/network.ts';
import { Random } from '../../../base/random.ts';
import { VirtualTime } from '../../../runtimes/simulator/virtual-time.ts';
import { parseMessages } from '../../common/maelstrom-messages.ts';
import type { ProgramNode } from '../cluster/program-node.ts';
import { ProgramSession } from '../cluster/program-session.ts';
import { Router } from './router.ts';

/** JavaScript rounds both to the same number. */
const LONG = '7205759403792793601';
const NEXT = '7205759403792793602';

/** Two nodes, which keep the bodies that they get. */
function connect(latencyMs = 0) {
  const clock = new VirtualTime();
  const received: string[] = [];
  const [n1, n2] = [1, 2].map((id) => {
    const deliver = (_: string, body: string) => void received.push(body);
    return { id, name: `n${id}`, isServing: true, deliver } as unknown as ProgramNode;
  }) as [ProgramNode, ProgramNode];
  const nodes = new Map([n1, n2].map((node) => [node.name, node]));
  const ignore = () => {};
  const router = new Router({
    clock,
    random: new Random(1),
    nodes,
    latencyMs,
    onSent: () => undefined,
    onMistake: ignore,
  });

  /** Lets n1 print a message, and returns the last body that a node got. */
  const send = async (dest: string, body: string) => {
    for (const message of parseMessages(`{"dest": "${dest}", "body": ${body}}`) ?? []) {
      router.send(n1, message);
    }
    await clock.sleep(100);
    return received.at(-1);
  };

  /** What the history gets if n1 answers the first request of a client with these fields. */
  const answer = async (workload: string, f: string, fields: string) => {
    const session = new ProgramSession({
      workload,
      names: ['n1', 'n2'],
      home: 1,
      isPinned: true,
      request: (_, body) => router.request('c1', clientHostOf(0), n1, body, 1000),
    });
    const [completion] = await Promise.all([
      session.invoke({ f, value: null }),
      send('c1', `{"type": "${f}_ok", "in_reply_to": 1, ${fields}}`),
    ]);
    return completion.value;
  };
  return { send, answer };
}

test('a node gets the body that another one printed', async () => {
  const body = `{"type": "vote", "ballot": ${LONG}, "weight": 1.0, "2": -0, "1": "\\u00e9"}`;
  expect(await connect().send('n2', body)).toBe(body);
});

test('a latency delays the messages between nodes, and keeps their order', async () => {
  // Each `send` waits for 100 ms.
  const { send } = connect(150);
  expect(await send('n2', '{"type": "first"}')).toBeUndefined();
  expect(await send('n2', '{"type": "second"}')).toBe('{"type": "first"}');
});

test.each(['lin-kv', 'seq-kv'])('%s keeps all digits of keys, values and ids', async (service) => {
  const { send } = connect();
  const ask = (fields: string) => send(service, `{${fields}, "msg_id": ${NEXT}}`);
  const value = `[${LONG},"${LONG}",-1e400,0.12345678901234567890123]`;
  await ask(`"type": "write", "key": ${LONG}, "value": ${value}`);
  expect(await ask(`"type": "read", "key": ${LONG}`)).toBe(
    `{"type":"read_ok","value":${value},"in_reply_to":${NEXT}}`,
  );
  expect(await ask(`"type": "read", "key": ${NEXT}`)).toContain('"code":20');
  await ask(`"type": "write", "key": 1, "value": ${LONG}`);
  expect(await ask(`"type": "cas", "key": 1, "from": ${NEXT}, "to": 0`)).toContain(
    `current value ${LONG} is not ${NEXT}`,
  );
  expect(await ask(`"type": "cas", "key": 1, "from": "${LONG}", "to": 0`)).toContain('"code":22');
  expect(await ask(`"type": "cas", "key": 1, "from": ${LONG}, "to": 0`)).toContain('cas_ok');
});

test.each([
  ['unique-ids', 'generate', `"id": ${LONG}`, LONG],
  ['unique-ids', 'generate', `"id": ["n1", {"at": -${NEXT}}]`, ['n1', { at: `-${NEXT}` }]],
  ['unique-ids', 'generate', '"id": 1798273645.123456789', '1798273645.123456789'],
  ['unique-ids', 'generate', '"id": 9007199254740991', 9007199254740991],
  ['g-counter', 'read', '"value": 18446744073709551615', '18446744073709551615'],
  ['g-counter', 'read', '"value": 3.000000000000000000e1', 30],
  ['g-set', 'read', `"value": [1, ${LONG}]`, [1, LONG]],
  ['g-set', 'read', '"value": null', []],
  ['broadcast', 'read', '"messages": null', []],
])(
  'in %s, the history has exactly what a node answers to %s: %s',
  async (workload, f, fields, value) => {
    expect(await connect().answer(workload, f, fields)).toEqual(value);
  },
);
