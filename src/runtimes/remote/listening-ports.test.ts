import { expect, test } from 'vitest';
import { parseListening, parseSockets } from './listening-ports.ts';

test('distinguishes ports that others can reach from ports that only the node itself can reach', () => {
  const { open, local } = parseListening(
    [
      '00000000:094B', // 0.0.0.0:2379
      '0B00007F:A1B9', // 127.0.0.11, Docker's name server
      '0100007F:1F40', // 127.0.0.1:8000
      '0200A8C0:094C', // 192.168.0.2:2380
      '00000000000000000000000000000000:18EB', // [::]:6379
      '00000000000000000000000001000000:18EC', // [::1]:6380
      '0000000000000000FFFF00000100007F:18ED', // [::ffff:127.0.0.1]:6381
      '0000000000000000FFFF00000200A8C0:1F40', // [::ffff:192.168.0.2]:8000
      '',
    ].join('\n'),
  );
  expect([...open]).toEqual([2379, 2380, 6379, 8000]);
  expect([...local]).toEqual([41_401, 6380, 6381]);
});

test('does the same for the output of ss', () => {
  const { open, local } = parseSockets(`Recv-Q Send-Q Local Address:Port  Peer Address:Port
0      4096         0.0.0.0:2379       0.0.0.0:*
0      4096      127.0.0.11:41401      0.0.0.0:*
0      511                *:6379             *:*
0      511            [::1]:6380          [::]:*
0      50 [::ffff:127.0.0.1]:6381            *:*`);
  expect([...open]).toEqual([2379, 6379]);
  expect([...local]).toEqual([41_401, 6380, 6381]);
});
