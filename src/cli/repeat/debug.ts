import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import type { HistoryEvent } from '../../../checker/core/history/event.ts';
import { UsageError } from '../../base/errors.ts';
import { CULPRIT_PHRASES, describeFrame, type SourceLine } from '../../contract/source-line.ts';
import type { SourceDebugger, System } from '../../contract/system.ts';
import type { PlannedRun } from '../../run/plan/plan.ts';
import { RUN_FILES, readVerdictFile } from '../../run/records/folder.ts';
import { readJsonLines } from '../../run/records/json-lines.ts';
import type { RunObservation } from '../../run/records/records.ts';
import { listCulprits, makeReplay } from '../../run/source/find-line.ts';
import { tell, tellLine } from '../terminal/print.ts';

const LOOPBACK = '127.0.0.1';
/** Where Chrome and VS Code look by default. */
const USUAL_PORT = 9229;
const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/**
 * Checks that `debugRun` can stop in the nodes of a system.
 *
 * @throws UsageError unless they are JavaScript or TypeScript in the simulator
 */
export function requireDebuggable(system: System): void {
  getDebugger(system);
}

function getDebugger({ name, cluster, sourceDebugger }: System): SourceDebugger {
  if (sourceDebugger !== undefined) return sourceDebugger;
  const fix =
    cluster === 'processes'
      ? `${name} runs as processes. If it is JavaScript, name only its file, such as raft.js, without 'node'. Otherwise, leave out --debug`
      : `${name} is not one. Leave out --debug`;
  throw new UsageError(
    `--debug needs a JavaScript or TypeScript program in the simulator, and ${fix}, and read the report and the nodes' logs.`,
  );
}

/**
 * Replays a failed run, waits for a debugger, and pauses the node that is to blame in the user's
 * source. Says so if there is no such line. Ctrl-C ends the process at once.
 *
 * @param folder has the records and the verdict of that run
 * @throws UsageError if the system cannot be debugged, or the run has no violation
 */
export async function debugRun(plan: PlannedRun, folder: string): Promise<void> {
  const sourceDebugger = getDebugger(plan.system);
  const verdict = readVerdictFile(folder);
  if (verdict?.verdict !== 'violation') {
    throw new UsageError(`${folder} has no violation, so there is no line to stop at.`);
  }
  const history = readJsonLines(join(folder, RUN_FILES.history)) as HistoryEvent[];
  const observations = readJsonLines(join(folder, RUN_FILES.observations)) as RunObservation[];
  const records = { verdict, history, observations };
  const culprits = listCulprits(records);
  for (const culprit of culprits) {
    const replay = makeReplay(plan, records, culprit);
    const pause = () => sourceDebugger.pause(culprit, replay, explainAttaching);
    if (await withoutSignalHandlers(pause)) return tell('The replay has ended.');
  }
  tell(
    culprits.length === 0
      ? "No single message, answer or exception is to blame for this failure, so there is no line to stop at. Read the report and the nodes' logs."
      : "A replay found no line of your source that sends the wrong message or throws the exception, so there is no line to stop at. Read the report and the nodes' logs.",
  );
}

/**
 * This thread is blocked while a node waits or is paused, so a handler would swallow the signal.
 */
async function withoutSignalHandlers<T>(action: () => Promise<T>): Promise<T> {
  const handlers = SIGNALS.map((signal) => [signal, process.listeners(signal)] as const);
  for (const signal of SIGNALS) process.removeAllListeners(signal);
  try {
    return await action();
  } finally {
    for (const [signal, all] of handlers) for (const handler of all) process.on(signal, handler);
  }
}

/** Returns the port for the inspector. */
async function explainAttaching(line: SourceLine): Promise<number> {
  const port = await findFreePort(USUAL_PORT).catch(() => findFreePort(0));
  const address = `${LOOPBACK}:${port}`;
  const isUsual = port === USUAL_PORT;
  tell(`${line.node} ${CULPRIT_PHRASES[line.kind]} at ${describeFrame(line)}:`);
  tellLine(`    ${line.text}`);
  tell('It will pause just before that line runs. Once the debugger is listening, attach to it:');
  tell(
    `  Chrome      open chrome://inspect, ${isUsual ? '' : `add ${address} under Configure, `}and click inspect`,
  );
  tell(
    `  VS Code     start a launch configuration with "type": "node", "request": "attach", "port": ${port}`,
  );
  tellLine(`  terminal    node inspect ${address}    # shows the bundled code`);
  return port;
}

/** @param wanted 0 for any port */
function findFreePort(wanted: number): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer().once('error', reject);
    server.listen(wanted, LOOPBACK, () => {
      const { port } = server.address() as AddressInfo;
      server.close(() => resolve(port));
    });
  });
}
