import { createWriteStream, existsSync } from 'node:fs';
import { mkdir, readFile, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { HarnessError, messageOf } from '../../../base/errors.ts';
import { linkLog } from '../../../base/link-log.ts';
import { type NodeNames, nodeName } from '../../../base/network.ts';
import { thisProcess } from '../../../base/process-identity.ts';
import { maskStampedLine, rememberSecrets } from '../../../base/secrets/known-secrets.ts';
import type { ClusterConfig } from '../../../contract/system.ts';
import { docker, lastLine, streamDocker, tryDocker } from '../engine/docker-cli.ts';
import { toxiproxyImage } from '../engine/images.ts';
import {
  formatLabels,
  makeLabels,
  RUN_LABEL,
  SECRETS_VARIABLE,
  TRACE_LABEL,
} from '../engine/names.ts';
import { type EngineRun, findRuns, whyInUse } from './engine-runs.ts';

/** The errors of `docker cp` if the node died before it wrote a trace. */
const NO_SUCH_FILE = /no such container:path|could not find the file/i;
/** Ends the name of the file with the output of a node's earlier containers. */
const EARLIER = '.earlier';
const CUT_NOTE = 'splitbrain did not save the rest of this log, to spare the disk\n';

/**
 * Saves the traces of a run whose harness was killed, so that they exist only in Docker. Does
 * nothing if there are none, no engine answers, or the run may still be going on.
 *
 * @param nodesFolder gets `<node>.jsonl` and `<node>.log`
 * @throws HarnessError if there are traces, but they cannot be saved
 */
export async function saveTraces(runId: string, nodesFolder: string): Promise<void> {
  const [run] = await findRuns(runId).catch(() => []);
  if (run !== undefined && whyInUse(run) === null) await collectTraces(run, nodesFolder);
}

/**
 * Saves each node's trace as `<folder>/<node>.jsonl` and its output as `<folder>/<node>.log`. Kills
 * the nodes first, so that the copies do not end in the middle of a line. It is not an error if a
 * node never started and so left no trace. If the run's secrets are no longer known, no output is
 * saved.
 *
 * @throws HarnessError if something cannot be saved
 */
export async function collectTraces(run: EngineRun, folder: string): Promise<void> {
  const nodes = [...run.containers.keys()].filter((name) => /-n\d+$/.test(name));
  if (nodes.length > 0) await tryDocker(['kill', ...nodes]);
  try {
    await mkdir(folder, { recursive: true });
    const knowsSecrets = await learnSecrets(run);
    const names = await readNodeNames(folder);
    await Promise.all(
      nodes.map(async (container) => {
        const node = Number(nodeIn(container));
        const log = join(folder, `${node}.log`);
        if (knowsSecrets) await saveLog(container, log).catch(acceptLostLog);
        if (names !== null) linkLog(log, nodeName(node, names));
      }),
    );
    const traces = await findTraces(run);
    await Promise.all(traces.map((trace) => saveTrace(run, trace, folder)));
  } catch (error) {
    throw new HarnessError(`cannot save the nodes' traces in ${folder}: ${messageOf(error)}`);
  }
}

/** A container must be removed even if Docker cannot read its log. */
function acceptLostLog(error: unknown): void {
  if (!(error instanceof HarnessError)) throw error;
}

/** What a killed run called its nodes; null if its `run.json` cannot be read. */
async function readNodeNames(nodesFolder: string): Promise<NodeNames | null> {
  try {
    const run = JSON.parse(await readFile(join(dirname(nodesFolder), 'run.json'), 'utf8'));
    return run.config.system.nodeNames;
  } catch {
    return null;
  }
}

/** The number at the end of the name of a node's container or volume. */
function nodeIn(name: string): string {
  return /\d+$/.exec(name)?.[0] ?? '';
}

/**
 * Saves a container's output, without secrets. Each line begins with its time, such as
 * 2026-01-02T03:04:05.123456789Z. What `keepLog` has kept comes first.
 *
 * @param maxLength after about so many characters, a note takes the place of the rest
 * @throws HarnessError if Docker fails. Its message is then the last line of the file
 */
export async function saveLog(
  container: string,
  file: string,
  onMaskedLine?: ClusterConfig['onMaskedLine'],
  maxLength = Infinity,
): Promise<void> {
  const hasEarlier = existsSync(file + EARLIER);
  if (hasEarlier) await rename(file + EARLIER, file);
  const maskLine = (printed: string) => {
    const saved = maskStampedLine(printed);
    if (saved !== printed) onMaskedLine?.(saved, printed);
    return saved;
  };
  let length = 0;
  const maskLines = async function* (chunks: AsyncIterable<string>): AsyncGenerator<string> {
    let open = '';
    for await (const chunk of chunks) {
      const end = chunk.lastIndexOf('\n') + 1;
      if (end > 0) yield (open + chunk.slice(0, end)).split('\n').map(maskLine).join('\n');
      open = (end > 0 ? '' : open) + chunk.slice(end);
      length += chunk.length;
      if (length > maxLength) return yield CUT_NOTE;
    }
    // The output of another container may follow.
    if (open !== '') yield `${maskLine(open)}\n`;
  };
  const saved = createWriteStream(file, { flags: hasEarlier ? 'a' : 'w' });
  const cut = new Error(CUT_NOTE);
  const save = async (output: Readable) => {
    const chunks = output.setEncoding('utf8').iterator({ destroyOnReturn: false });
    await pipeline(maskLines(chunks), saved);
    // This ends the command.
    if (length > maxLength) throw cut;
  };
  await streamDocker(['logs', '--timestamps', container], save, { mergesErrors: true }).catch(
    (error) => {
      if (error !== cut) throw error;
    },
  );
}

/**
 * Keeps the output of a container that is about to be removed, for the `saveLog` of its successor.
 */
export async function keepLog(...args: Parameters<typeof saveLog>): Promise<void> {
  const [, file] = args;
  await saveLog(...args);
  await rename(file, file + EARLIER);
}

/** Remembers the secrets that a killed run had. False if no container knows them any more. */
async function learnSecrets({ containers }: EngineRun): Promise<boolean> {
  const toxiproxy = [...containers.keys()].filter((name) => name.endsWith('-toxiproxy'));
  const { ok, stdout } = await tryDocker([
    'inspect',
    '--format',
    '{{json .Config.Env}}',
    ...toxiproxy,
  ]);
  if (!ok) return false;
  const start = `${SECRETS_VARIABLE}=`;
  const listed = (JSON.parse(stdout.trim() || '[]') as string[] | null)?.find((variable) =>
    variable.startsWith(start),
  );
  const secrets = JSON.parse(listed?.slice(start.length) ?? '[]');
  if (secrets !== null) rememberSecrets(secrets);
  return secrets !== null;
}

/** Where a node's trace is stored in Docker. */
interface StoredTrace {
  readonly volume: string;
  /** In the node's container. */
  readonly file: string;
}

/** Finds the traces by the labels of the volumes. Not all stores write traces. */
async function findTraces({ runId }: EngineRun): Promise<readonly StoredTrace[]> {
  const filters = [`label=${RUN_LABEL}=${runId}`, `label=${TRACE_LABEL}`];
  const format = `{{.Name}} {{.Label "${TRACE_LABEL}"}}`;
  const options = filters.flatMap((filter) => ['--filter', filter]);
  const lines = (await docker(['volume', 'ls', ...options, '--format', format])).split('\n');
  return lines.flatMap((line) => {
    const [volume = '', file = ''] = line.split(' ');
    return volume === '' ? [] : [{ volume, file }];
  });
}

async function saveTrace(run: EngineRun, trace: StoredTrace, folder: string): Promise<void> {
  const { volume } = trace;
  const node = nodeIn(volume);
  const own = [...run.containers.keys()].find((name) => name.endsWith(`-n${node}`));
  const reader = own ?? (await containerOn(trace, run));
  try {
    await copyTrace(reader, trace.file, join(folder, `${node}.jsonl`));
  } finally {
    if (own === undefined) await tryDocker(['rm', reader]);
  }
}

/**
 * Copies a trace out of a container that is not running. Does nothing if there is none.
 *
 * @throws HarnessError if that fails
 */
export async function copyTrace(container: string, trace: string, file: string): Promise<void> {
  // Two calls of `clean` may collect the same run.
  const partial = `${file}.${process.pid}.tmp`;
  const copied = await tryDocker(['cp', `${container}:${trace}`, partial]);
  if (copied.ok && existsSync(partial)) return await rename(partial, file);
  await rm(partial, { force: true });
  if (!NO_SUCH_FILE.test(copied.stderr)) throw new HarnessError(lastLine(copied));
}

/** Creates a container, without starting it, to read a volume whose own container was removed. */
async function containerOn({ volume, file }: StoredTrace, run: EngineRun): Promise<string> {
  const labels = makeLabels({
    runId: run.runId,
    harness: run.harness ?? thisProcess(),
    runFolder: run.folder ?? '',
  });
  const options = [...formatLabels(labels), '--volume', `${volume}:${dirname(file)}`];
  return (await docker(['create', ...options, toxiproxyImage()])).trim();
}
