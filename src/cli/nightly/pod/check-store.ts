import { YamlFile } from '../../../base/yaml/yaml-file.ts';

/** The keys of `splitbrain.yaml` that name a runtime which a pod lacks. */
const REFUSED = {
  compose: 'runs in containers, and a pod has no Docker engine',
  kubernetes: 'is a single real cluster, where the faults of all shards would collide',
} as const;

/**
 * Refuses a store that a CronJob's pod cannot test.
 *
 * @throws UsageError unless the store is a program or the bundled one
 */
export function checkRunsInPod(file: string): void {
  const yaml = new YamlFile(file);
  for (const [key, reason] of Object.entries(REFUSED)) {
    if (!(key in Object(yaml.text))) continue;
    throw yaml.error(
      [key],
      `${key}: a CronJob cannot test this store, because it ${reason}. Run its nights on a machine instead, with cron or init --github.`,
    );
  }
}
