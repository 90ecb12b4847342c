import type { Completion, Invocation, Session } from '../../../../workloads/workload.ts';
import { UsageError } from '../../../base/errors.ts';
import { type NodeId, nodeName } from '../../../base/network.ts';
import { ERROR_CODES, isError, type MessageBody } from '../../common/maelstrom-messages.ts';
import { toCompletion, toRequest, withoutReply } from '../maelstrom/operations.ts';

/** The two names of the workload that can do without a `cas` from null. */
const REGISTERS = ['register', 'lin-kv'];

/** How a request ended: with a reply, or with the reason why there is none. */
export type ProgramAnswer =
  /** `text` is the reply as the node printed it. */
  | { readonly reply: MessageBody; readonly text: string }
  /** `isSent` is false if the request certainly never reached the node. */
  | { readonly error: string; readonly isSent: boolean };

/** How one client reaches the nodes of a program. */
export interface ProgramSessionOptions {
  readonly workload: string;
  /** Of nodes 1, 2, and so on. */
  readonly names: readonly string[];
  readonly home: NodeId;
  readonly isPinned: boolean;
  request(node: NodeId, body: MessageBody): Promise<ProgramAnswer>;
}

/**
 * One process of the history. It never repeats a request, because the first one may have been done.
 */
export class ProgramSession implements Session {
  readonly #options: ProgramSessionOptions;
  #node: NodeId;

  constructor(options: ProgramSessionOptions) {
    this.#options = options;
    this.#node = options.home;
  }

  async invoke(operation: Invocation): Promise<Completion> {
    const { workload, isPinned, names, request } = this.#options;
    const node = this.#node;
    if (REGISTERS.includes(workload) && comparesWithNull(operation)) {
      return { type: 'fail', value: operation.value, error: 'not sent: compares with null', node };
    }
    const answer = await request(node, toRequest(workload, operation));
    const completion = this.#complete(operation, answer, node);
    const isAnswer = completion.type === 'ok' || completion.error === 'mismatch';
    if (!isAnswer && !isPinned) this.#node = (node % names.length) + 1;
    return { ...completion, node };
  }

  #complete(operation: Invocation, answer: ProgramAnswer, node: NodeId): Completion {
    if ('reply' in answer) {
      const { workload, names } = this.#options;
      if (comparesWithNull(operation) && isError(answer.reply, ERROR_CODES.keyDoesNotExist)) {
        throw new UsageError(
          `--workload: '${workload}' creates each key with a 'cas' from null, but ${nodeName(node, names)} answers that ` +
            'the key does not exist. Choose the workload register.',
        );
      }
      return toCompletion(workload, operation, answer.reply, nodeName(node, names), answer.text);
    }
    const { error, isSent } = answer;
    return isSent
      ? withoutReply(operation, error)
      : { type: 'fail', value: operation.value, error };
  }
}

/** Maelstrom never does this, and many programs end or fall silent when a number is missing. */
function comparesWithNull({ f, value }: Invocation): boolean {
  return f === 'cas' && Array.isArray(value) && value[0] === null;
}
