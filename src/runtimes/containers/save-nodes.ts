import { createWriteStream, existsSync } from 'node:fs';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join, posix } from 'node:path';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { constants, createGzip } from 'node:zlib';
import { HarnessError, messageOf } from '../../base/errors.ts';
import { linkLog } from '../../base/link-log.ts';
import { wantsNodeFiles } from '../../base/node-files.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { ClusterConfig, NodeId } from '../../contract/system.ts';
import { CLOCK_FOLDER } from './clocks.ts';
import { docker, streamDocker, tryDocker } from './engine/docker-cli.ts';
import { networkService, RUN_LABEL } from './engine/names.ts';
import type { ClusterLayout } from './layout.ts';
import { copyTrace, saveLog } from './leftovers/collect.ts';
import { TOXIPROXY_SERVICE } from './project/derive-project.ts';
import { HOLDER_PREFIX } from './project/hosts.ts';

/** The limit for one volume or folder, before it is compressed. */
const MAX_SIZE = 256 * 1024 * 1024;
/** How many characters of a log are saved after a shortage. */
const SHORT_LOG_LENGTH = 16 * 1024 * 1024;

/**
 * Kills all services and saves their logs. For node 1, these are `<folder>/1.log`, and its trace in
 * `<folder>/1.jsonl` if it writes one. Each log also has the name of its service.
 *
 * If the user has asked for the files of nodes, it also saves those, such as
 * `<folder>/1-var-lib-redis.tar.gz` for `/var/lib/redis`. If a folder is too large or cannot be
 * copied, a text file says so instead.
 *
 * @param isShort whether the engine is short of space or memory. The results may be on its disk, so
 *   they then get no files of nodes, and only the beginning of each log
 * @throws HarnessError if the engine fails
 */
export async function saveNodes(
  layout: ClusterLayout,
  folder: string,
  onMaskedLine?: ClusterConfig['onMaskedLine'],
  isShort = false,
): Promise<void> {
  const { trace } = layout;
  const notData = [CLOCK_FOLDER, ...(trace === null ? [] : [posix.dirname(trace.file)])];
  const nodes = new Map([...layout.services].map(([node, name]) => [name, node]));
  // Files that change while they are copied would be inconsistent.
  const services = await killServices(layout);
  if (services.length === 0) return;
  await mkdir(folder, { recursive: true });
  await Promise.all(
    services.map(async ({ service, container }) => {
      const node = nodes.get(service);
      // A name that is a number may be that of a node's log.
      const name = /^\d+$/.test(service) ? `service-${service}` : service;
      const log = join(folder, `${node ?? name}.log`);
      await saveLog(container, log, onMaskedLine, isShort ? SHORT_LOG_LENGTH : Infinity);
      if (node === undefined) return;
      linkLog(log, service);
      if (trace !== null) await copyTrace(container, trace.file, join(folder, `${node}.jsonl`));
      if (isShort || !wantsNodeFiles()) return;
      const paths = (await dataPaths(container)).filter((path) => !notData.includes(path));
      await saveData(node, container, paths, folder);
    }),
  );
}

/**
 * Kills the user's services, and returns them.
 *
 * @throws HarnessError if the engine fails
 */
export async function killServices(layout: ClusterLayout): Promise<readonly ServiceContainer[]> {
  const services = (await listContainers(layout)).filter(({ service }) => !isOurs(layout, service));
  if (services.length > 0) await tryDocker(['kill', ...services.map(({ container }) => container)]);
  return services;
}

/** Gives the lines of a saved trace their true times, in place of those of a fast clock. */
export async function retimeTrace(
  file: string,
  toTrueMs: (sharedMs: number) => number,
): Promise<void> {
  if (!existsSync(file)) return;
  const retime = (ns: string) => `${Math.round(toTrueMs(Number(ns) / NS_PER_MS))}000000`;
  await writeFile(file, (await readFile(file, 'utf8')).replaceAll(/(?<=^{"time":)\d+/gm, retime));
}

/** A container whose log is saved under the name of its service. */
interface ServiceContainer {
  readonly service: string;
  readonly container: string;
}

async function listContainers({ runId }: ClusterLayout): Promise<readonly ServiceContainer[]> {
  const format = '{{.Label "com.docker.compose.service"}} {{.Names}}';
  const filter = ['--filter', `label=${RUN_LABEL}=${runId}`];
  const lines = (await docker(['ps', '--all', ...filter, '--format', format])).split('\n');
  return lines
    .filter((line) => line !== '')
    .map((line) => {
      const [service = '', container = ''] = line.split(' ');
      return { service, container };
    });
}

/** Only splitbrain starts containers without a service. */
function isOurs({ nodes }: ClusterLayout, service: string): boolean {
  return (
    service === '' ||
    service === TOXIPROXY_SERVICE ||
    service.startsWith(HOLDER_PREFIX) ||
    nodes.some((node) => service === networkService(node))
  );
}

async function saveData(
  node: NodeId,
  container: string,
  paths: readonly string[],
  folder: string,
): Promise<void> {
  for (const path of paths) {
    const name = join(folder, `${node}${path.replaceAll('/', '-')}`);
    try {
      await copy(`${container}:${path}`, `${name}.tar.gz`);
    } catch (error) {
      await rm(`${name}.tar.gz`, { force: true });
      const note = `The files in ${path} were not saved, because ${messageOf(error)}.\n`;
      await writeFile(`${name}.txt`, note);
    }
  }
}

/**
 * The paths of a container's writable volumes, and of files and folders that it created outside of
 * them.
 */
async function dataPaths(container: string): Promise<readonly string[]> {
  const format = '{{range .Mounts}}{{println .Type .Destination .RW}}{{end}}';
  const [mounted, changed] = await Promise.all([
    docker(['inspect', '--format', format, container]),
    docker(['diff', container]),
  ]);
  const mounts = mounted.split('\n').map((line) => line.split(' '));
  const volumes = mounts.flatMap(([type, path, isWritable]) =>
    type === 'volume' && isWritable !== 'false' && path ? path : [],
  );
  const made = changed.split('\n').flatMap((line) => (line.startsWith('A ') ? line.slice(2) : []));
  // The folders in which something is mounted were created by Docker, not by the store.
  const isMount = (path: string) => mounts.some(([, mount]) => `${mount}/`.startsWith(`${path}/`));
  return [...volumes, ...made.filter((path) => !made.includes(dirname(path)) && !isMount(path))];
}

/** @throws HarnessError if it is too large, or Docker fails */
async function copy(from: string, file: string): Promise<void> {
  let size = 0;
  const count = async function* (chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const chunk of chunks) {
      size += chunk.length;
      if (size > MAX_SIZE)
        throw new HarnessError(`they are larger than ${MAX_SIZE / 1024 / 1024} MiB`);
      yield chunk;
    }
  };
  // Most of what stores reserve on a disk is zeros, and any level removes them.
  const gzip = createGzip({ level: constants.Z_BEST_SPEED });
  const save = (tar: Readable) => pipeline(tar, count, gzip, createWriteStream(file));
  await streamDocker(['cp', from, '-'], save);
}
