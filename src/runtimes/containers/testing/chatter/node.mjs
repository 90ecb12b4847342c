// Sends a message to each peer every 50 ms over TCP and UDP, and reports over HTTP what it
// received. It leads if it hears no node with a lower name. Counts its starts in a file.
import { createSocket } from 'node:dgram';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { connect, createServer as createTcpServer } from 'node:net';
import { hostname } from 'node:os';

const PERIOD_MS = 50;
const SILENCE_MS = 500;
const PEER_PORT = 7000;
const me = hostname();
const peers = process.env.PEERS.split(' ').filter((name) => name !== me);

const heard = {};
const hear = (what, name, from) => {
  heard[`${what} ${name}`] = {
    count: (heard[`${what} ${name}`]?.count ?? 0) + 1,
    atMs: Date.now(),
    from,
  };
};

const starts = existsSync('/data/starts') ? Number(readFileSync('/data/starts', 'utf8')) + 1 : 1;
writeFileSync('/data/starts', String(starts));
// A file outside of its volumes, which must be saved too.
writeFileSync('/name', me);

createTcpServer((socket) => {
  let name;
  socket.on('error', () => {});
  socket.on('close', () => hear('close', name));
  socket.on('data', (data) => {
    name = data.toString()[0];
    hear('request', name, socket.remoteAddress);
    socket.write(me);
  });
}).listen(PEER_PORT);

// Takes any amount of data, and answers a question mark with its size.
createTcpServer((socket) => {
  socket.on('error', () => {});
  socket.on('data', (data) => {
    if (data.includes('ignore')) socket.pause();
    if (data.includes('?')) socket.write(String(socket.bytesRead));
  });
}).listen(PEER_PORT + 1);

const udp = createSocket('udp4').bind(PEER_PORT);
udp.on('message', (message) => hear('datagram', message.toString()));
udp.on('error', () => {});

for (const peer of peers) {
  let socket;
  setInterval(() => {
    udp.send(me, PEER_PORT, peer, () => {});
    if (socket === undefined || socket.destroyed) {
      socket = connect({ host: peer, port: PEER_PORT });
      socket.on('error', () => {});
      socket.on('connect', () => hear('connect', peer));
      socket.on('close', () => hear('close', peer));
      socket.on('data', () => hear('reply', peer));
    }
    socket.write(me);
  }, PERIOD_MS);
}

createServer((_, response) => {
  const alive = peers.filter(
    (name) => Date.now() - (heard[`request ${name}`]?.atMs ?? 0) < SILENCE_MS,
  );
  const leads = alive.every((name) => name > me);
  response.end(JSON.stringify({ me, leads, starts, heard, nowMs: Date.now() }));
}).listen(8000);

process.on('SIGTERM', () => process.exit(3));
process.stdout.write(`${me} started ${starts} times\n`);
