// A key-value store for the tests of ProgramCluster. n1 has the data, the others ask it. Words
// after the file name:
//   disk    n1 keeps its data in a file
//   timer   each node saves its data every 20 s, and never reads it: a bug, unless with `service`
//   counts  the same after each 20 operations
//   chats   sends n1 a message every 5 s
//   drowsy  ignores the first question about the leader
//   leads   answers which node leads
//   yields  hands leadership to a node that is asked to lead
//   quits   ends when it gets a message that it does not know
//   text    prints a line that is no message when it starts
//   exits   ends when it is told to start
//   set     knows nothing of keys, only the workload g-set
//   bcast   knows only the workload broadcast, and answers reads only if it was told its neighbours
//   strays  sends a message to a node that does not exist
//   refers  lets n1 answer clients itself
//   typed   ends when it is told to compare with something else than a number
//   service keeps its data in Maelstrom's service lin-kv
//   stale   each node remembers what it has read, and answers with that: a bug
//   alone   each node runs transactions on its own data: a bug
//   dies    ends when it is told to write 13
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

const has = (word) => process.argv.includes(word);
const file = join(process.env.SPLITBRAIN_DATA, 'data.json');
const data = new Map(has('disk') && existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : []);
const elements = new Set();
/** Requests that were passed to n1, by their new number. */
const passed = new Map();
let me;
let nodes = [];
let leader = 'n1';
let lastId = 0;
let operations = 0;
let questions = 0;

const print = (line) => process.stdout.write(`${line}\n`);
const send = (dest, body, src = me) => print(JSON.stringify({ src, dest, body }));

const save = () => writeFileSync(file, JSON.stringify([...data]));

if (has('timer')) setInterval(save, 20_000);
if (has('chats')) setInterval(() => me !== 'n1' && send('n1', { type: 'follow', leader }), 5000);
if (has('text')) print('Starting …');

function step([f, key, element]) {
  if (!Number.isInteger(key)) throw new Error('keys are integers');
  if (f === 'append') data.set(key, [...(data.get(key) ?? []), element]);
  return [f, key, f === 'r' ? (data.get(key) ?? null) : element];
}

function handle({ src, body }) {
  const { type, key, value, from, to, msg_id, in_reply_to } = body;
  const reply = (answer) => send(src, { ...answer, in_reply_to: msg_id });
  if (passed.has(in_reply_to)) {
    const asked = passed.get(in_reply_to);
    if (type === 'read_ok') data.set(asked.key, value);
    return send(asked.src, { ...body, in_reply_to: asked.id });
  }
  if (type === 'init') {
    me = body.node_id;
    nodes = body.node_ids;
    if (has('exits')) {
      process.stderr.write('no licence\n');
      process.exit(4);
    }
    if (has('strays')) send('n9', { type: 'hello' });
    return reply({ type: 'init_ok' });
  }
  if (has('typed') && type === 'cas' && typeof from !== 'number') throw new Error('no number');
  if (has('dies') && value === 13) throw new Error('13 is unlucky');
  if (has('counts') && key !== undefined && ++operations % 20 === 0) save();
  if (has('drowsy') && type === 'leads' && ++questions === 1) return;
  if (type === 'leads' && has('leads')) return reply({ type: 'leads_ok', value: me === leader });
  if (type === 'lead' && has('yields')) {
    for (const node of nodes) send(node, { type: 'follow', leader: me });
    return reply({ type: 'lead_ok' });
  }
  if (type === 'follow') {
    leader = body.leader;
    return;
  }
  if (type === 'txn') {
    if (me !== 'n1' && !has('alone')) return send('n1', body, src);
    return reply({ type: 'txn_ok', txn: body.txn.map(step) });
  }
  if (has('bcast')) {
    if (type === 'topology') passed.set('neighbours', body.topology[me]);
    if (type === 'topology') return reply({ type: 'topology_ok' });
    if (type === 'read' && passed.has('neighbours'))
      return reply({ type: 'read_ok', messages: [] });
  }
  if (has('set')) {
    if (type === 'add') elements.add(body.element);
    if (type === 'add') return reply({ type: 'add_ok' });
    if (type === 'read') return reply({ type: 'read_ok', value: [...elements] });
  } else if (['read', 'write', 'cas'].includes(type)) {
    if (has('service')) {
      passed.set(++lastId, { src, id: msg_id, key });
      return send('lin-kv', { ...body, msg_id: lastId });
    }
    if (me !== 'n1') {
      if (has('stale') && type === 'read' && data.has(key)) {
        return reply({ type: 'read_ok', value: data.get(key) });
      }
      if (has('refers')) return send('n1', body, src);
      passed.set(++lastId, { src, id: msg_id, key });
      return send('n1', { ...body, msg_id: lastId });
    }
    if (type !== 'write' && !data.has(key)) return reply({ type: 'error', code: 20 });
    if (type === 'read') return reply({ type: 'read_ok', value: data.get(key) });
    if (type === 'cas' && data.get(key) !== from) return reply({ type: 'error', code: 22 });
    data.set(key, type === 'cas' ? to : value);
    if (has('disk')) save();
    return reply({ type: `${type}_ok` });
  }
  if (has('quits')) throw new Error(`unknown message ${type}`);
  return reply({ type: 'error', code: 10 });
}

createInterface({ input: process.stdin }).on('line', (line) => handle(JSON.parse(line)));
