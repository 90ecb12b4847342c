import { existsSync, writeFileSync } from 'node:fs';
import { isAbsolute, join, relative, resolve } from 'node:path';
import { quote } from 'shlex';
import { checkCount } from '../../../base/count.ts';
import { UsageError } from '../../../base/errors.ts';
import { packageFolder } from '../../../base/package-folder.ts';
import { YamlFile } from '../../../base/yaml/yaml-file.ts';
import { MAX_SHARDS } from '../../../nightly/shards/shard.ts';
import { definitionFile } from '../../../systems/find-definition.ts';
import { readProgramWords } from '../../../user-stores/programs/index.ts';
import { checkRunsInPod } from '../../nightly/pod/check-store.ts';
import { POD_CODES } from '../../nightly/pod/pod-codes.ts';
import { EXIT_USAGE } from '../../process/exit-codes.ts';
import { findStore } from '../find-store.ts';
import { toSlashes } from '../lab-files.ts';

const BUDGET = '90m';
const MANIFEST = 'nightly.yaml';
const DOCKERFILE = 'nightly.Dockerfile';
/** Kubernetes allows 52 characters for the name of a CronJob. */
const MAX_STORE_NAME = 40;

/** What the user asked `init --cronjob` for. */
export interface CronJobRequest {
  /**
   * The folder with the `splitbrain.yaml`, relative to the project; by default the only one there.
   */
  readonly folder: string | undefined;
  readonly machines: number;
  /** The name under which the cluster pulls the image. */
  readonly image: string | undefined;
}

/**
 * Writes a CronJob that tests a store every night, and a Dockerfile that adds the project to our
 * image.
 *
 * @returns what to tell the user
 * @throws UsageError if a file exists, or the store cannot run in a pod
 */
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
    throw new UsageError(`${existing} already exists. To write it again, remove it first.`);
  }
  for (const [file, text] of Object.entries(files)) writeFileSync(join(project, file), text);
  const pods = machines === 1 ? '1 pod' : `each of ${machines} pods`;
  const subject = store === null ? 'the bundled store' : `the store in '${store}'`;
  const dockerfile = store === null ? 'docker/Dockerfile' : DOCKERFILE;
  return [
    `${MANIFEST}: every night at 02:17 UTC, ${BUDGET} in ${pods} for ${subject}`,
    ...(store === null ? [] : [`${DOCKERFILE}: adds this folder to the image 'splitbrain'`]),
    'To install it, run:',
    `  docker build --file ${dockerfile} --tag ${quote(image)} .`,
    `  docker push ${quote(image)}`,
    `  kubectl apply --filename ${MANIFEST}`,
    `To start a night by hand, run: kubectl create job --from cronjob/${name} tonight`,
  ];
}

/** @throws UsageError if the store cannot run in a pod, or the image would lack one of its files */
function pathInImage(project: string, folder: string): string {
  const file = definitionFile(folder);
  checkRunsInPod(relative('.', file));
  // An absolute path names a program of the machine, such as /usr/bin/python3.
  const words = readProgramWords(folder).filter((word) => !isAbsolute(word));
  const outside = [file, ...words.map((word) => resolve(folder, word))]
    .map((path) => toSlashes(relative(project, path)))
    .find((path) => path.startsWith('../'));
  if (outside !== undefined) {
    throw new UsageError(
      `${outside} is not in this folder, so it would be missing from the image. Run init in a folder that contains the store and its program.`,
    );
  }
  return toSlashes(relative(project, folder)) || '.';
}

/** The name of the store, as far as Kubernetes allows it. */
function nameOf(folder: string): string {
  const { name = '' } = Object(new YamlFile(definitionFile(folder)).text);
  const words =
    `${name}`
      .toLowerCase()
      .slice(0, MAX_STORE_NAME)
      .match(/[a-z\d]+/g) ?? [];
  return [...words, 'nightly'].join('-');
}

/** The values that the CronJob's manifest is filled with. */
interface CronJobParts {
  /** The name of the CronJob and of its volume. */
  readonly name: string;
  readonly image: string;
  readonly machines: number;
  /** The folder of the store in the image; null for the bundled store. */
  readonly store: string | null;
}

/** A CronJob that tests a store every night, and the volume for its results. */
function cronJobText({ name, image, machines, store }: CronJobParts): string {
  const { violation, inconclusive, error } = POD_CODES;
  // Kubernetes would replace $(NAME) in a path.
  const system =
    store === null ? [] : [JSON.stringify(`--system=${store}`.replaceAll('$', '$$$$'))];
  const args = [`--machines=${machines}`, `--budget=${BUDGET}`, ...system];
  return `# Tests the claims of the store every night. Written by: splitbrain init --cronjob
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: ${name}
spec:
  # All pods write to this volume. If the default storage class cannot do that, add storageClassName.
  accessModes: [ReadWriteMany]
  resources:
    requests: { storage: 20Gi }
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: ${name}
spec:
  schedule: "17 2 * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 7
  jobTemplate:
    spec:
      # Each index runs a shard, and one more merges them. Change both numbers together with --machines.
      completionMode: Indexed
      parallelism: ${machines}
      completions: ${machines + 1}
      # 23 hours, so that a Job that is stuck does not hold up the next night.
      activeDeadlineSeconds: 82800
      backoffLimitPerIndex: 6
      podFailurePolicy:
        rules:
          # The night is a violation (${violation}), inconclusive (${inconclusive}) or an error (${error}), or the arguments are wrong (${EXIT_USAGE}).
          - action: FailJob
            onExitCodes: { operator: In, values: [${violation}, ${inconclusive}, ${error}, ${EXIT_USAGE}] }
          # An eviction does not count as a failure.
          - action: Ignore
            onPodConditions: [{ type: DisruptionTarget, status: "True" }]
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          # The pod's first process then reaps the children of nodes that were killed.
          shareProcessNamespace: true
          securityContext:
            runAsNonRoot: true
            runAsUser: 1000
            runAsGroup: 1000
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: splitbrain
              image: ${JSON.stringify(image)}
              args: [nightly, pod, --job=$(JOB), --index=$(INDEX), ${args.join(', ')}]
              env:
                - name: JOB
                  valueFrom:
                    fieldRef: { fieldPath: "metadata.labels['batch.kubernetes.io/controller-uid']" }
                - name: INDEX
                  valueFrom:
                    fieldRef: { fieldPath: "metadata.annotations['batch.kubernetes.io/job-completion-index']" }
              # The simulator makes one run at a time for each CPU.
              resources:
                limits: { cpu: 2, memory: 4Gi }
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: { drop: [ALL] }
              terminationMessagePolicy: FallbackToLogsOnError
              volumeMounts: [{ name: results, mountPath: /work/results }]
          volumes:
            - name: results
              persistentVolumeClaim: { claimName: ${name} }
`;
}

/** An image of splitbrain with the user's project in it. */
function dockerfileText(store: string): string {
  return `# splitbrain with your store, for nightly.yaml. Written by: splitbrain init --cronjob
ARG BASE=splitbrain
FROM \${BASE}
# The image has Debian and Node. Install here what else your program needs, between USER root and USER node.
# List what must stay out of the image, such as .git, results and secrets, in .dockerignore.
COPY --chown=node:node . /work
# Fails now, and not at night, if the store cannot run in this image.
RUN ${JSON.stringify(['splitbrain', 'doctor', `--system=${store}`])}
`;
}
