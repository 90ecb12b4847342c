import type { NodeId } from '../../base/network.ts';
import { checkObserved, type StoreTraceCheck } from '../check-traces.ts';
import type { TraceLine } from '../events.ts';
import type { NodeDirectory } from '../sources/form.ts';
import type { RaftNames } from '../sources/message-fields.ts';
import { learnReading, type MessageReading, type RawSample } from '../sources/message-reading.ts';
import { MessageSource } from '../sources/message-source.ts';

type Body = Readonly<Record<string, unknown>>;
type End = readonly [index: number, term: number];
type Send = (from: NodeId, to: NodeId, body: Body) => void;

/** Rewrites a message with the names of Figure 2 and Maelstrom's ids into another form. */
export type Spelling = (body: Body, from?: NodeId, to?: NodeId) => Body;

/** Writes the messages of three nodes as a test says, whether Raft allows them or not. */
export class Script {
  readonly #send: Send;
  #lastId = 0;

  constructor(send: Send) {
    this.#send = send;
  }

  /** Returns a function that sends a reply, so that a test can delay it. */
  call(from: NodeId, to: NodeId, request: Body, reply: Body): () => void {
    const id = ++this.#lastId;
    this.#send(from, to, { ...request, msg_id: id });
    const answer = { type: `${request.type}Reply`, term: request.term, in_reply_to: id };
    return () => this.#send(to, from, { ...answer, ...reply });
  }

  askVote(
    from: NodeId,
    to: NodeId,
    term: number,
    [lastLogIndex, lastLogTerm]: End,
    extra: Body = {},
  ): () => void {
    const request = { type: 'RequestVote', term, lastLogIndex, lastLogTerm, ...extra };
    const { type, ...flags } = extra;
    return this.call(from, to, request, { voteGranted: true, ...flags });
  }

  /** @param terms of the entries */
  append(
    from: NodeId,
    to: NodeId,
    term: number,
    [prevLogIndex, prevLogTerm]: End,
    terms: readonly number[],
    leaderCommit = 0,
  ): () => void {
    const entries = terms.map((entryTerm) => ({ term: entryTerm }));
    const request = {
      type: 'AppendEntries',
      term,
      prevLogIndex,
      prevLogTerm,
      entries,
      leaderCommit,
    };
    return this.call(from, to, request, { success: true, matchIndex: prevLogIndex + terms.length });
  }

  /** Node 1 is elected in term 1, and commits two entries on all nodes. */
  begin(): void {
    for (const to of [2, 3]) this.askVote(1, to, 1, [0, 0])();
    for (const to of [2, 3]) this.append(1, to, 1, [0, 0], [1, 1])();
    for (const to of [2, 3]) this.append(1, to, 1, [2, 1], [], 2)();
  }
}

/** How a scripted Raft words its messages. */
export interface Program {
  readonly spell?: Spelling;
  readonly names?: RaftNames;
  /** Of the run. The trial has three. */
  readonly nodeCount?: number;
  /** Whether a message of the run arrives. With this, events also identify their messages. */
  readonly arrives?: (body: Body) => boolean;
  /** Is called after the trial. */
  readonly beforeRun?: () => void;
  /** Messages while nothing happens in the first term. */
  readonly rest?: (script: Script) => void;
  /** Messages before each election. */
  readonly prelude?: (script: Script, candidate: NodeId, term: number, end: End) => void;
}

/** The nodes are n1, n2, and so on. */
export function makeRoster(nodeCount = 3): NodeDirectory {
  const findNode = (name: string | number) => Number(/^n(\d)$/.exec(String(name))?.[1]);
  return {
    nodeCount,
    findNode: (name) => (findNode(name) <= nodeCount ? findNode(name) : undefined),
  };
}

/** Learns a program from two terms. */
export function learn({
  spell = (body) => body,
  names = {},
  prelude,
  rest,
}: Program = {}): MessageReading {
  const messages: RawSample['messages'][number][] = [];
  const script = new Script((from, to, body) =>
    messages.push({ from, to, body: spell(body, from, to) }),
  );
  prelude?.(script, 1, 1, [0, 0]);
  script.begin();
  rest?.(script);
  const calmLength = messages.length;
  prelude?.(script, 2, 2, [2, 1]);
  for (const to of [1, 3]) script.askVote(2, to, 2, [2, 1])();
  for (const to of [1, 3]) script.append(2, to, 2, [2, 1], [2], 2)();
  return learnReading({ messages, calmLength, roster: makeRoster() }, names);
}

/** Checks the messages that `play` adds after those of `Script.begin`. All arrive at once. */
export function checkMessages(
  play: (script: Script, restart: (node: NodeId, hasLostPower?: boolean) => void) => void,
  program: Program = {},
): StoreTraceCheck & { readonly lines: readonly TraceLine[] } {
  const { spell = (body) => body, names = {}, nodeCount = 3 } = program;
  const { dialect } = learn(program);
  if (dialect === null) throw new Error('the program was not recognised');
  program.beforeRun?.();
  const lines: TraceLine[] = [];
  const source = new MessageSource(dialect, names, makeRoster(nodeCount), (node, record) => {
    lines.push({ time: lines.length, node, ...record });
  });
  const nodes = Array.from({ length: nodeCount }, (_, i) => i + 1);
  for (const node of nodes) source.started(node);
  let lastId = 0;
  const script = new Script((from, to, body) => {
    const arrive = source.sent(
      from,
      to,
      spell(body, from, to),
      program.arrives && [++lastId, lines.length],
    );
    if (program.arrives?.(body) !== false) arrive();
  });
  script.begin();
  play(script, (node, hasLostPower) => source.started(node, hasLostPower));
  const check = checkObserved(lines, {
    nodes,
    nodeNames: ['a', 'b', 'c', 'd', 'e'],
    hasTrueTime: true,
    isComplete: true,
  });
  return { ...check, lines };
}
