import { expect, test } from 'vitest';
import { blameExit, type ExitError } from '../../../base/exits/exit-errors.ts';
import { findUncaught } from '../../../base/uncaught.ts';
import { formatSymptom, toOwnKind } from '../../findings/symptom.ts';
import { splitEnd } from '../../migration/migrate-verdict.ts';
import { nameCrash, nameStop } from './crash-symptom.ts';

function title(report: string, kind = 'uncaught exception'): string {
  return formatSymptom(nameCrash(toOwnKind(kind), splitEnd(report), ['alpha', 'beta']));
}

const SCRIPT = `TypeError: Cannot read properties of undefined (reading 'term')
    at assertTerm (/app/check.ts:3:9)
    at Array.map (<anonymous>)
    at Server.#onVote (/app/server.ts:173:27)
    at /app/server.ts:61:2
    at emit (node:events:517:28)
    at async Server.handle (/app/server.ts:60:56)
    at main (/app/raft.ts:15:46)`;
const GO = `panic: runtime error: index out of range [7] with length 3

goroutine 7 [running]:
panic({0x4a0, 0xc00})
\t/usr/local/go/src/runtime/panic.go:770 +0x132
runtime.goPanicIndex(0x7, 0x3)
\t/usr/local/go/src/runtime/panic.go:114 +0x7c
github.com/acme/raft.(*Node).vote.func1(...)
\t/a.go:2 +0x2
main.handle[...](0x0, {0x49255d?, 0x3})
\t/a.go:5 +0x2
created by main.main in goroutine 1`;
const RUST = `thread 'main' (32595) panicked at a.rs:1:111:
no entry 17`;
const BACKTRACE = `stack backtrace:
   0: __rustc::rust_begin_unwind
             at /rustc/598/library/std/src/panicking.rs:689:5
   1: core::panicking::panic_fmt
   2: <usize as core::slice::index::SliceIndex<[T]>>::index
   3: a::server::Node::on_vote::{{closure}}
   4: <a::server::Node as a::Handler>::handle
   5: a::main`;
const TRAP = `    at a.wasm._RNvNtCsgEmfK2I1SDS_4core9panicking9panic_fmt (wasm://wasm/a.wasm-1:wasm-function[9]:0x1)
    at a.wasm._ZN4core6option13unwrap_failed17he3f52f42a5ed55e5E (wasm://wasm/a.wasm-1:wasm-function[8]:0x2)
    at a.wasm._ZN1a6server4Node7on_vote17he3f52f42a5ed55e5E (wasm://wasm/a.wasm-1:wasm-function[7]:0x3)`;
const PYTHON = `Traceback (most recent call last):
  File "a.py", line 9, in <module>
    handle()
  File "a.py", line 5, in handle
    on_vote()
  File "a.py", line 3, in on_vote
    json.loads(text)
  File "/usr/lib/python3.11/json/__init__.py", line 346, in loads
    return decode(s)
json.decoder.JSONDecodeError: Expecting value: line 1 column 1`;
const JAVA = `java.lang.NullPointerException: no leader
\tat java.base/java.util.Objects.requireNonNull(Objects.java:233)
\tat acme.Node.lambda$onVote$0(Node.java:1)
\tat acme.Node.handle(Node.java:7)`;

test.each([
  [SCRIPT, 'TypeError in onVote, handle'],
  [GO, "panic in vote, handle with 'runtime error: index out of range … with length …'"],
  [`panic: no entry 17\n${RUST}`, "panic with 'no entry …'"],
  [`panic: no entry 17\n${RUST}\n${BACKTRACE}`, "panic in on_vote, handle with 'no entry …'"],
  [`panic: no entry 17\n${RUST}\n${TRAP}`, "panic in on_vote with 'no entry …'"],
  [`json.decoder.JSONDecodeError: Expecting\n${PYTHON}`, 'JSONDecodeError in on_vote, handle'],
  [JAVA, 'NullPointerException in onVote, handle'],
  ['lost alpha at 0x1f', "uncaught exception with 'lost … at …'"],
])('an exception is named by its type and its own functions: %#', (stack, expected) => {
  expect(title(`n1 ended with ${stack}`)).toBe(expected);
});

const RESTART = 'n2 exited with code 1 while it was starting again. Its log ends with:';

test.each([
  [`Uncaught exception: ${SCRIPT.replaceAll('173', '180')}`, 'TypeError in onVote, handle'],
  [`Error: survived\n${PYTHON}`, 'JSONDecodeError in on_vote, handle'],
  [`${RUST}\n${BACKTRACE}`, "panic in on_vote, handle with 'no entry …'"],
  ['panic: bad entry 3\n…\nmain.outer()\n\t/a.go:1', "panic with 'bad entry …'"],
  [
    'start\n2026/01/02 03:04:05 bad checksum in /d/7.wal',
    "failed restart with 'bad checksum in …'",
  ],
])('a failed restart is named by the end of the log: %#', (log, expected) => {
  expect(title(`${RESTART}\n${log}`, 'failed restart')).toBe(expected);
});

test('the last lines of a node that hangs are no part of its symptom', () => {
  const report = 'beta did not open its port for 30 s. The end of its log:\nwaiting for alpha';
  expect(title(report, 'failed restart')).toBe('failed restart');
});

