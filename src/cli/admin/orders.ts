import { UsageError } from '../../base/errors.ts';
import type { AdminOrder, NodeId } from '../../store/server/protocol.ts';

/** A subcommand of `admin` that changes a cluster. */
interface OrderCommand {
  /** The subcommand with its arguments. */
  readonly command: string;
  readonly describe: string;
  readonly example: string;
  orderOf(nodes: readonly NodeId[]): AdminOrder;
}

export const ORDERS: readonly OrderCommand[] = [
  {
    command: 'add-learner <node>',
    describe: 'Add a node that receives the log but does not vote',
    example: 'add-learner 4',
    orderOf: ([node = 0]) => ({ type: 'addLearner', node }),
  },
  {
    command: 'promote <node>',
    describe: 'Promote a learner to voter once it has caught up',
    example: 'promote 4',
    orderOf: ([node = 0]) => ({ type: 'promote', node }),
  },
  {
    command: 'remove <node>',
    describe: 'Remove a voter or a learner',
    example: 'remove 3',
    orderOf: ([node = 0]) => ({ type: 'remove', node }),
  },
  {
    command: 'replace <voter> <learner>',
    describe: 'Remove a voter and promote a learner in its place',
    example: 'replace 3 4',
    orderOf: ([node = 0, by = 0]) => ({ type: 'replace', node, by }),
  },
  {
    command: 'change <nodes..>',
    describe: 'Make these nodes the only voters; new ones become learners first',
    example: 'change 1 2 4',
    orderOf: (nodes) => ({ type: 'setVoters', voters: [...new Set(nodes)] }),
  },
  {
    command: 'transfer [node]',
    describe: 'Hand leadership to a node (default: the one with the longest log)',
    example: 'transfer 2',
    orderOf: ([to = null]) => ({ type: 'transfer', to }),
  },
];

/**
 * Parses the number of a node.
 *
 * @throws UsageError if the text is not the number of a node
 */
export function parseNode(text: string): NodeId {
  const node = Number(text);
  if (Number.isInteger(node) && node >= 1) return node;
  throw new UsageError(`'${text}' is not the number of a node. Write a number from 1, such as 3.`);
}

/**
 * Checks that a text is a host:port address.
 *
 * @throws UsageError if the text is not a host:port address
 */
export function parseAddress(text: string): string {
  const port = Number(/^[^\s/:][^\s/]*:(\d{1,5})$/.exec(text)?.[1] ?? 0);
  if (port >= 1 && port <= 65_535) return text;
  throw new UsageError(`--at: '${text}' is not a host:port address, such as 127.0.0.1:7003`);
}
