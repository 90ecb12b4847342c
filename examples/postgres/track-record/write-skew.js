// Starts PostgreSQL in a container, tries a write skew under SERIALIZABLE, and prints the history.
//   node write-skew.js [VERSION] [TRANSACTIONS IN BETWEEN] | npx splitbrain check - --consistency
//   serializable
import { execFileSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { Recorder } from 'splitbrain/checker';
import { connect, setup } from '../client.js';

const [version = '18.6', between = '1500'] = process.argv.slice(2);
const node = await startServer();
const slow = await connect(node);
const fast = await connect(node);
const recorder = new Recorder();
const other = recorder.wrap(fast);

/** Everything else happens between the two operations of the slow transaction. */
async function* interrupted([read, append]) {
  yield read;
  await other.transact([
    ['r', 'y', null],
    ['append', 'x', 1],
  ]);
  for (let n = 0; n < Number(between); n++) await other.transact([['append', `other-${n}`, 1]]);
  yield append;
}

await recorder
  .wrap({ transact: (operations) => slow.transact(interrupted(operations)) })
  .transact([
    ['r', 'x', null],
    ['append', 'y', 2],
  ])
  .catch((error) => {
    if (!error.definite) throw error;
  });
await Promise.all([slow.close(), fast.close()]);
for (const event of recorder) process.stdout.write(`${JSON.stringify(event)}\n`);

async function startServer() {
  const docker = (...words) => execFileSync('docker', words, { encoding: 'utf8' }).trim();
  const options = ['--publish', '127.0.0.1::5432', '--env', 'POSTGRES_HOST_AUTH_METHOD=trust'];
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(3));
  const container = docker('run', '--detach', ...options, `postgres:${version}`);
  process.on('exit', () => docker('rm', '--force', '--volumes', container));
  const [host, port] = docker('port', container, '5432').split(':');
  const server = { host, port: Number(port), settings: { isolation: 'serializable' } };
  for (let attempt = 1; ; attempt++) {
    try {
      await setup(server);
      return server;
    } catch (error) {
      if (attempt === 300) throw error;
      await sleep(200);
    }
  }
}