test('a failed assertion keeps its words, but not its values', () => {
  expect(nameStop('failed assertion', 'entry 12 is {"term":4}', undefined)).toEqual({
    kind: 'failed assertion',
    detail: "with 'entry … is …'",
  });
});

const goStack = (...frames: string[]) =>
  `\n\ngoroutine 1 [running]:${[...frames, 'main.apply'].map((frame) => `\n${frame}(0x1)\n\t/a.go:1`).join('')}`;
const ZAP = goStack(
  'go.uber.org/zap/zapcore.CheckWriteAction.OnWrite',
  'go.uber.org/zap.(*Logger).Panic',
);
const LOGRUS = goStack('github.com/sirupsen/logrus.(*Entry).log');

test('a panic that a deferred function has passed on was thrown in the function below that', () => {
  const frames = [
    'go.uber.org/zap.(*Logger).Panic',
    'main.runJob.func1',
    'panic',
    'main.addMember',
  ];
  const end = splitEnd(`n1 ended with panic: no member 7${goStack(...frames)}`);
  expect(nameCrash('uncaught exception', end, undefined, true)).toEqual({
    kind: 'panic',
    thrownIn: 'addMember',
    detail: "in runJob with 'no member …'",
  });
});

/** In each log, WHY stands for the message, and 7 for what differs from run to run. */
test.each<[string, number, string]>([
  ['a panic of zap', 2, `panic: WHY${ZAP}`],
  ['its JSON', 1, '{"level":"fatal","ts":7,"msg":"WHY","stacktrace":"main.f"}'],
  [
    'its console',
    1,
    `2027-01-07\tFATAL\ta.go:7\tWHY\t{"n": 7}${'\nmain.(*S).fail\n\t/a.go:7'.repeat(20)}`,
  ],
  ['logrus', 1, 'time="2027-01-07" level=fatal msg="WHY" index=7'],
  ['a panic of logrus', 2, `level=panic msg="WHY"\npanic: (*logrus.Entry) 0xc7${LOGRUS}`],
  ['glog in Go', 255, `F0107 03:04:07.1 7 a.go:7] WHY${goStack('k8s.io/klog/v2.Fatal').repeat(9)}`],
  [
    'glog in C++',
    134,
    'F0107 03:04:07.1 7 a.cc:7] WHY\n*** Check failure stack trace: ***\n    @ 0x7 Fail()',
  ],
  ['log.Fatal', 1, '2027/01/07 03:04:07 WHY'],
  ['brackets', 1, '[2027/01/07] [FATAL] [a.rs:7] ["WHY"] [index=7]'],
  ['log4j', 1, '2027-01-07 [myid:7] - ERROR [main:Peer@7] - WHY\n2027-01-07 INFO bye'],
  [
    'a farewell',
    1,
    `09:30:07 ERROR WHY${'\n09:30:07 INFO done'.repeat(30)}\n09:30:07 ERROR Exiting`,
  ],
  ['numbered frames', 70, `09:30:07 <Error> WHY${'\n7. db::run() @ 0x7'.repeat(30)}`],
  [
    'a wrapped exception',
    1,
    `Exception in thread "main" ${JAVA}\nCaused by: java.io.IOException: WHY\n\t... 7 more`,
  ],
  [
    'a crash of the JVM',
    134,
    `# A fatal error has been detected\n# C  [a.so+0x7] WHY${'\n# more'.repeat(12)}`,
  ],
  ['an assertion of C', 134, "db: a.c:7: apply: Assertion `WHY' failed.\nAborted (core dumped)"],
  [
    'an exception of C++',
    134,
    "terminate called after throwing 'std::runtime_error'\n  what():  WHY",
  ],
])('crashes through %s have the name of their message', (_, code, template) => {
  for (const when of [null, 'while it was starting again']) {
    const name = (why: string, digit: string) => {
      const log = [
        'dial failed',
        ...template.replace('WHY', why).replaceAll('7', digit).split('\n'),
      ];
      const facts = { code, log, uncaught: findUncaught(log, code) };
      const { end } = blameExit(
        { node: 1, name: 'n1' },
        facts,
        { kind: 'finding' },
        when,
      ) as ExitError;
      const kind = when ? 'failed restart' : end.thrown ? 'uncaught exception' : 'unexpected exit';
      return nameCrash(kind, end, undefined, true);
    };
    expect(name('lost entry 7', '7')).toEqual(name('lost entry 7', '8'));
    expect(name('lost entry 7', '7')).not.toEqual(name('bad term 7', '7'));
  }
});

test('an exception of Python has the name of its function, whatever its type is called', () => {
  const log = PYTHON.replace(/json.decoder.*/, 'struct.error: too short').split('\n');
  const facts = { code: 1, log, uncaught: null };
  const { end } = blameExit(
    { node: 1, name: 'n1' },
    facts,
    { kind: 'finding' },
    'early',
  ) as ExitError;
  expect(nameCrash('failed restart', end, undefined, true)).toEqual({
    kind: 'struct.error',
    thrownIn: 'on_vote',
    detail: 'in on_vote',
    formerly: { kind: 'failed restart', detail: "with 'struct.error: too short'" },
  });
});

test('what a node has logged before a segfault is no part of its symptom', () => {
  const end = { what: '', hasExited: true, code: 139, output: ['Error: no peer', 'serving'] };
  expect(nameCrash('unexpected exit', end, undefined).detail).toBe('by SIGSEGV');
});
