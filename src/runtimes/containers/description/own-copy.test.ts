import { expect, test } from 'vitest';
import type { PortMapping } from '../project/read-project.ts';
import { listPublishedPorts } from './own-copy.ts';

test.each<[PortMapping, string[]]>([
  [{ host_ip: '127.0.0.1', published: '7001', target: 6379 }, ['127.0.0.1 7001 6379']],
  [{ published: '7001-7002', target: 6379 }, [' 7001 6379', ' 7002 6379']],
  ['127.0.0.1:7001:6379/tcp', ['127.0.0.1 7001 6379']],
  ['[::1]:7001:6379', ['::1 7001 6379']],
  ['7001-7002:8001-8002', [' 7001 8001', ' 7002 8002']],
  ['53:53/udp', [' 53 53']],
  ['127.0.0.1::6379', []],
  [{ target: 6379 }, []],
  [6379, []],
])('%j publishes %j', (mapping, expected) => {
  const published = listPublishedPorts({ services: { db: { ports: [mapping] }, other: {} } });
  expect(published.map(({ address = '', port, target }) => `${address} ${port} ${target}`)).toEqual(
    expected,
  );
});
