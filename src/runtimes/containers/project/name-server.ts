/**
 * In a sealed run, Docker passes the lookups that it cannot answer to a name server of ours, which
 * knows no name. Refusing them would make each wait for its timeout, and would not show the names.
 */

/**
 * Holders send their lookups here, and a rule redirects them. The range is reserved for examples.
 */
export const NAME_SERVER_ADDRESS = '192.0.2.53';

/** Answers "no such name", and prints who asked for an IPv4 address, and for which name. */
export const NAME_SERVER_PROGRAM = `const printed = new Set();
const socket = require('node:dgram').createSocket('udp4').on('error', () => {}).bind(53);
socket.on('message', (query, { address, port }) => {
  const labels = [];
  let at = 12;
  for (; query[at] > 0; at += query[at] + 1) labels.push(query.toString('latin1', at + 1, at + 1 + query[at]));
  if (query.length < at + 5) return;
  const line = address + ' ' + labels.join('.').toLowerCase().replace(/[^\\w.-]/g, '?');
  if (query.readUInt16BE(at + 1) === 1 && printed.size < 100 && !printed.has(line)) {
    printed.add(line);
    console.log(line);
  }
  const answer = query.subarray(0, at + 5).fill(0, 6, 12);
  answer.writeUInt16BE(0x8183, 2);
  socket.send(answer, port, address);
});`;
