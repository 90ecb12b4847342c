import { expect, test } from 'vitest';
import { readLastWords } from '../uncaught.ts';

const repeat = (line: string) => Array.from({ length: 30 }, () => line).join('\n');
const FAREWELLS = repeat('09:30:02.000 INFO Closed a socket');

test.each<[string, number, string, string | undefined]>([
  [
    'an exception before an orderly shutdown',
    1,
    `09:30:01.000 ERROR Startup failed\nacme.Wrapper: no log\n\tat acme.A.run(A.java:1)\nCaused by: acme.GapError: entry 7\n${FAREWELLS}\n09:30:03.000 ERROR Exiting Acme due to a fatal error`,
    'ERROR Startup failed · acme.Wrapper: no log · Caused by: acme.GapError: entry 7',
  ],
  [
    'an error before a farewell and its notes',
    1,
    `09:30:01 [ERROR] no donor\n09:30:01 [ERROR] [Server] Aborting\n${FAREWELLS}`,
    '09:30:01 [ERROR] no donor',
  ],
  [
    'an error before an announced abort',
    134,
    `09:30:01 [ERROR] no donor\n${FAREWELLS}\n09:30:03 [Note] /bin/db: Terminated.`,
    '09:30:01 [ERROR] no donor',
  ],
  [
    'the line below the heading of a crash report',
    139,
    `1:M 09:30:00.000 * ready\n1:M 09:30:01.000 # === ASSERTION FAILED ===\n1:M 09:30:01.000 # ==> 'n > 0' is not true\n${repeat('1:M 09:30:01.001 # a register\nuptime:7')}`,
    "1:M 09:30:01.000 # ==> 'n > 0' is not true",
  ],
  [
    'an error above frames of any form',
    70,
    `09:30:01.000 <Error> Log: bad header\n${repeat('#3 acme::ErrorHandler::run() @ 0x7')}\n4. start`,
    '09:30:01.000 <Error> Log: bad header',
  ],
  [
    'a last error that says why, and not an earlier one',
    1,
    '09:30:01 ERROR no peer\nacme.IoException: reset\n09:30:09 FATAL index out of range, exiting',
    '09:30:09 FATAL index out of range, exiting',
  ],
  ['plain words after an ordinary entry', 1, '09:30:01 INFO ready\nno licence', 'no licence'],
  [
    'nothing, if a program has gone on until its segfault',
    139,
    `09:30:01 FATAL the client is gone\n${repeat('09:30:02 INFO serving')}`,
    undefined,
  ],
])('the last words are %s', (_, code, log, words) => {
  expect(readLastWords(log.split('\n'), code)).toBe(words);
});
