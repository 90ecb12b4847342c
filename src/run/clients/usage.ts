import { noLostWrites } from '../../../workloads/no-lost-writes/no-lost-writes.ts';
import { withLargeValues } from '../../../workloads/register/large-values.ts';
import { register } from '../../../workloads/register/register.ts';
import type { Workload } from '../../../workloads/workload.ts';
import type { Cluster, System } from '../../contract/system.ts';
import type { RunConfig } from '../plan/config.ts';
import type { RunRecorder } from './recorder.ts';

/**
 * Adds deletes, watches and large values to a workload if the started store supports them, and
 * records which were added. Weaker consistency models get only large values, because they need
 * unique values and do not order events.
 */
export async function fitWorkload(
  workload: Workload,
  { system, config }: { readonly system: System; readonly config: RunConfig },
  cluster: Cluster,
  recorder: RunRecorder,
): Promise<Workload> {
  if (workload !== register && workload !== noLostWrites) return workload;
  const isLinearizable = workload === register && config.consistency === undefined;
  const { ignoresDeletes, ...methods } =
    (isLinearizable && (await system.tryMethods?.(cluster))) || {};
  const { maxValueBytes } = system;
  if (maxValueBytes === undefined && Object.keys(methods).length === 0) return workload;
  recorder.observe({
    type: 'usage',
    methods,
    maxValueBytes,
    ...(ignoresDeletes && { ignoresDeletes }),
  });
  return {
    ...workload,
    hasWatches: methods.watch === null,
    generator: (random, options) =>
      workload.generator(random, { ...options, mayDelete: methods.delete === null }),
    ...(maxValueBytes !== undefined && {
      client: (store) => withLargeValues(store, maxValueBytes),
    }),
  };
}
