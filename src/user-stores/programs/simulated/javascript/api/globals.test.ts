import { expect, test } from 'vitest';
import { runScript } from '../testing/script-machine.ts';
import { REFUSED } from './globals.ts';

const words = (text: string) => text.trim().split(/\s+/);

/** The simulator replaces these, or the parts of them that the seed would not decide. */
const SIMULATED = words(`
  AbortSignal Atomics Date Event File FinalizationRegistry Intl Math Temporal WeakRef WebAssembly
  clearImmediate clearInterval clearTimeout setImmediate setInterval setTimeout
  console crypto localStorage navigator performance process sessionStorage`);

/** These depend only on their arguments, or are classes that a program cannot instantiate. */
const HARMLESS = words(`
  Infinity NaN undefined global globalThis eval isFinite isNaN parseFloat parseInt atob btoa
  decodeURI decodeURIComponent encodeURI encodeURIComponent escape unescape
  queueMicrotask structuredClone JSON Reflect Proxy Promise Iterator
  Array BigInt Boolean Function Map Number Object RegExp Set String Symbol WeakMap WeakSet
  AggregateError DOMException Error EvalError QuotaExceededError RangeError ReferenceError
  SuppressedError SyntaxError TypeError URIError AsyncDisposableStack DisposableStack
  ArrayBuffer SharedArrayBuffer Buffer DataView BigInt64Array BigUint64Array
  Float16Array Float32Array Float64Array Int8Array Int16Array Int32Array
  Uint8Array Uint8ClampedArray Uint16Array Uint32Array
  AbortController EventTarget CloseEvent CustomEvent ErrorEvent MessageEvent MessagePort
  Blob FormData Headers Request Response URL URLPattern URLSearchParams
  TextDecoder TextDecoderStream TextEncoder TextEncoderStream
  ByteLengthQueuingStrategy CountQueuingStrategy ReadableByteStreamController ReadableStream
  ReadableStreamBYOBReader ReadableStreamBYOBRequest ReadableStreamDefaultController
  ReadableStreamDefaultReader TransformStream TransformStreamDefaultController
  WritableStream WritableStreamDefaultController WritableStreamDefaultWriter
  Crypto CryptoKey SubtleCrypto Navigator Storage Performance PerformanceEntry PerformanceMeasure
  PerformanceObserverEntryList PerformanceResourceTiming`);

test('every global of this version of Node is simulated, refused or harmless', async () => {
  const { lines } = await runScript('console.log(Object.getOwnPropertyNames(globalThis).join())');
  const names = lines.join().split(',');
  expect(names).toContain('Date');
  const classified = new Set([...SIMULATED, ...REFUSED, ...HARMLESS]);
  expect(names.filter((name) => !classified.has(name))).toEqual([]);
});

test('files and events are stamped with the simulated time', async () => {
  const { lines } = await runScript(`
    setTimeout(() => {
      console.log(Math.abs(new File([], 'a').lastModified - Date.now()) <= 1);
      console.log(Math.floor(new CustomEvent('a').timeStamp / 1000));
    }, 50_000);`);
  expect(lines).toEqual(['true', '50']);
});

test.runIf('Temporal' in globalThis)('all of Temporal.Now agrees with Date', async () => {
  const { lines } = await runScript(`
    setTimeout(() => {
      const { Now } = Temporal;
      console.log(Object.getOwnPropertyNames(Now).sort().join());
      console.log(new Date().toISOString());
      for (const time of [Now.instant(), Now.zonedDateTimeISO('UTC'), Now.plainDateTimeISO('UTC')]) {
        console.log(String(time));
      }
      console.log([Now.plainDateISO('UTC'), Now.plainTimeISO('UTC')].join('T'));
    }, 50_500);`);
  const [functions, ...times] = lines;
  expect(functions).toBe(
    'instant,plainDateISO,plainDateTimeISO,plainTimeISO,timeZoneId,zonedDateTimeISO',
  );
  const seconds = times.map((time) => time.slice(0, 19));
  expect(seconds).toEqual(Array(5).fill(seconds[0]));
});

test.runIf('sessionStorage' in globalThis)(
  'a storage that outlives a crash is refused',
  async () => {
    const { ends } = await runScript("sessionStorage.setItem('term', '1')");
    expect(ends.join()).toContain('used sessionStorage.setItem, which cannot be simulated');
  },
);
