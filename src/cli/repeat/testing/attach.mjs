// A debugger for tests: `attach.mjs PORT EXPRESSION resume|leave`. It attaches to that port on
// loopback, waits for the pause, and prints the top frame as a debugger would show it, with the
// value of the expression there.
import { SourceMap } from 'node:module';
import { setTimeout } from 'node:timers/promises';

const [port, expression, ending] = process.argv.slice(2);

async function findUrl() {
  for (let attempt = 0; attempt < 3000; attempt++) {
    const response = await fetch(`http://127.0.0.1:${port}/json/list`).catch(() => null);
    if (response !== null) return (await response.json())[0].webSocketDebuggerUrl;
    await setTimeout(100);
  }
  throw new Error('nothing listens');
}

const socket = new WebSocket(await findUrl());
const waiting = new Map();
const maps = new Map();
const waitFor = (key) => new Promise((resolve) => waiting.set(key, resolve));
socket.onmessage = ({ data }) => {
  const { id, method, params, result } = JSON.parse(data);
  if (method === 'Debugger.scriptParsed') maps.set(params.scriptId, params.sourceMapURL);
  waiting.get(id ?? method)?.(result ?? params);
};
let lastId = 0;
function call(method, params) {
  socket.send(JSON.stringify({ id: ++lastId, method, params }));
  return waitFor(lastId);
}

await new Promise((resolve) => socket.addEventListener('open', resolve));
try {
  const paused = waitFor('Debugger.paused');
  await call('Debugger.enable');
  await call('Runtime.runIfWaitingForDebugger');
  const [{ callFrameId, location, functionName }] = (await paused).callFrames;
  const map = JSON.parse(Buffer.from(maps.get(location.scriptId).split(',')[1], 'base64'));
  const entry = new SourceMap(map).findEntry(location.lineNumber, location.columnNumber);
  const { originalSource: url, originalLine } = entry;
  const text = map.sourcesContent[map.sources.indexOf(url)].split('\n')[originalLine].trim();
  const evaluation = { callFrameId, expression, returnByValue: true };
  const { value } = (await call('Debugger.evaluateOnCallFrame', evaluation)).result;
  process.stdout.write(JSON.stringify({ url, line: originalLine + 1, functionName, text, value }));
  if (ending === 'resume') await call('Debugger.resume');
} finally {
  if (ending !== 'resume') socket.close();
}
