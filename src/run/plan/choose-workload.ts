import { CONSISTENCIES, DEFAULT_CONSISTENCY } from '../../../checker/transactions/consistency.ts';
import { workloadByName } from '../../../workloads/index.ts';
import { hasTransactions } from '../../../workloads/transactions/transactions.ts';
import { UsageError } from '../../base/errors.ts';
import type { Random } from '../../base/random.ts';
import type { System } from '../../contract/system.ts';
import type { MergedOptions } from '../run-options.ts';
import type { RunConfig } from './config.ts';

/**
 * What the clients of a run do, and what their transactions must be.
 *
 * @throws UsageError if the system or the other options do not allow it
 */
export function chooseWorkload(
  options: MergedOptions,
  system: System,
  random: Random,
): Pick<RunConfig, 'workload' | 'consistency'> {
  const { consistency: asked, nameOf } = options;
  const supported = new Set([...system.workloads, ...(system.workloadsOnRequest ?? [])]);
  const implied = asked === undefined ? undefined : [...supported].find(hasTransactions);
  const workload = options.workload ?? implied ?? random.fork('workload').pick(system.workloads);
  const { guarantee } = workloadByName(workload);
  if (!supported.has(workload)) {
    throw new UsageError(
      `${nameOf('workload')}: ${system.name} does not support '${workload}'. It supports ${[...supported].join(', ')}.`,
    );
  }
  if (
    options.workload !== undefined &&
    guarantee !== undefined &&
    options.stopOnViolation === true
  ) {
    throw new UsageError(
      `--stop-on-violation: the workload '${workload}' is only checked at the end. Remove the option.`,
    );
  }
  if (!hasTransactions(workload)) {
    if (asked === undefined) return { workload };
    const who = implied === undefined ? system.name : `the workload '${workload}'`;
    throw new UsageError(`${nameOf('consistency')}: ${who} has no transactions. Leave it out.`);
  }
  const name = asked ?? system.consistency ?? DEFAULT_CONSISTENCY;
  const consistency = CONSISTENCIES.find((each) => each === name);
  if (consistency !== undefined) return { workload, consistency };
  throw new UsageError(
    `${nameOf('consistency')}: there is no '${name}'. Choose from ${CONSISTENCIES.join(', ')}.`,
  );
}
