import type { NodeId } from '../../base/network.ts';
import { checkObserved, type StoreTraceCheck } from '../check-traces.ts';
import type { TraceLine } from '../events.ts';
import { type Dialect, learnDialect } from '../sources/dialect.ts';
import { type FieldNames, MessageReader } from '../sources/message-fields.ts';
import { MessageSource } from '../sources/message-source.ts';

type Body = Readonly<Record<string, unknown>>;
type End = readonly [index: number, term: number];
type Send = (from: NodeId, to: NodeId, body: Body) => void;

/** Rewrites a message with the names of Figure 2 and Maelstrom's ids into another form. */
export type Spelling = (body: Body) => Body;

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
    const entries = terms.map((one) => ({ term: one }));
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

export interface Program {
  readonly spell?: Spelling;
  readonly fieldNames?: FieldNames;
  /** Messages before the first election. */
  readonly prelude?: (script: Script) => void;
}

export function learn({
  spell = (body) => body,
  fieldNames = {},
  prelude,
}: Program = {}): Dialect | null {
  const reader = new MessageReader(fieldNames);
  const sample: Parameters<typeof learnDialect>[0][number][] = [];
  const script = new Script((from, to, body) =>
    sample.push({ ...reader.read(spell(body)), from, to }),
  );
  prelude?.(script);
  script.begin();
  script.askVote(2, 3, 2, [2, 1]);
  return learnDialect(sample);
}

/** Checks the messages that `play` adds after those of `Script.begin`. All arrive at once. */
export function checkMessages(
  play: (script: Script, restart: (node: NodeId, hasLostPower?: boolean) => void) => void,
  program: Program = {},
): StoreTraceCheck {
  const { spell = (body) => body, fieldNames = {} } = program;
  const dialect = learn(program);
  if (dialect === null) throw new Error('the program was not recognised');
  const lines: TraceLine[] = [];
  const source = new MessageSource(dialect, new MessageReader(fieldNames), (node, record) => {
    lines.push({ time: lines.length, node, ...record });
  });
  const nodes = [1, 2, 3];
  for (const node of nodes) source.started(node);
  const script = new Script((from, to, body) => source.sent(from, to, spell(body))());
  script.begin();
  play(script, (node, hasLostPower) => source.started(node, hasLostPower));
  return checkObserved(lines, {
    nodes,
    nodeNames: ['a', 'b', 'c'],
    hasTrueTime: true,
    isComplete: true,
  });
}
