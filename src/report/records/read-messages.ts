import { join } from 'node:path';
import { MESSAGES_BYTES, NODE_FILES } from '../../contract/node-files.ts';
import { Excerpt, type Kept } from './excerpt.ts';
import type { NodeMessage, SendingLine, SentAnswer } from './node-records.ts';
import {
  forEachLine,
  measureFile,
  measureHalves,
  type NodesFolder,
  parseObject,
  readHalves,
  toRunTime,
} from './run-folder.ts';
import { shortenBody } from './shorten-body.ts';

const MAX_MESSAGES = 60_000;
const MAX_BODIES_LENGTH = 6_000_000;
const MAX_ANSWERS = 30_000;
/** The network delivers a message at most twice. */
const MAX_ARRIVALS = 8;
const MAX_SENDERS_BYTES = 32 * 1024 * 1024;
const BODY_FIELD = ',"body":';
const TIME = /^{"time":([\d.e+]+),/;

/** What the nodes sent each other and their clients. */
export interface MessageTraffic {
  readonly messages: Kept<NodeMessage>;
  readonly messageIds: readonly unknown[];
  readonly answers: readonly SentAnswer[];
  readonly sources: readonly SendingLine[];
}

/** A line of `messages.jsonl`. */
interface NumberedMessage extends Omit<NodeMessage, 'arrivalsNs' | 'source'> {
  readonly id: unknown;
}

/** `senders.json`, with the indexes into `lines` by id and time on the run's clock. */
interface SenderIndex {
  readonly lines: readonly SendingLine[];
  readonly messages: ReadonlyMap<string, number>;
  readonly answers: ReadonlyMap<string, number>;
}

export function readTraffic(folder: NodesFolder, focusNs: number): MessageTraffic {
  const senders = readSenders(folder);
  const { items, span } = readMessages(folder, focusNs);
  const arrivals = readArrivals(folder, items);
  const messages = items.map(({ id, atNs, from, to, body }): NodeMessage => {
    const message = { atNs, from, to, body, arrivalsNs: arrivals.get(id) ?? null };
    const source = senders.messages.size > 0 ? senders.messages.get(makeKey(id, atNs)) : undefined;
    return source === undefined ? message : { ...message, source };
  });
  const answers = readAnswers(folder, focusNs, senders);
  const messageIds = items.map(({ id }) => id);
  return { messages: { items: messages, span }, messageIds, answers, sources: senders.lines };
}

function readMessages(folder: NodesFolder, focusNs: number): Kept<NumberedMessage> {
  const { path, traceNs, nodesByName } = folder;
  const file = join(path, NODE_FILES.messages);
  const excerpt = new Excerpt<NumberedMessage>(focusNs, {
    count: MAX_MESSAGES,
    size: MAX_BODIES_LENGTH,
    measure: ({ body }) => body.length,
  });
  let isFirst = true;
  readHalves(file, (line) => {
    const atNs = toRunTime(Number(TIME.exec(line)?.[1]), traceNs);
    if (atNs === null || !excerpt.wants(atNs)) return;
    // The body comes last. Parsing it with the rest would round its long numbers.
    const bodyAt = line.indexOf(BODY_FIELD);
    const head =
      bodyAt < 0 || !line.endsWith('}') ? null : parseObject(`${line.slice(0, bodyAt)}}`);
    const [from, to] = [nodesByName.get(head?.from), nodesByName.get(head?.to)];
    if (head === null || head.repeated === true || from === undefined || to === undefined) return;
    const body = shortenBody(line.slice(bodyAt + BODY_FIELD.length, -1));
    if (body === null) return;
    const { id } = head;
    if (isFirst) {
      const mayBeCut = atNs > 0 && measureHalves(file) >= MESSAGES_BYTES;
      if (typeof id === 'number' ? id > 1 : mayBeCut) excerpt.beginAt(atNs);
      isFirst = false;
    }
    excerpt.add({ id, atNs, from, to, body });
  });
  return excerpt.finish();
}

/** The arrivals of these messages by their ids. A message without a recorded fate is left out. */
function readArrivals(
  { path, traceNs }: NodesFolder,
  messages: readonly NumberedMessage[],
): ReadonlyMap<unknown, readonly number[]> {
  const sentNs = new Map(messages.map(({ id, atNs }) => [id, atNs]));
  sentNs.delete(undefined);
  const arrivals = new Map<unknown, number[]>();
  if (sentNs.size === 0) return arrivals;
  readHalves(join(path, NODE_FILES.arrivals), (line) => {
    const { id, time, lost } = parseObject(line) ?? {};
    const atNs = toRunTime(time, traceNs);
    if (atNs === null || atNs < (sentNs.get(id) ?? Number.POSITIVE_INFINITY)) return;
    const times = arrivals.get(id) ?? [];
    if (lost === undefined && times.length < MAX_ARRIVALS) times.push(atNs);
    if (lost === undefined || lost === true) arrivals.set(id, times);
  });
  return arrivals;
}

function readAnswers(
  { path, traceNs, nodesByName }: NodesFolder,
  focusNs: number,
  senders: SenderIndex,
): readonly SentAnswer[] {
  const excerpt = new Excerpt<SentAnswer>(focusNs, { count: MAX_ANSWERS });
  readHalves(join(path, NODE_FILES.answers), (line) => {
    const { id, time, from, received } = parseObject(line) ?? {};
    const [atNs, receivedNs] = [toRunTime(time, traceNs), toRunTime(received, traceNs)];
    const node = nodesByName.get(from);
    if (atNs === null || receivedNs === null || receivedNs < atNs || node === undefined) return;
    const source = senders.answers.size > 0 ? senders.answers.get(makeKey(id, atNs)) : undefined;
    excerpt.add({ atNs, node, receivedNs, ...(source !== undefined && { source }) });
  });
  return excerpt.finish().items;
}

function readSenders({ path, traceNs }: NodesFolder): SenderIndex {
  const file = join(path, NODE_FILES.senders);
  const size = measureFile(file);
  const isReadable = size > 0 && size <= MAX_SENDERS_BYTES;
  let text = '';
  if (isReadable)
    forEachLine(file, (line) => {
      text += line;
    });
  const { lines, messages, answers } = parseObject(text) ?? {};
  const all = Array.isArray(lines) && lines.every(isSendingLine) ? lines : [];
  const index = (entries: unknown) =>
    new Map<string, number>(
      (Array.isArray(entries) ? entries : [])
        .filter((entry) => Array.isArray(entry) && Number.isInteger(entry[2]) && entry[2] in all)
        .map(([id, time, line]) => [makeKey(id, toRunTime(time, traceNs)), line]),
    );
  return { lines: all, messages: index(messages), answers: index(answers) };
}

function makeKey(id: unknown, atNs: number | null): string {
  return `${JSON.stringify(id)} ${atNs}`;
}

function isSendingLine(value: unknown): value is SendingLine {
  const { file, line, text, function: name } = Object(value);
  const hasName = name === null || typeof name === 'string';
  return typeof file === 'string' && typeof text === 'string' && Number.isInteger(line) && hasName;
}
