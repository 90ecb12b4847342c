import { expect, test } from 'vitest';
import { findCloggedPorts } from './send-queues.ts';

test('a node that does not read clogs a stream, but a gateway that waits for Toxiproxy does not', async () => {
  const table = `0: 020012AC:9C40 030012AC:EE48 01 00010000:00000000
    1: 020012AC:9C41 020012AC:EE49 01 00010000:00000000`;
  expect([...(await findCloggedPorts({ run: async () => table })).remote]).toEqual([61_000]);
});
