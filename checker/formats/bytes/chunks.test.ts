import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { Zip, ZipDeflate, ZipPassThrough, zipSync } from 'fflate';
import { afterAll, expect, test } from 'vitest';
import { readHistoryFile } from '../history-file.ts';
import { readChunks } from './chunks.ts';

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-chunks-'));
afterAll(() => rmSync(folder, { recursive: true }));

const LINE = '{"process":0,"type":"invoke","f":"write","key":"é","value":7}\n';
const BYTES = Buffer.from(LINE);

function writeTestFile(content: Uint8Array, name = 'my history'): string {
  const file = join(folder, name);
  writeFileSync(file, content);
  return file;
}

async function readText(content: Uint8Array): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of readChunks(writeTestFile(content))) chunks.push(chunk);
  return Buffer.concat(chunks).toString();
}

/** Wraps the content in a Zstandard frame with one uncompressed block (RFC 8878). */
function compressZstd(content: Buffer): Buffer {
  const block = (content.length << 3) | 1;
  const header = [0x28, 0xb5, 0x2f, 0xfd, 0x20, content.length, block & 0xff, block >> 8, 0];
  return Buffer.concat([Buffer.from(header), content]);
}

function createTar(content: Buffer): Buffer {
  const header = Buffer.alloc(512);
  header.write('ustar', 257);
  return Buffer.concat([header, content]);
}

/** The output of `bzip2` for the two bytes `a\n`. */
const BZIP2 = Buffer.from(
  '425a6839314159265359633ed6e2000000c100001020002000210082b177245385090633ed6e20',
  'hex',
);

const utf16 = Buffer.from(LINE, 'utf16le');
const bigEndian = Buffer.from(utf16).swap16();

function utf32(mark: string): Buffer {
  const points = Array.from(mark + LINE, (character) => character.codePointAt(0) ?? 0);
  return Buffer.from(Uint32Array.from(points).buffer);
}

test.each<[string, Uint8Array]>([
  ['plain text', BYTES],
  ['gzip', gzipSync(LINE)],
  ['zstd', compressZstd(BYTES)],
  ['a zip archive', zipSync({ 'history.jsonl': BYTES })],
  ['a zip archive of a folder', zipSync({ run: { h: BYTES }, __MACOSX: { h: new Uint8Array(9) } })],
  ['a zip archive of a gzip file', zipSync({ 'history.jsonl.gz': gzipSync(LINE) })],
  ['UTF-16 with a byte order mark', Buffer.concat([Buffer.from([0xff, 0xfe]), utf16])],
  [
    'big-endian UTF-16 with a byte order mark',
    Buffer.concat([Buffer.from([0xfe, 0xff]), bigEndian]),
  ],
  ['UTF-16 in gzip', gzipSync(Buffer.from(`\ufeff${LINE}`, 'utf16le'))],
])('%s is read by its content, whatever its name', async (_, content) => {
  expect(await readText(content)).toBe(LINE);
});

test.each<[string, Uint8Array, string]>([
  ['xz', Buffer.from('\xfd7zXZ\0 and more', 'latin1'), "xz -dc 'FILE' | npx splitbrain check -"],
  ['bzip2', BZIP2, "bzip2 -dc 'FILE' | npx splitbrain check -"],
  ['a tar archive', createTar(BYTES), "mkdir unpacked && tar -C unpacked -xf 'FILE' && npx"],
  ['a tar archive in gzip', gzipSync(createTar(BYTES)), "tar -C unpacked -xf 'FILE'"],
  [
    'an archive of several files',
    zipSync({ a: BYTES, b: BYTES }),
    "such as a and b; unpack it: mkdir unpacked && unzip -d unpacked 'FILE' && npx",
  ],
  ['Latin-1', Buffer.from(LINE, 'latin1'), "iconv -f ISO-8859-1 -t UTF-8 'FILE' | npx splitbrain"],
])('%s is refused with the command that helps', async (_, content, problem) => {
  const file = writeTestFile(content);
  await expect(readHistoryFile(file)).rejects.toThrow(problem.replace('FILE', file));
});

test.each<[string, Uint8Array]>([
  ['UTF-16 without a byte order mark', utf16],
  ['big-endian UTF-16 without a byte order mark', bigEndian],
  ['UTF-32 with a byte order mark', utf32('\ufeff')],
  ['big-endian UTF-32 with a byte order mark', utf32('\ufeff').swap32()],
  ['UTF-32 without a byte order mark', utf32('')],
  ['big-endian UTF-32 without a byte order mark', utf32('').swap32()],
  ['lzma', Buffer.from(']\0\0\x80\0', 'latin1')],
])('%s is refused with its likely cause', async (_, content) => {
  await expect(readText(content)).rejects.toThrow(/UTF-32, in UTF-16 without .* or not text/);
});

test('two zstd files can be read at the same time', async () => {
  const repeat = (byte: string) => `28b52ffd0038${`020010${byte}`.repeat(200)}030010${byte}`;
  const readers = ['61', '62'].map((byte) =>
    readChunks(writeTestFile(Buffer.from(repeat(byte), 'hex'), byte)),
  );
  const read = [Buffer.alloc(0), Buffer.alloc(0)];
  for (let turn = 0; turn < 10; turn++) {
    const { value = Buffer.alloc(0) } = (await readers[turn % 2]?.next()) ?? {};
    read[turn % 2] = Buffer.concat([read[turn % 2], value]);
  }
  expect(read.map((bytes, at) => bytes.equals(Buffer.alloc(201 << 17, 'ab'[at])))).toEqual([
    true,
    true,
  ]);
});

