import fc from 'fast-check';
import { expect, test } from 'vitest';
import { randomCases } from '../../../checker/testing/random-cases.ts';
import { findTopic, listEntries as read } from './entries.ts';
import { readLevel, splitLine } from './lines.ts';

/** `>` begins an entry, `!` is its exception, `+` stays in its stack, and `-` is left out. */
test.each([
  `>WARN Learner - lost the leader
!java.io.EOFException
-\tat java.base/java.io.DataInputStream.readInt(DataInputStream.java:398)
+\tat acme.Learner.read(Learner.java:7)
+Caused by: java.io.IOException: closed
+\t... 4 more
>INFO Learner - shutting down`,
  `>INFO started
>java.lang.IllegalStateException: no leader
+\tat acme.Node.handle(Node.java:7)`,
  `>panic: member unknown [recovered]
+\tpanic: job failed
+goroutine 121 [running]:
-go.uber.org/zap.(*Logger).Panic(0x1)
-\tgo.uber.org/zap@v1.27.0/logger.go:285 +0x4b
-acme/schedule.(*fifo).runJob.func1()
-\tacme/schedule/schedule.go:202 +0x2c7
-panic({0x1, 0x2})
-\truntime/panic.go:860 +0x13a
-acme/server.(*raftLogger).Panicf(0x1)
-\tacme/server/logger.go:101 +0x4b
+acme/members.(*Cluster).Update(0x3)
+\tacme/members/cluster.go:503 +0x471
>starting`,
  `>ERROR:root:cannot vote
+Traceback (most recent call last):
+  File "a.py", line 3, in on_vote
+    json.loads(text)
!ValueError: no term
>next`,
  `>serving
>Traceback (most recent call last):
+  File "a.py", line 3, in <module>
!KeyError: 7`,
  `>thread 'main' panicked at a.rs:1:111:
!no entry 17
+note: run with RUST_BACKTRACE=1`,
  `>TypeError: no term
+    at vote (/app/server.ts:1:2)
-    at emit (node:events:517:28)`,
  `>term 3
>  got a vote
>state.saved`,
  `>09:30:01.000 INFO the new view is
+members {
+	n1
+}
>panic: no view
>09:30:01.000 INFO the same time, but another entry`,
  `>09:30:01.000 WARN the link is closed
!EndOfStreamException: no data
+	at acme.Link.read(Link.java:7)
>ERROR: a line of the entry point`,
  `>09:30:01.000001 [error] <0.1.0> a process ends
+09:30:01.000001 [error] <0.1.0> with the reason badarg
>09:30:01.000002 [error] <0.1.0> another ends`,
  `>ERROR:root:cannot load
+Traceback (most recent call last):
+  File "/lib/python3/site-packages/db/log.py", line 3, in find
+KeyError: 7
+During handling of the above exception, another exception occurred:
+Traceback (most recent call last):
+  File "/lib/python3/site-packages/db/log.py", line 9, in load
-  File "/lib/python3/struct.py", line 9, in unpack
!struct.error: too short
>Traceback (most recent call last):`,
])('an entry has its exception and its own frames: %#', (text) => {
  const lines = text.split('\n');
  const shown = read(lines.map((line) => line.slice(1))).flatMap(({ line, exception, stack }) => [
    `>${line}`,
    ...(exception === undefined ? [] : [`!${exception}`]),
    ...stack.map((frame) => `+${frame}`),
  ]);
  expect(shown.toSorted()).toEqual(lines.filter((line) => !line.startsWith('-')).toSorted());
});

