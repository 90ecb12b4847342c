import { expect, test } from 'vitest';
import { findCloggedPorts } from './sockets.ts';

test('a node that does not read clogs a stream, but a gateway that waits for Toxiproxy does not', async () => {
  const table = `0: 020012AC:9C40 030012AC:EE48 01 00010000:00000000
    1: 020012AC:9C41 020012AC:EE49 01 00010000:00000000`;
  expect([...(await findCloggedPorts({ run: async () => table })).remote]).toEqual([61_000]);
});

test('a few bytes are a backlog only if their receiver has no room, or has dropped them', async () => {
  const table = `0: 020012AC:9C40 030012AC:0001 01 00000100:00000000 04:00000010 00000000
    1: 020012AC:9C41 030012AC:0002 01 00000100:00000000 01:00000010 00000002
    2: 020012AC:9C42 030012AC:0003 01 00000100:00000000 01:00000010 00000000`;
  const find = async (hasAnyBacklog: boolean) => [
    ...(await findCloggedPorts({ run: async () => table }, hasAnyBacklog)).remote,
  ];
  expect(await find(true)).toEqual([1, 2]);
  expect(await find(false)).toEqual([]);
});
