import { join } from 'node:path';
import { shellWord } from '../../../base/command-line.ts';
import { messageOf } from '../../../base/errors.ts';
import { packageFolder } from '../../../base/package-folder.ts';
import { findCompose } from './compose-tool.ts';
import { engineVersion, PrerequisiteError } from './docker-cli.ts';
import { baseImage, hasImage, toxiproxyImage } from './images.ts';

/** One prerequisite of runs in containers, and whether this machine has it. */
export interface Check {
  readonly name: string;
  readonly ok: boolean;
  /** What was found, or what is wrong. */
  readonly detail: string;
  /** The command that fixes it; null if there is nothing to fix. */
  readonly fix: string | null;
}

/** Checks whether this machine can run containers. Never rejects. */
export async function checkDocker(): Promise<readonly Check[]> {
  const engine = await check('Docker engine', engineFix, async () => {
    return `version ${await engineVersion()}`;
  });
  const compose = await check(
    'compose',
    () => 'apt-get install docker-compose',
    async () => {
      const { file, args, version } = await findCompose();
      return `${[file, ...args].join(' ')}, version ${version}`;
    },
  );
  if (!engine.ok) return [engine, compose];
  return [
    engine,
    compose,
    await checkPullable('Toxiproxy image', toxiproxyImage()),
    await checkPullable('base image', baseImage()),
  ];
}

/**
 * Checks one prerequisite.
 *
 * @param usualFix returns the command that fixes it, unless the error names another
 * @param find returns what was found, or throws if the prerequisite is missing
 */
export async function check(
  name: string,
  usualFix: () => string,
  find: () => Promise<string>,
): Promise<Check> {
  try {
    return { name, ok: true, detail: await find(), fix: null };
  } catch (error) {
    if (error instanceof PrerequisiteError) {
      return { name, ok: false, detail: error.problem, fix: error.fix ?? usualFix() };
    }
    return { name, ok: false, detail: messageOf(error), fix: usualFix() };
  }
}

async function checkPullable(name: string, image: string): Promise<Check> {
  if (await hasImage(image)) return { name, ok: true, detail: image, fix: null };
  const build = shellWord(join(packageFolder(), 'docker/build-base-images'));
  return {
    name,
    ok: false,
    detail: `${image} is missing`,
    fix: `docker pull ${image} (without a registry: ${build})`,
  };
}

function engineFix(): string {
  const start = shellWord(join(packageFolder(), 'docker/engine.sh'));
  return `systemctl start docker (without systemd, as root: ${start} start)`;
}
