import { existsSync, writeFileSync } from 'node:fs';
import { isAbsolute, join, relative, resolve } from 'node:path';
import { shellWord } from '../../../base/command-line.ts';
import { checkCount } from '../../../base/count.ts';
import { UsageError } from '../../../base/errors.ts';
import { packageFolder } from '../../../base/package-folder.ts';
import { YamlFile } from '../../../base/yaml/yaml-file.ts';
import { MAX_SHARDS } from '../../../nightly/shards/shard.ts';
import { DEFINITION_FILE } from '../../../systems/definition-file.ts';
import { readProgramWords } from '../../../systems/maelstrom/index.ts';
import { checkRunsInPod } from '../../nightly/pod/check-store.ts';
import { findStore } from '../find-store.ts';
import { toSlashes } from '../lab-files.ts';
import { BUDGET } from '../workflow-text.ts';
import { cronJobText, dockerfileText } from './cronjob-text.ts';

const MANIFEST = 'nightly.yaml';
const DOCKERFILE = 'nightly.Dockerfile';
/** Kubernetes allows 52 characters for the name of a CronJob. */
const MAX_STORE_NAME = 40;

export interface CronJobRequest {
  /** The folder with the `splitbrain.yaml`, relative to the project; by default the only one there. */
  readonly folder: string | undefined;
  readonly machines: number;
  /** The name under which the cluster pulls the image. */
  readonly image: string | undefined;
}

/** @returns what to tell the user */
export function initCronJob(project: string, request: CronJobRequest): readonly string[] {
  const { image = '' } = request;
  if (!/^\S+$/.test(image)) {
    throw new UsageError(
      '--cronjob needs the name under which your cluster pulls the image, as in: --image registry.example.com/nights:1',
    );
  }
  const machines = checkCount('--machines', request.machines, 1, MAX_SHARDS);
  const folder = resolve(project, findStore(project, '--cronjob', request.folder));
  const store = folder === packageFolder() ? null : pathInImage(project, folder);
  const name = nameOf(folder);
  const files = {
    [MANIFEST]: cronJobText({ name, image, machines, store }),
    ...(store !== null && { [DOCKERFILE]: dockerfileText(store) }),
  };
  const existing = Object.keys(files).find((file) => existsSync(join(project, file)));
  if (existing !== undefined) {
    throw new UsageError(`${existing} exists already. To write it again, remove it first.`);
  }
  for (const [file, text] of Object.entries(files)) writeFileSync(join(project, file), text);
  const pods = machines === 1 ? '1 pod' : `each of ${machines} pods`;
  const subject = store === null ? 'the bundled store' : `the store in '${store}'`;
  const dockerfile = store === null ? 'docker/Dockerfile' : DOCKERFILE;
  return [
    `${MANIFEST}: every night at 02:17 UTC, ${BUDGET} in ${pods} for ${subject}`,
    ...(store === null ? [] : [`${DOCKERFILE}: adds this folder to the image 'splitbrain'`]),
    'To install it, run:',
    `  docker build --file ${dockerfile} --tag ${shellWord(image)} .`,
    `  docker push ${shellWord(image)}`,
    `  kubectl apply --filename ${MANIFEST}`,
    `To start a night by hand, run: kubectl create job --from cronjob/${name} tonight`,
  ];
}

function pathInImage(project: string, folder: string): string {
  const file = join(folder, DEFINITION_FILE);
  checkRunsInPod(relative('.', file));
  // An absolute path names a program of the machine, such as /usr/bin/python3.
  const words = readProgramWords(folder).filter((word) => !isAbsolute(word));
  const outside = [file, ...words.map((word) => resolve(folder, word))]
    .map((path) => toSlashes(relative(project, path)))
    .find((path) => path.startsWith('../'));
  if (outside !== undefined) {
    throw new UsageError(
      `${outside} is not in this folder, so the image would lack it. Run init in a folder that has the store and its program.`,
    );
  }
  return toSlashes(relative(project, folder)) || '.';
}

function nameOf(folder: string): string {
  const { name = '' } = Object(new YamlFile(join(folder, DEFINITION_FILE)).text);
  const words =
    `${name}`
      .toLowerCase()
      .slice(0, MAX_STORE_NAME)
      .match(/[a-z\d]+/g) ?? [];
  return [...words, 'nightly'].join('-');
}
