import { createServer } from 'node:http';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { listen } from '../store/server/host/network/listen.ts';
import { freePort } from '../store/server/host/network/testing/free-port.ts';
import { type RunningNode, runNode } from '../store/server/host/node.ts';
import { Server } from '../store/server/server.ts';
import { temporaryFolder } from './testing/command.ts';
import { commandHere } from './testing/command-here.ts';

const ALL = [1, 2, 3, 4, 5];
const MEMBERS = [1, 2, 3];
const DONE = { exitCode: 0, stderr: '' };

let folder: ReturnType<typeof temporaryFolder>;
let nodes: Map<number, RunningNode>;

/** Three members and two nodes that can join, all in this process. */
beforeEach(async () => {
  folder = temporaryFolder();
  nodes = new Map();
  const ports = new Map<number, number>();
  for (const id of ALL) ports.set(id, await freePort());
  for (const id of ALL) {
    const others = ALL.filter((other) => other !== id);
    const address = (other: number) => ({ host: '127.0.0.1', port: ports.get(other) ?? 0 });
    const times = { electionTimeoutMs: 1000, heartbeatMs: 100, reads: 'index' as const };
    const node = await runNode(
      {
        server: { id, members: MEMBERS, nodes: ALL, ...times },
        peers: new Map(others.map((other) => [other, address(other)])),
        ports: { peer: ports.get(id) ?? 0, client: 0, http: 0 },
        host: '127.0.0.1',
        dataFolder: join(folder.path, `${id}`),
        traceFile: null,
      },
      (host, config) => new Server(host, config),
      (reason) => {
        throw new Error(reason);
      },
    );
    nodes.set(id, node);
  }
});

afterEach(async () => {
  for (const node of nodes.values()) await node.stop();
  folder.remove();
});

const addressOf = (id: number) => `127.0.0.1:${nodes.get(id)?.ports.http}`;
const everywhere = () => ALL.flatMap((id) => ['--at', addressOf(id)]);
const admin = (...args: readonly string[]) => commandHere('admin', ...args, ...everywhere());

/** Gives an order again while it is refused because a learner still catches up. */
async function whenCaughtUp(...args: readonly string[]) {
  for (;;) {
    const ended = await admin(...args);
    if (!ended.stderr.includes('not_caught_up')) return ended;
  }
}

/**
 * Waits for a leader that has committed the first entry of its term. Before that, it refuses
 * orders.
 */
async function leader(): Promise<number> {
  for (let attempt = 0; attempt < 1000; attempt++) {
    for (const [id, node] of nodes) {
      const { role, commitIndex, lastIndex } = node.status();
      if (role === 'leader' && commitIndex === lastIndex) return id;
    }
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
  throw new Error('no leader was elected');
}

describe('splitbrain admin', () => {
  it('moves a cluster to other nodes, and shows it', async () => {
    await leader();
    for (const id of ['4', '5']) {
      expect(await admin('add-learner', id)).toMatchObject(DONE);
    }
    expect((await whenCaughtUp('promote', '4')).stdout).toMatch(
      /^Done\. Node \d is the leader; voters 1, 2, 3, 4; learners 5 \(entry/,
    );
    const old = await leader();
    const [kept, removed] = MEMBERS.filter((id) => id !== old);
    expect(await admin('remove', `${removed}`)).toMatchObject(DONE);
    expect(await whenCaughtUp('change', `${kept}`, '4', '5')).toMatchObject(DONE);
    const { stdout } = await admin('status');
    expect(stdout).toMatch(/node 4, (leader|follower), term \d+;/);
    expect(stdout).toMatch(new RegExp(`node ${old}, not a member`));
    expect(stdout).toMatch(new RegExp(`voters ${kept}, 4, 5 \\(entry \\d+, committed\\)$`));
    expect(await admin('add-learner', `${old}`)).toMatchObject(DONE);
  });

  it('transfers leadership', async () => {
    const old = await leader();
    const to = MEMBERS.find((id) => id !== old) ?? 0;
    const { exitCode, stdout } = await admin('transfer', `${to}`);
    expect({ exitCode, stdout }).toMatchObject({ exitCode: 0 });
    expect(stdout).toMatch(new RegExp(`^Done\\. Node ${to} is the leader`));
  });

  it('says why the cluster refuses a change, with exit code 1', async () => {
    const leads = await leader();
    const refused = await admin('promote', '4');
    expect(refused).toMatchObject({ exitCode: 1, stdout: '' });
    expect(refused.stderr.replace(/Node \d/, 'Node N')).toMatchInlineSnapshot(
      `"splitbrain: not_learner: node 4 is not a learner; add it as one first, so that it gets the log. Node N is the leader"`,
    );
    const other = MEMBERS.find((id) => id !== leads) ?? 0;
    const { stderr } = await commandHere('admin', 'remove', '3', '--at', addressOf(other));
    expect(stderr).toMatch(new RegExp(`not_leader: .*\\. Node ${leads} is the leader$`));
    const json = await admin('add-learner', '9', '--json');
    expect(JSON.parse(json.stdout)).toMatchObject({ ok: false, error: 'unknown_node' });
  });

  it('does not promote a learner that is down', async () => {
    await leader();
    await nodes.get(4)?.stop();
    expect(await admin('add-learner', '4')).toMatchObject({ exitCode: 0 });
    const lagging = await admin('promote', '4');
    expect(lagging).toMatchObject({ exitCode: 1 });
    expect(lagging.stderr).toMatch(/^splitbrain: not_caught_up: /);
  });

  it('ends with exit code 2 if a change started but was not done in time', async () => {
    const status = { ...nodes.get(await leader())?.status(), role: 'leader' };
    // Accepts every request, but does nothing.
    const idle = createServer((request, response) => {
      response.end(JSON.stringify(request.method === 'POST' ? { ok: true, node: 1 } : status));
    });
    const port = await listen(idle, { host: '127.0.0.1', port: 0 });
    const at = ['--at', `127.0.0.1:${port}`, '--timeout', '200ms'];
    const { exitCode, stdout } = await commandHere('admin', 'add-learner', '4', ...at);
    expect(exitCode).toBe(2);
    expect(stdout).toMatchInlineSnapshot(
      `"Node 1 has started the change, but it was not done within 200ms."`,
    );
    idle.close();
  });

  it('ends with exit code 3 if no node answers', async () => {
    await nodes.get(4)?.stop();
    const { exitCode, stdout } = await commandHere('admin', 'status', '--at', addressOf(4));
    expect(exitCode).toBe(3);
    expect(stdout.replace(addressOf(4), '<address>')).toMatchInlineSnapshot(
      `"<address>  no answer"`,
    );
  });

  it('refuses a name instead of the number of a node, with exit code 64', async () => {
    const { exitCode, stderr } = await admin('remove', 'n3');
    expect(exitCode).toBe(64);
    expect(stderr).toMatchInlineSnapshot(
      `"splitbrain: 'n3' is not the number of a node. Write a number from 1, such as 3."`,
    );
  });
});
