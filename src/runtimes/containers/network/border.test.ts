import { expect, test, vi } from 'vitest';
import { Border } from './border.ts';

/** The name server was asked for two names. */
const sidecar = { run: async () => '172.18.0.2 gone.localhost\n172.18.0.2 other.test', close() {} };
const host = {
  service: 'n1',
  holder: 'h',
  container: 'c',
  network: 'n',
  names: [],
  isInternal: false,
  address: '172.18.0.2',
};
const bridge = { range: '172.18.0.0/16', gateway: '172.18.0.1', toxiproxy: '', hosts: [host] };
const ownCopy = {
  ports: [{ port: 27_401, protocol: 'tcp', service: 'n1', target: 80 }],
  addresses: ['172.19.0.2', 'fd00::2'],
};

test('where only a container knows this machine, the own copy is refused there before any list', async () => {
  const runIn = vi.fn(async () => '');
  const outside = ['host.docker.internal', '172.19.0.0/16'].map((host) => ({ host, port: null }));
  const askEngine = async () => '192.168.5.2 host.docker.internal\n';
  await new Border(bridge, { outside, ownCopy, askEngine }, { runIn, sidecar }).close();
  const commands = runIn.mock.calls.join('\n');
  expect(commands).toContain("echo '192.168.5.2 host.docker.internal' >>/etc/hosts");
  expect(commands.match(/^ip daddr (192\.168\.5|172\.19|fd00).*/gm)).toEqual([
    'ip daddr 192.168.5.2 tcp dport { 27401 } goto own_copy',
    'ip daddr 172.19.0.2 goto own_copy',
    'ip daddr 192.168.5.2 goto allowed',
    'ip daddr 172.19.0.0/16 goto allowed',
  ]);
});

test('a listed name that a service could not look up is reported as such', async () => {
  const policy = {
    outside: [{ host: 'gone.localhost', port: null }],
    ownCopy,
    askEngine: async () => '',
  };
  const border = new Border(bridge, policy, { runIn: async () => '{}', sidecar });
  expect(await border.listConnections()).toEqual([
    { from: 'n1', address: 'gone.localhost', refusal: 'no address' },
    { from: 'n1', address: 'other.test', refusal: 'not listed' },
  ]);
});