test.each([
  ['09:30:01.1Z 0 [Warning] [Sync] an error may follow', 'warning'],
  ['09:30:01.1Z 0 [Note] ERROR is a word', 'other'],
  ['09:30:01.1 [ 9 ] {} <Fatal> no log', 'error'],
  ['09:30:01.1 C | no log', 'error'],
  ['09:30:01.1 [7] main W> slow', 'warning'],
  ['7:M 01 Mar 2026 09:30:01.100 # slow', 'warning'],
  ['7:M 01 Mar 2026 09:30:01.100 * no ERROR', 'other'],
  ['2026-03-01T09:30:01Z E cannot save the vote', 'error'],
  ['2026-03-01T09:30:01.100+0100 F  STORAGE [main] no log', 'error'],
  ['2026-03-01 09:30:01,100 W slow disk', 'warning'],
  ['2026-03-01T09:30:01Z E! failed to write', 'error'],
  ['[2026-03-01 09:30:01] [E] no log', 'error'],
  ['1772357401.100 E no log', 'error'],
  ['09:30:01 E is the leader of term 3', 'other'],
  ['09:30:01 F voted for E', 'other'],
  ['09:30:01 E -> F heartbeat', 'other'],
  ['09:30:01 E INFO started', 'other'],
  ['09:30:01 C started', 'other'],
  ['09:30:01 E1 started', 'other'],
  ['09:30:01 node E started', 'other'],
  ['the lease that began at 09:30:01 E holds no more', 'other'],
  ['{"level":"info","record":{"error_severity":"PANIC"}}', 'error'],
])('the level of %s is %s', (line, level) => {
  expect(readLevel(line)).toBe(level);
});

test('a kind has no values, and a topic has no cause', () => {
  const findKind = (...lines: string[]) => read(lines)[0]?.findKind(['alpha', 'beta']) ?? '';
  const lost = (peer: string, error: string) =>
    findKind(JSON.stringify({ ts: peer.length, msg: `lost the peer ${peer}`, error }));
  expect(lost('alpha', 'EOF')).toBe(lost('beta', 'EOF'));
  expect(lost('alpha', 'EOF')).not.toBe(lost('alpha', 'bad checksum'));
  expect(findTopic(lost('alpha', 'EOF'))).toBe(findTopic(lost('alpha', 'bad checksum')));
  const thrown = (exception: string) => findKind('WARN cannot go on', exception);
  expect(thrown('java.io.IOException: reset')).toBe(thrown('java.io.IOException: closed'));
  expect(thrown('java.io.IOException')).not.toBe(thrown('java.lang.NullPointerException'));
});

test.each([
  [
    '{"level":"warn","ts":"2027-01-02T03:04:05Z","msg":"cannot \\"save\\"","index":7,"error":"disk full"}',
    { text: 'cannot "save": disk full', fields: '{"level":"warn","index":7}' },
  ],
  [
    'time="03:04:05" level=info msg="new leader" term=4',
    { text: 'new leader', fields: 'level=info term=4' },
  ],
  [
    '[1] 2027/01/02 03:04:05.1 [WRN] state outdated',
    { prefix: '[1] 2027/01/02 03:04:05.1', text: '[WRN] state outdated' },
  ],
  ['2027-01-02T03:04:05Z E no log', { prefix: '2027-01-02T03:04:05Z', text: 'E no log' }],
  ['03:04:05 I am the leader', { text: '03:04:05 I am the leader' }],
  ['the client got an ERROR reply', { text: 'the client got an ERROR reply' }],
  ['--- STACK TRACE ---', { text: '--- STACK TRACE ---' }],
  ['{"msg":"row","row":{"message":"no slot"}}', { text: 'row: no slot', fields: '{"row":{}}' }],
  ['{"index":7}', { text: '{"index":7}' }],
])('what a line says comes apart from the rest: %s', (line, parts) => {
  expect(splitLine(line)).toEqual(parts);
});

const cases = randomCases(2000, 1);

test(`no line but a frame or a detail is lost in another entry: ${cases.title}`, () => {
  const pieces = [
    'ERROR',
    'info',
    ' ',
    '\t',
    'at ',
    'a.b',
    '(',
    ')',
    ':',
    '{"msg":"',
    '"}',
    'x=',
    '7',
  ];
  const noise = fc.array(fc.constantFrom(...pieces), { minLength: 1 }).map((all) => all.join(''));
  const plain = fc.nat().map((term) => `INFO elected in term ${term}`);
  fc.assert(
    fc.property(fc.array(fc.oneof(noise, plain)), (lines) => {
      const isPlain = (line: string) => line.startsWith('INFO elected');
      const entries = read(lines);
      for (const entry of entries) expect(splitLine(entry.line).text).not.toBe('');
      expect(entries.map(({ line }) => line).filter(isPlain)).toEqual(lines.filter(isPlain));
    }),
    cases,
  );
});
