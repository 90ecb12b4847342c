import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import { createGunzip, gzip } from 'node:zlib';
import { unpackTar } from 'modern-tar';
import { HarnessError, messageOf, UsageError } from '../../base/errors.ts';
import type { Files, NodeDisk, NodeId } from '../../contract/system.ts';
import { CLOCK_FOLDER } from './clocks.ts';
import { docker, streamDocker } from './engine/docker-cli.ts';
import { formatLabels, nodeContainer } from './engine/names.ts';
import type { ClusterLayout } from './layout.ts';
import type { PreparedProject } from './project/prepare-project.ts';

/** All files of a node are in memory while one is chosen. */
const MAX_BYTES = 1 << 30;
/** Enough to compress that much on a busy machine. */
const TIMEOUT_MS = 600_000;
/** Where the helper mounts the volumes, each under the path that it has in the node. */
const ROOT = '/disk';

type Helper = PreparedProject['helper'];

/** A mount, as `docker inspect` prints it. */
interface Mount {
  readonly Type: string;
  readonly Name?: string;
  readonly Destination: string;
  readonly RW: boolean;
}

/**
 * The files in a node's volumes, through a short-lived container of ours. A node can write only to
 * volumes that the run has created: see `checkMounts`.
 */
export class VolumeFiles implements NodeDisk {
  readonly #helper: Helper;
  readonly #volumes: readonly Mount[];

  private constructor(helper: Helper, volumes: readonly Mount[]) {
    this.#helper = helper;
    this.#volumes = volumes;
  }

  /**
   * @param nodes those that have a disk. Their containers must exist
   * @param fault the kind that needs them
   * @throws UsageError if one has no volume for itself
   */
  static async find(
    layout: ClusterLayout,
    helper: Helper,
    nodes: readonly NodeId[],
    fault = 'damage',
  ): Promise<ReadonlyMap<NodeId, VolumeFiles>> {
    const containers = layout.nodes.map((node) => nodeContainer(layout, node));
    const lines = await docker(['inspect', '--format', '{{json .Mounts}}', ...containers]);
    const mounts = lines.split('\n').map((line): readonly Mount[] => JSON.parse(line));
    const isData = ({ Type, Name, Destination, RW }: Mount) =>
      Type === 'volume' &&
      RW &&
      Destination !== CLOCK_FOLDER &&
      !layout.trace?.file.startsWith(`${Destination}/`) &&
      mounts.filter((all) => all.some((other) => other.Name === Name)).length === 1;
    return new Map(
      nodes.map((node) => {
        const volumes = mounts[layout.nodes.indexOf(node)]?.filter(isData) ?? [];
        if (volumes.length > 0) return [node, new VolumeFiles(helper, volumes)];
        const name = layout.services.get(node);
        throw new UsageError(
          `${fault} needs to know the data of ${name}. Mount a volume that no other node uses where it keeps its data, such as ${name}-data:/data.`,
        );
      }),
    );
  }

  /** @throws HarnessError if they are too large */
  async readFiles(): Promise<Files> {
    // The exit code of tar is ignored, because a running node may change files meanwhile.
    const args = this.#makeArgs(`tar --create --format=gnu -C ${ROOT} . | gzip -1`);
    const chunks: Buffer[] = [];
    let size = 0;
    const collect = async (tar: AsyncIterable<Buffer>) => {
      for await (const chunk of tar) {
        size += chunk.length;
        if (size > MAX_BYTES) throw new RangeError('too large');
        chunks.push(chunk);
      }
    };
    const read = (output: Readable) =>
      pipeline(output, createGunzip({ chunkSize: 1 << 20 }), collect);
    await streamDocker(args, read, { timeoutMs: TIMEOUT_MS }).catch((cause) => {
      const problem = size > MAX_BYTES ? 'its limit is 1 GiB' : messageOf(cause);
      throw new HarnessError(`damage cannot read the files of a node; ${problem}`, { cause });
    });
    return await readTar(Buffer.concat(chunks));
  }

  /** In place, so that the file keeps its owner and its mode. */
  async writeFile(path: string, bytes: Uint8Array): Promise<void> {
    const input = await promisify(gzip)(bytes, { level: 1 });
    await this.#run('gzip -d >"$1" && sync -f "$1"', [ROOT + path], input);
  }

  async wipe(): Promise<void> {
    const folders = this.#volumes.map(({ Destination }) => ROOT + Destination);
    // A volume may be mounted in another one, and must stay.
    const empty = 'find "$1" -xdev -mindepth 1 ! -exec mountpoint -q {} \\; -delete 2>/dev/null';
    await this.#run(`while [ $# -gt 0 ]; do ${empty}; sync -f "$1"; shift; done`, folders);
  }

  #run(script: string, args: readonly string[], input?: Uint8Array): Promise<string> {
    return docker([...this.#makeArgs(script), ...args], { input, timeoutMs: TIMEOUT_MS });
  }

  /** The arguments with which `docker` runs a script beside the volumes. */
  #makeArgs(script: string): string[] {
    const mounts = this.#volumes.flatMap(({ Name, Destination }) => [
      '--volume',
      `${Name}:${ROOT}${Destination}:nocopy`,
    ]);
    const run = ['run', '--rm', '--interactive', '--network', 'none', '--log-driver', 'none'];
    const { image, labels } = this.#helper;
    return [...run, ...formatLabels(labels), ...mounts, image, 'sh', '-c', script, 'sh'];
  }
}

/** The regular files in an archive of GNU tar, by their paths without the leading dot. */
export async function readTar(tar: Uint8Array): Promise<Files> {
  const files = (await unpackTar(tar)).filter(({ header }) => header.type === 'file');
  return new Map(files.map(({ header, data }) => [header.name.slice(1), data ?? new Uint8Array()]));
}
