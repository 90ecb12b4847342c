import { acceptedAppend } from './messages.ts';
import { TestServer, type TestServerOptions } from './server.ts';

/** These servers report that they have the leader's whole log. */
export function acknowledge(server: TestServer, ...from: readonly number[]): void {
  const { term, lastIndex } = server.raft;
  for (const id of from) server.receive(id, acceptedAppend(term, lastIndex));
}

/** The leader's whole log is now on its own disk and on the disks of these servers. */
export function settle(server: TestServer, ...from: readonly number[]): void {
  server.flush();
  server.sync();
  acknowledge(server, ...from);
}

/** Creates a leader with a committed no-op and with these learners, which have its whole log. */
export function makeLeader(
  learners: readonly number[] = [],
  options: TestServerOptions = {},
): TestServer {
  const server = new TestServer(options).lead();
  const others = (options.members ?? [1, 2, 3]).filter((id) => id !== 1);
  settle(server, ...others);
  for (const node of learners) {
    server.raft.changeMembership({ type: 'addLearner', node });
    settle(server, ...others, ...learners);
  }
  return server.clearEffects();
}

/**
 * The configurations that the server has written to its log since the last `clearEffects()`, as
 * text.
 */
export function configurationsOf(server: TestServer): string[] {
  return server
    .effectsOf('persist')
    .flatMap(({ entries }) => entries)
    .flatMap(({ configuration }) => {
      if (configuration === undefined) return [];
      const { outgoing, voters, learners } = configuration;
      const before = outgoing.length > 0 ? `${outgoing.join()} -> ` : '';
      return [`${before}${voters.join()}${learners.length > 0 ? ` + ${learners.join()}` : ''}`];
    });
}
