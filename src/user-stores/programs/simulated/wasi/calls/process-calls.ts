import { hashOf } from '../../../../../base/random.ts';
import { ERRNO } from '../../disk/errno.ts';
import type { ProgramStart } from '../../thread/messages.ts';
import type { CallHost, WasiCalls } from './host.ts';

/** Ends a program from within a call. */
export class ExitSignal extends Error {
  readonly exitCode: number;

  constructor(exitCode: number) {
    super(`exit code ${exitCode}`);
    this.exitCode = exitCode;
  }
}

const RANDOM_NS = 200;
const ABORTED = 134;

/** The WASI calls about the process itself, such as its arguments and its environment. */
export function processCalls(host: CallHost, program: ProgramStart): WasiCalls {
  const { memory } = host;
  const args = program.args.map(toCString);
  const env = Object.entries(program.env).map(([name, value]) => toCString(`${name}=${value}`));
  let drawn = 0;

  const writeSizes = (texts: readonly Uint8Array[], count: number, size: number) => {
    memory.view.setUint32(count, texts.length, true);
    memory.view.setUint32(
      size,
      texts.reduce((sum, { length }) => sum + length, 0),
      true,
    );
    return ERRNO.success;
  };
  const writeTexts = (texts: readonly Uint8Array[], addresses: number, to: number) => {
    let at = to;
    for (const [n, text] of texts.entries()) {
      memory.view.setUint32(addresses + 4 * n, at, true);
      memory.bytes.set(text, at);
      at += text.length;
    }
    return ERRNO.success;
  };

  return {
    args_sizes_get: (count: number, size: number) => writeSizes(args, count, size),
    args_get: (addresses: number, to: number) => writeTexts(args, addresses, to),
    environ_sizes_get: (count: number, size: number) => writeSizes(env, count, size),
    environ_get: (addresses: number, to: number) => writeTexts(env, addresses, to),
    random_get: (to: number, length: number) => {
      host.spend(RANDOM_NS);
      const target = memory.read(to, length);
      for (let n = 0; n < target.length; n++) target[n] = hashOf(program.seed, drawn++);
      return ERRNO.success;
    },
    proc_exit: (exitCode: number) => {
      throw new ExitSignal(exitCode);
    },
    proc_raise: () => {
      throw new ExitSignal(ABORTED);
    },
  };
}

/** Texts end with a zero. */
function toCString(text: string): Uint8Array {
  return Buffer.from(`${text}\0`);
}