test('zstd that is cut off is refused', async () => {
  const cut = compressZstd(BYTES).subarray(0, -5);
  await expect(readText(cut)).rejects.toThrow('the zstd file is cut off');
});

test.each<[string, (content: Buffer) => Uint8Array]>([
  ['gzip', gzipSync],
  ['zip', (content) => zipSync({ history: content })],
])('%s that is cut off is refused, or read up to there', async (compression, compress) => {
  const lines = Array.from({ length: 30_000 }, (_, value) => LINE.replace('7', `${value}`));
  const compressed = compress(Buffer.from(lines.join('')));
  const file = writeTestFile(compressed.subarray(0, compressed.length * 0.9));
  await expect(readHistoryFile(file)).rejects.toThrow(
    `${file}: the ${compression} file is cut off`,
  );
  const { events, truncated } = await readHistoryFile(file, { allowTruncated: true });
  expect(truncated).toBe(true);
  expect(events.length).toBeGreaterThan(20_000);
  expect(events.map(({ value }) => value)).toEqual(events.map((_, value) => value));
});

/** An archive as a program writes it to a pipe: the sizes come after the data. */
function streamZip(entry: ZipPassThrough | ZipDeflate, content: string): Buffer {
  const chunks: Uint8Array[] = [];
  const zip = new Zip((_, chunk) => chunks.push(chunk));
  zip.add(entry);
  entry.push(Buffer.from(content), true);
  zip.end();
  return Buffer.concat(chunks);
}

test.each(['\x01\x02', '\x03\x04', '\x05\x06', '\x07\x08'])(
  'an intact zip is read although its data have the signature PK%j',
  async (signature) => {
    const text = `${LINE.repeat(20)}PK${signature}${LINE.repeat(20)}`;
    for (const entry of [new ZipPassThrough('h'), new ZipDeflate('h', { level: 0 })])
      expect(await readText(streamZip(entry, text))).toBe(text);
  },
);

test('an intact zip is read with zeros after it, and with any name inside', async () => {
  expect(await readText(Buffer.concat([zipSync({ h: BYTES }), Buffer.alloc(9000)]))).toBe(LINE);
  expect(await readText(zipSync({ '../runs\\h': BYTES }))).toBe(LINE);
});

test.each([
  ['a password', 1, 8, 'has a password; unpack it: unzip -p'],
  ['AES', 1, 99, 'has a password; unpack it: 7z x -so'],
  ['bzip2', 0, 12, 'is not compressed with Deflate; unpack it: unzip -p'],
  ['LZMA', 0, 14, 'is not compressed with Deflate; unpack it: 7z x -so'],
])('a zip with %s is refused with the command that unpacks it', async (_, flags, method, fix) => {
  const zip = Buffer.from(zipSync({ h: BYTES }));
  for (const at of [6, zip.indexOf('PK\x01\x02') + 8]) {
    zip.writeUInt16LE(flags, at);
    zip.writeUInt16LE(method, at + 2);
  }
  await expect(readText(zip)).rejects.toThrow(`${fix} '${join(folder, 'my history')}' | npx`);
});

/** The output of `zstd --check` for the two bytes `a\n`. */
const CHECKED = Buffer.from('28b52ffd0458110000610a55c8cc1e', 'hex');
const SKIPPABLE = Buffer.from('502a4d180100000000', 'hex');

test('zeros after gzip and skippable frames of zstd are no content', async () => {
  expect(await readText(Buffer.concat([gzipSync(LINE), Buffer.alloc(200_000)]))).toBe(LINE);
  expect(await readText(Buffer.concat([SKIPPABLE, CHECKED, SKIPPABLE, compressZstd(BYTES)]))).toBe(
    `a\n${LINE}`,
  );
});

function withOtherByte(compressed: Uint8Array, text: string): Buffer {
  const changed = Buffer.from(compressed);
  changed.write('b', changed.indexOf(text));
  return changed;
}

test.each<[string, Uint8Array]>([
  ['gzip', withOtherByte(gzipSync(LINE, { level: 0 }), 'write')],
  ['gzip', Buffer.concat([gzipSync(LINE), Buffer.alloc(100_000), gzipSync(LINE)])],
  ['zip', withOtherByte(zipSync({ history: BYTES }, { level: 0 }), 'write')],
  ['zstd', withOtherByte(CHECKED, 'a\n')],
])('a damaged %s file is refused', async (compression, content) => {
  await expect(readText(content)).rejects.toThrow(`the ${compression} file is damaged`);
});

test('zstd is unpacked one block at a time, and a huge window is refused', async () => {
  // Each block repeats one byte 131,072 times.
  const frame = (window: string) =>
    Buffer.from(`28b52ffd00${window}${'02001061'.repeat(60_000)}`, 'hex');
  const before = process.memoryUsage().arrayBuffers;
  for await (const _ of readChunks(writeTestFile(frame('38')))) {
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(2 ** 26);
    break;
  }
  await expect(readText(frame('a0'))).rejects.toThrow('larger than 128 MiB');
});
