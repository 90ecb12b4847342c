import { readFile } from 'node:fs/promises';
import { messageOf, UsageError } from '../../../../base/errors.ts';
import { ThreadPool } from '../thread/thread-pool.ts';
import { MAX_MEMORY_BYTES } from './calls/host.ts';
import { wasiNames } from './calls/imports.ts';

const WASI = 'wasi_snapshot_preview1';
/** Recursion in WebAssembly uses this stack. Go and others expect that it is large. */
const STACK_MB = 64;
const HOW_TO_BUILD =
  'Build it as a program for WASI preview 1, for example with "GOOS=wasip1 GOARCH=wasm go build" or "cargo build --target wasm32-wasip1".';

/**
 * Reads and compiles a program for `SimMachine`.
 *
 * @throws UsageError if the file is not such a program
 */
export async function readProgram(file: string): Promise<ThreadPool> {
  const bytes = await readFile(file).catch((error: unknown) => {
    throw new UsageError(`Cannot read the program: ${messageOf(error)}`);
  });
  return await compileProgram(bytes, file);
}

/**
 * Compiles a WebAssembly program, so that simulated machines can run it.
 *
 * @param file the name of the program in error messages
 */
export async function compileProgram(bytes: Uint8Array, file: string): Promise<ThreadPool> {
  const magic = Buffer.from(bytes.subarray(0, 8)).toString('latin1');
  if (!magic.startsWith('\0asm'))
    throw new UsageError(`${file} is not WebAssembly. ${HOW_TO_BUILD}`);
  if (magic !== '\0asm\x01\0\0\0') {
    throw new UsageError(`${file} is a WebAssembly component, for WASI preview 2. ${HOW_TO_BUILD}`);
  }
  const module = await WebAssembly.compile(limitMemory(bytes) as BufferSource).catch(
    (error: unknown) => {
      throw new UsageError(
        `${file} is damaged, or uses what Node ${process.version} cannot run: ${messageOf(error)}`,
      );
    },
  );
  checkImports(module, file);
  const exports = new Set(WebAssembly.Module.exports(module).map(({ name }) => name));
  if (!exports.has('_start') || !exports.has('memory')) {
    throw new UsageError(`${file} is a library: it has no main function to start. ${HOW_TO_BUILD}`);
  }
  const resourceLimits = { stackSizeMb: STACK_MB };
  return new ThreadPool({ worker: 'wasm-worker.js', program: module, resourceLimits });
}

function checkImports(module: WebAssembly.Module, file: string): void {
  const known = new Set(wasiNames());
  const others = WebAssembly.Module.imports(module)
    .filter((wanted) => wanted.module !== WASI || !known.has(wanted.name))
    .map((wanted) => `${wanted.module}.${wanted.name}`);
  if (others.length === 0) return;
  const usesThreads = others.some((name) => name.includes('thread') || name === 'env.memory');
  const hint = usesThreads ? 'Programs in WebAssembly cannot start threads here. ' : '';
  const list = others.length > 5 ? `${others.slice(0, 5).join(', ')}, …` : others.join(', ');
  throw new UsageError(
    `${file} needs more than WASI preview 1 has: ${list}. ${hint}${HOW_TO_BUILD}`,
  );
}

const HEADER_BYTES = 8;
const MEMORY_SECTION = 5;
const HAS_MAXIMUM = 1;
const MAX_PAGES = MAX_MEMORY_BYTES / 2 ** 16;

/** Limits the module's memory. The program sees a failed allocation at this limit. */
function limitMemory(module: Uint8Array): Uint8Array {
  for (let at = HEADER_BYTES; at < module.length; ) {
    const size = readNumber(module, at + 1);
    const end = size.end + size.value;
    if (module[at] === MEMORY_SECTION) {
      const section = limitSection(module.subarray(size.end, end));
      const header = [MEMORY_SECTION, ...numberBytes(section.length)];
      return Buffer.concat([
        module.subarray(0, at),
        Uint8Array.from(header),
        section,
        module.subarray(end),
      ]);
    }
    at = end;
  }
  return module;
}

/**
 * A section has the number of memories, then for each the flags, the minimum, and perhaps the
 * maximum.
 */
function limitSection(section: Uint8Array): Uint8Array {
  const [count, flags = 0] = section;
  if (count !== 1 || flags > HAS_MAXIMUM) return section;
  const min = readNumber(section, 2);
  const max = flags === HAS_MAXIMUM ? readNumber(section, min.end).value : MAX_PAGES;
  const limit = Math.max(min.value, Math.min(max, MAX_PAGES));
  return Uint8Array.from([1, HAS_MAXIMUM, ...numberBytes(min.value), ...numberBytes(limit)]);
}

/** Reads LEB128: 7 bits in each byte, the lowest first. The highest bit says that more follow. */
function readNumber(
  bytes: Uint8Array,
  at: number,
): { readonly value: number; readonly end: number } {
  let value = 0;
  let end = at;
  for (let factor = 1; ; factor *= 128) {
    const byte = bytes[end++] ?? 0;
    value += (byte % 128) * factor;
    if (byte < 128) return { value, end };
  }
}

export function numberBytes(value: number): number[] {
  return value < 128 ? [value] : [(value % 128) + 128, ...numberBytes(Math.floor(value / 128))];
}
