import { ERRNO } from '../../disk/errno.ts';
import type { ProgramStart } from '../../thread/messages.ts';
import { clockCalls, pollCalls } from './clock-calls.ts';
import { descriptorCalls } from './descriptor-calls.ts';
import { fileCalls } from './file-calls.ts';
import { folderCalls } from './folder-calls.ts';
import type { CallHost, WasiCalls } from './host.ts';
import { OpenFiles } from './open-files.ts';
import { processCalls } from './process-calls.ts';

/** All calls of WASI preview 1, for one run of a program. */
export function wasiCalls(host: CallHost, program: ProgramStart): WasiCalls {
  const files = new OpenFiles();
  return {
    ...processCalls(host, program),
    ...clockCalls(host),
    ...pollCalls(host, files),
    ...descriptorCalls(host, files),
    ...fileCalls(host, files),
    ...folderCalls(host, files),
    ...socketCalls(host),
  };
}

/** The names of all these calls. */
export function wasiNames(): string[] {
  const nothing = {} as CallHost;
  return Object.keys(wasiCalls(nothing, { args: [], env: {}, seed: 0 }));
}

const NO_SOCKETS =
  'splitbrain: this program uses sockets, which WebAssembly programs do not have here. Nodes talk to each other in lines on standard input and output.\n';

/** Calls for sockets. They fail, and the node's log says why. */
function socketCalls(host: CallHost): WasiCalls {
  let isExplained = false;
  const refuse = () => {
    if (!isExplained) host.write(2, Buffer.from(NO_SOCKETS));
    isExplained = true;
    return ERRNO.notsup;
  };
  return { sock_accept: refuse, sock_recv: refuse, sock_send: refuse, sock_shutdown: refuse };
}
