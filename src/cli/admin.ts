import type { ArgumentsCamelCase, CommandModule, Options } from 'yargs';
import { parseDurationMs } from '../base/duration.ts';
import {
  type AddressedStatus,
  AdminClient,
  findLeader,
} from '../store/server/host/http/admin-client.ts';
import type { AdminOrder, ConfigurationStatus } from '../store/server/protocol.ts';
import { ORDERS, parseAddress, parseNode } from './admin/orders.ts';
import { EXIT_CODES } from './process/exit-codes.ts';
import { print, printJson, tell } from './terminal/print.ts';
import { describeOptions, introduce, JSON_OPTION, listing } from './usage/help.ts';

/** The flags that all subcommands of `admin` share. */
interface AdminArguments {
  readonly at: readonly string[];
  readonly timeout: string;
  readonly json: boolean;
}

const EXIT_REFUSED = 1;

/** The other commands use only the last value of a repeated option. */
const EVERY_ADDRESS = { 'duplicate-arguments-array': true };

const OPTIONS: Readonly<Record<keyof AdminArguments, Options>> = {
  at: {
    type: 'string',
    array: true,
    nargs: 1,
    demandOption: true,
    describe: 'HTTP address (host:port) of a node. To name several nodes, repeat the option',
  },
  timeout: {
    type: 'string',
    default: '10s',
    describe: 'How long to wait for a change to take effect',
  },
  json: JSON_OPTION,
};

const ADMIN_CODES = [
  ['0', 'done'],
  ['1', 'The cluster refused the change.'],
  ['2', 'The change started but did not finish in time.'],
  ['3', 'No node responded.'],
  ['64', 'wrong arguments'],
] as const;

const STATUS = 'Show the leader, the members, and the log position of each node';

const statusCommand: CommandModule<object, AdminArguments> = {
  command: 'status',
  describe: STATUS,
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'admin status --at <host:port> [options]',
      about: `${STATUS}.`,
      example: ['admin', 'status', '--at', '127.0.0.1:7003'],
    }) as never,
  handler: async ({ at, json }) => {
    const seen = await new AdminClient(at.map(parseAddress)).statuses();
    if (json) printJson(seen);
    else for (const line of formatStatus(seen)) print(line);
    if (seen.every(({ status }) => status === null)) process.exitCode = EXIT_CODES.error;
  },
};

const orderCommands = ORDERS.map(
  ({ command, describe, example, orderOf }): CommandModule<object, AdminArguments> => ({
    command,
    describe,
    builder: (yargs) =>
      introduce(yargs, {
        usage: `admin ${command} --at <host:port> [options]`,
        about: `${describe}.`,
        example: ['admin', ...example.split(' '), '--at', '127.0.0.1:7003'],
      }) as never,
    handler: async (args) => {
      await giveOrder(orderOf(positionalsOf(command, args).map(parseNode)), args);
    },
  }),
);

export const adminCommand: CommandModule<object, object> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'admin <command> --at <host:port> [options]',
      about:
        "Inspect the bundled store's cluster during a run in Docker, or change its members or leader. See docker/README.md for how to reach the nodes.",
      example: ['admin', 'status', '--at', '127.0.0.1:7003'],
    })
      .parserConfiguration(EVERY_ADDRESS)
      .command([statusCommand, ...orderCommands] as unknown as CommandModule[])
      .demandCommand(1)
      .options(describeOptions(OPTIONS))
      .epilogue(listing('Exit codes', ADMIN_CODES)),
  handler: () => {},
};

/** The values of a subcommand's positional arguments, in order. */
function positionalsOf(command: string, args: ArgumentsCamelCase<AdminArguments>): string[] {
  const names = [...command.matchAll(/[<[](\w+)/g)].map((match) => match[1] ?? '');
  return names.flatMap((name) => args[name] ?? []).map(String);
}

async function giveOrder(order: AdminOrder, { at, timeout, json }: AdminArguments): Promise<void> {
  const client = new AdminClient(at.map(parseAddress));
  const timeoutMs = parseDurationMs(timeout, '--timeout');
  const reply = await client.order(order);
  if (!reply.ok) {
    const leader = reply.leader === undefined ? '' : `. Node ${reply.leader} is the leader`;
    if (json) printJson(reply);
    else tell(`splitbrain: ${reply.error}: ${reply.message}${leader}`);
    process.exitCode = EXIT_REFUSED;
    return;
  }
  const status = await client.waitUntilDone(order, reply.node, timeoutMs);
  if (status === null) process.exitCode = EXIT_CODES.inconclusive;
  if (json) printJson({ ...reply, isDone: status !== null });
  else if (status === null) {
    print(`Node ${reply.node} has started the change, but it was not done within ${timeout}.`);
  } else {
    print(`Done. Node ${status.node} is the leader; ${formatConfiguration(status.configuration)}`);
  }
}

/**
 * One line for each node and one for the members. The leader knows best who they are; without a
 * leader, the node with the latest configuration.
 */
export function formatStatus(seen: readonly AddressedStatus[]): string[] {
  const lines = seen.map(({ address, status }) => {
    if (status === null) return `${address}  no answer`;
    const { node, role, term, commitIndex, appliedIndex, lastIndex } = status;
    const shownRole = role === 'follower' ? describeMembership(node, status.configuration) : role;
    const indices = `last ${lastIndex}, committed ${commitIndex}, applied ${appliedIndex}`;
    return `${address}  node ${node}, ${shownRole}, term ${term}; ${indices}`;
  });
  const best = findLeader(seen)?.status ?? latest(seen);
  return best === null ? lines : [...lines, formatConfiguration(best.configuration)];
}

/** The members, and whether they are changing. */
function formatConfiguration(configuration: ConfigurationStatus): string {
  const { voters, outgoing, learners, index, isCommitted } = configuration;
  const old = outgoing.length > 0 ? `${outgoing.join(', ')} → ` : '';
  const others = learners.length > 0 ? `; learners ${learners.join(', ')}` : '';
  const state = isCommitted && outgoing.length === 0 ? 'committed' : 'change in progress';
  return `voters ${old}${voters.join(', ')}${others} (entry ${index}, ${state})`;
}

function describeMembership(
  node: number,
  { voters, outgoing, learners }: ConfigurationStatus,
): string {
  if (voters.includes(node) || outgoing.includes(node)) return 'follower';
  return learners.includes(node) ? 'learner' : 'not a member';
}

function latest(seen: readonly AddressedStatus[]) {
  const statuses = seen.flatMap(({ status }) => status ?? []);
  return statuses.sort((a, b) => b.configuration.index - a.configuration.index)[0] ?? null;
}
