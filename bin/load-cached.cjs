/**
 * Loads the script of the usual `check`, with the code that V8 has compiled in an earlier call. A
 * cache only saves time.
 */
const { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } = require('node:fs');
const { dirname, join } = require('node:path');
const { pathToFileURL } = require('node:url');
const { Script } = require('node:vm');
const { crc32 } = require('node:zlib');

/** The length of the checksum at the end of a cache. */
const SUM_BYTES = 4;

const file = join(__dirname, '../dist/bundle/check-script.js');
const source = readFileSync(file, 'utf8');
// V8 would accept the cache of any other source of the same length, so the name has the hash from
// the first line.
const name = `${source.slice(2, source.indexOf('*/'))}-${process.version}-${process.arch}`;
const cache = join(dirname(file), '.cache', name);
const cachedData = readCache();
const script = new Script(source, { filename: file, cachedData });
const own = { exports: {} };
script.runInThisContext()(own, require, pathToFileURL(file).href, (module) => import(module));

/** As in `src/cli/check/quick-start.ts`. */
exports.checkQuickly = async (args) => {
  const isDone = await own.exports.checkQuickly(args);
  // By now, the functions that a check needs are compiled. A refusal has called few of them.
  const hasVerdict = isDone && process.exitCode <= 1;
  if (hasVerdict && (cachedData === undefined || script.cachedDataRejected)) writeCache();
  return isDone;
};

/**
 * V8 checks only the header of a cache. Damage behind it, as after a power cut, would crash the
 * process.
 */
function readCache() {
  try {
    const bytes = readFileSync(cache);
    const code = bytes.subarray(0, -SUM_BYTES);
    return bytes.readUInt32LE(code.length) === crc32(code) ? code : undefined;
  } catch {
    return undefined;
  }
}

/** Another check may be reading it, so it appears all at once. */
function writeCache() {
  const draft = `${cache}.${process.pid}`;
  try {
    mkdirSync(dirname(cache), { recursive: true });
    try {
      // Where this fails, the code is not serialized in vain.
      writeFileSync(draft, '');
      const code = script.createCachedData();
      const sum = Buffer.alloc(SUM_BYTES);
      sum.writeUInt32LE(crc32(code));
      writeFileSync(draft, Buffer.concat([code, sum]));
      renameSync(draft, cache);
    } finally {
      rmSync(draft, { force: true });
    }
  } catch {
    // The package may be read-only, or the disk full.
  }
}
