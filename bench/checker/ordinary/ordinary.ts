import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { check } from '../../../checker/check.ts';
import { formatMs, formatRatio, NOT_RUN, table } from '../../page.ts';
import { median } from '../measure.ts';
import type { Porcupine } from '../porcupine.ts';
import { type Installation, measureCheck, measureNode } from '../processes.ts';
import { writeHistory } from '../source.ts';
import {
  CLIENTS,
  createEvents,
  nameShape,
  OPERATIONS_PER_KEY,
  OWN_MODEL,
  SHAPES,
  type Shape,
  TEXT_KEYS,
  writeShape,
} from './shapes.ts';

const ROUNDS = 3;
const WARM_RUNS = 9;
const PARSE_ONLY =
  "for (const line of fs.readFileSync(process.argv[1], 'utf8').split('\\n')) if (line) JSON.parse(line);";

export function introduceOrdinary(operations: number): string {
  return `The same command on histories of ${operations.toLocaleString('en')} operations, with ${CLIENTS} clients and 0.2 % timeouts. A time is CPU time, the median of ${ROUNDS} rounds.

* "Numbers", "UUIDs" and "objects" are the unique values of registers that get about ${OPERATIONS_PER_KEY} reads and writes each. "One key" has numbers in a single register.
  "Texts" is Porcupine's own model, with get, put and append on ${TEXT_KEYS} keys. \`own.mjs\` is a register as a user writes it.
* After a stale read, splitbrain also explains the violation and writes a page. Porcupine only decides.
* "Parsing" is a program that only calls \`JSON.parse\` on each event, in the first version of Node. Ratios are for that version and the newest.`;
}

export const LIBRARY_INTRO: string = `\`check(events, model)\` on some of those histories, beside Porcupine's \`CheckOperations\`. Both have the history in memory, but only splitbrain
must still validate and pair its events. A time is the CPU time of all threads: the median of the later half of ${WARM_RUNS} runs in one process.`;

/** The CPU seconds for one shape. */
export interface OrdinaryRow {
  readonly name: string;
  /** By the major version of Node. */
  readonly ours: Readonly<Record<string, number>>;
  readonly parsing?: number;
  /** Its seconds, or why it has none. */
  readonly porcupine: number | string;
}

/** Measures the whole command on each shape. */
export function measureOrdinary(
  installed: Installation,
  porcupine: Porcupine | null,
  operations: number,
): OrdinaryRow[] {
  const file = join(installed.project, 'history');
  const lines = join(installed.project, 'lines.jsonl');
  writeFileSync(join(installed.project, 'own.mjs'), OWN_MODEL);
  return SHAPES.map((shape) => {
    const events = createEvents(shape, operations);
    writeShape(file, shape, events);
    writeHistory(lines, events);
    const args = [file, ...(shape.flags?.split(' ') ?? [])];
    const status = shape.isStale === true ? 1 : 0;
    const ours = new Map([...installed.nodes.keys()].map((node) => [node, [] as number[]]));
    const parsing: number[] = [];
    const peer: (number | string)[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      for (const [node, seconds] of ours)
        seconds.push(measureCheck(installed, node, args, status).cpuSeconds);
      parsing.push(measureNode(process.execPath, ['-e', PARSE_ONLY, lines]).cpuSeconds);
      if (shape.peer === undefined || typeof peer[0] === 'string') continue;
      const cost = porcupine?.measureFile(shape.peer, file, status) ?? NOT_RUN;
      peer.push(typeof cost === 'string' ? cost : cost.cpuSeconds);
    }
    return {
      name: nameShape(shape),
      ours: Object.fromEntries([...ours].map(([node, seconds]) => [node, median(seconds)])),
      parsing: median(parsing),
      porcupine:
        peer.find((cell) => typeof cell === 'string') ??
        (peer.length === 0 ? '' : median(peer as number[])),
    };
  });
}

/** Measures warm calls of `check` on the valid shapes that Porcupine can decide. */
export async function measureLibrary(
  { project }: Installation,
  porcupine: Porcupine | null,
  operations: number,
): Promise<OrdinaryRow[]> {
  const { default: own } = await import(pathToFileURL(join(project, 'own.mjs')).href);
  const file = join(project, 'history');
  const isCompared = ({ peer, store, isStale, flags }: Shape) =>
    peer !== undefined && store !== 'one key' && !isStale && flags !== '--stream';
  return SHAPES.filter(isCompared).map((shape) => {
    const numbered = createEvents(shape, operations);
    writeHistory(file, numbered);
    // Users' events rarely have an index.
    const events = numbered.map(({ time = 0, process, type, f, key = '', value = null }) => {
      return { time, process, type, f, key, value };
    });
    const named = shape.flags?.split(' ')[1] ?? 'register';
    globalThis.gc?.();
    const runs = Array.from({ length: WARM_RUNS }, () => {
      const before = process.cpuUsage();
      const { verdict } = check(events, named.endsWith('.mjs') ? own : named);
      if (verdict !== 'valid') throw new Error(`expected ${nameShape(shape)} to be valid`);
      const { user, system } = process.cpuUsage(before);
      return (user + system) / 1e6;
    });
    const peer = porcupine?.timeCalls(shape.peer as string, file, WARM_RUNS) ?? NOT_RUN;
    const settle = (all: readonly number[]) => median(all.slice(WARM_RUNS >> 1));
    return {
      name: nameShape(shape),
      ours: { [process.versions.node.split('.')[0] as string]: settle(runs) },
      porcupine: typeof peer === 'string' ? peer : settle(peer),
    };
  });
}

export function ordinaryTable(rows: readonly OrdinaryRow[]): string {
  const nodes = Object.keys(rows[0]?.ours ?? {});
  const hasParsing = rows[0]?.parsing !== undefined;
  const show = (seconds: number | string) =>
    typeof seconds === 'string' ? seconds : formatMs(1_000 * seconds);
  return table(
    [
      'history',
      ...nodes.map((node) => `Node ${node}`),
      ...(hasParsing ? ['parsing'] : []),
      'Porcupine',
      'ratio',
    ],
    rows.map(({ name, ours, parsing, porcupine }) => {
      const times = Object.values(ours);
      const ratios = typeof porcupine === 'string' ? [] : times.map((own) => porcupine / own);
      return [
        name,
        ...[...times, ...(parsing === undefined ? [] : [parsing]), porcupine].map(show),
        ratios.map(formatRatio).join(', '),
      ];
    }),
  );
}
