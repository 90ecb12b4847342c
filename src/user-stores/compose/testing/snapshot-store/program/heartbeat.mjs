/**
 * Tells a replica when the heartbeats of the primary have stopped. It runs in a thread of its own,
 * so that a slow disk or many requests do not look like a cut.
 */
import { connect, createServer } from 'node:net';
import { parentPort } from 'node:worker_threads';

const { PRIMARY } = process.env;
const PORT = 7001;
const BEAT_MS = 200;
const SILENCE_MS = 2000;
let silence;

function listen() {
  connect(PORT, PRIMARY)
    .on('data', () => {
      clearTimeout(silence);
      silence = setTimeout(() => parentPort.postMessage('cut off'), SILENCE_MS);
    })
    .on('error', () => {})
    .on('close', () => setTimeout(listen, BEAT_MS));
}

function beat(socket) {
  const timer = setInterval(() => socket.write('.'), BEAT_MS);
  socket.on('error', () => {}).on('close', () => clearInterval(timer));
}

if (PRIMARY === undefined) createServer({ noDelay: true }, beat).listen(PORT);
else listen();
