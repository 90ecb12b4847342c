import { numberBytes } from '../read-program.ts';

/** Instructions of WebAssembly as nested lists of bytes. */
export type Code = readonly (number | Code)[];

/** The types of the parameters of calls: integers of 32 or 64 bits. */
const PARAMETERS = {
  clock_time_get: [32, 64, 32],
  fd_read: [32, 32, 32, 32],
  fd_write: [32, 32, 32, 32],
  poll_oneoff: [32, 32, 32, 32],
  proc_exit: [32],
  sock_accept: [32, 32, 32],
} as const;
type WasiName = keyof typeof PARAMETERS;
const NAMES = Object.keys(PARAMETERS) as WasiName[];

export function int(value: number): Code {
  // Signed numbers have their sign in bit 6 of the last byte.
  const bytes = numberBytes(value);
  const last = bytes.at(-1) ?? 0;
  return [0x41, last < 64 ? bytes : [bytes.slice(0, -1), last + 128, 0]];
}

export const LONG_ZERO: Code = [0x42, 0];
export const UNREACHABLE: Code = [0x00];
/** Asks for 64 MiB more memory, and aborts if there is none. */
export const GROW: Code = [int(1_024), 0x40, 0, 0x41, 0x7f, 0x46, 0x04, 0x40, UNREACHABLE, 0x0b];
/** Calls the main function again. Its result would be used, so the stack grows. */
export const RECURSE: Code = [0x10, NAMES.length];

export function load(address: number): Code {
  return [int(address), 0x28, 2, 0];
}

function store(address: number, value: Code): Code {
  return [int(address), value, 0x36, 2, 0];
}

export function forever(...body: readonly Code[]): Code {
  return [0x03, 0x40, body, 0x0c, 0, 0x0b];
}

/** A call of WASI whose result is ignored. */
export function call(name: WasiName, ...args: readonly Code[]): Code {
  return [args, 0x10, NAMES.indexOf(name), name === 'proc_exit' ? [] : 0x1a];
}

/** Reads from `descriptor` to an address, and notes how much. See `writeFrom`. */
export function readTo(address: number, maxBytes: number): Code {
  return [
    store(0, int(address)),
    store(4, int(maxBytes)),
    call('fd_read', int(0), int(0), int(1), int(8)),
  ];
}

export function writeFrom(descriptor: number, address: number, length: Code): Code {
  const buffer = [store(0, int(address)), store(4, length)];
  return [buffer, call('fd_write', int(descriptor), int(0), int(1), int(8))];
}

/** Sleeps on the monotonic clock. Uses the memory from 100 to 200. */
export function sleep(ns: number): Code {
  const subscription = [store(108, int(0)), store(116, int(1)), store(124, int(ns))];
  return [subscription, call('poll_oneoff', int(100), int(150), int(1), int(190))];
}

/**
 * A program with one page of memory.
 *
 * @param texts what is in its memory at the start, by address
 */
export function assemble(main: Code, texts: Readonly<Record<number, string>> = {}): Uint8Array {
  const types = NAMES.map((name) => {
    const parameters = PARAMETERS[name].map((bits) => (bits === 32 ? 0x7f : 0x7e));
    return [0x60, list(parameters), name === 'proc_exit' ? list([]) : list([0x7f])];
  });
  const imports = NAMES.map((name, n) => [text('wasi_snapshot_preview1'), text(name), 0, n]);
  const body = [0, main, 0x0b];
  const data = Object.entries(texts).map(([at, value]) => [0, int(Number(at)), 0x0b, text(value)]);
  return Uint8Array.from(
    flat([
      [...Buffer.from('\0asm'), 1, 0, 0, 0],
      section(1, [...types, [0x60, 0, 0]]),
      section(2, imports),
      section(3, [NAMES.length]),
      section(5, [[0, 1]]),
      section(7, [
        [text('memory'), 2, 0],
        [text('_start'), 0, NAMES.length],
      ]),
      section(10, [[numberBytes(flat(body).length), body]]),
      section(11, data),
    ]),
  );
}

function section(id: number, items: readonly (number | Code)[]): Code {
  const content = list(items);
  return [id, numberBytes(flat(content).length), content];
}

function list(items: readonly (number | Code)[]): Code {
  return [numberBytes(items.length), items];
}

function text(value: string): Code {
  return list([...Buffer.from(value)]);
}

function flat(code: Code): number[] {
  return code.flatMap((part) => (typeof part === 'number' ? [part] : flat(part)));
}
