import { POD_CODES } from '../../nightly/pod/pod-codes.ts';
import { EXIT_USAGE } from '../../process/exit-codes.ts';
import { BUDGET } from '../workflow-text.ts';

export interface CronJobParts {
  /** The name of the CronJob and of its volume. */
  readonly name: string;
  readonly image: string;
  readonly machines: number;
  /** The folder of the store in the image; null for the bundled store. */
  readonly store: string | null;
}

export function cronJobText({ name, image, machines, store }: CronJobParts): string {
  const { violation, inconclusive, error } = POD_CODES;
  // Kubernetes would replace $(NAME) in a path.
  const system =
    store === null ? [] : [JSON.stringify(`--system=${store}`.replaceAll('$', '$$$$'))];
  const args = [`--machines=${machines}`, `--budget=${BUDGET}`, ...system];
  return `# Tests every night what the store promises. Written by: splitbrain init --cronjob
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

export function dockerfileText(store: string): string {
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
