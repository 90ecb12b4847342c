// A correct Raft with what examples/raft-ts leaves out: snapshots, pre-vote, flow control, and
// reads by ReadIndex or lease. It hosts the mistakes that need these. "Thesis" is Ongaro's
// dissertation.

import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Disk } from './disk.ts';
import type { Message } from './messages.ts';
import { Server } from './server.ts';

let server: Server | undefined;

createInterface({ input: process.stdin })
  .on('line', (line) => {
    const message: Message = JSON.parse(line);
    const { src, body } = message;
    if (body.type !== 'init') return server?.handle(message);
    const disk = new Disk(join(process.env.SPLITBRAIN_DATA ?? '.', body.node_id));
    server = new Server(body.node_id, body.node_ids, disk);
    server.outbox.send(src, { type: 'init_ok', in_reply_to: body.msg_id });
  })
  .on('close', () => process.exit());
