import { ListRows } from '../../core/history/table/rows.ts';
import {
  modelByName,
  modelOf,
  withInitialValue,
  withInitialValues,
} from '../../core/models/index.ts';
import type { Model } from '../../core/models/model.ts';
import { ObjectChecks } from '../../verdict/partition/object-checks.ts';
import { Partition, selectCandidates } from '../../verdict/partition/partition.ts';
import { engines } from '../engines/index.ts';
import { loadModel } from './load-model.ts';
import { SharedBudget } from './shared-budget.ts';
import type { TaskResult, WorkerTask } from './task.ts';

/**
 * The entry point of a worker thread. It checks the task's objects (usually keys), taking turns
 * between them. With `stopAtViolation`, it stops once any thread has found a violation.
 */
export default async function decideObjects(task: WorkerTask): Promise<TaskResult> {
  const { clock, timeouts, timeLimitMs, memoryLimitBytes, minimizingMs, stopAtViolation } = task;
  const model =
    task.module === null ? restoreModel(task) : modelOf(await loadModel(new URL(task.module)));
  const memory = new SharedBudget(memoryLimitBytes, task.usedMemory);
  const context = { model, engines, memory, ...(timeouts && { timeouts }) };
  const partitions = task.objects.map(({ key, operations }) => {
    const subject = { key, operations: selectCandidates(operations, model), clock };
    return new Partition(subject, new ListRows(operations), context);
  });
  const objects = new ObjectChecks(partitions, model, {
    nowMs: () => performance.now(),
    startMs: performance.now() - task.elapsedMs,
    timeLimitMs,
    memoryLimitBytes,
    minimizingMs,
    stopAtViolation,
  });
  const stop = new Int32Array(task.stop);
  for (const _ of objects.steps()) if (Atomics.load(stop, 0) !== 0) break;
  if (objects.isStopped) Atomics.store(stop, 0, 1);
  objects.stopIf(Atomics.load(stop, 0) !== 0);
  return objects.results();
}

function restoreModel({ model: name, initial }: WorkerTask): Model {
  let model = modelByName(name);
  if (initial.initialValue !== undefined) model = withInitialValue(model, initial.initialValue);
  if (initial.isInitialUnknown === true) model = withInitialValues(model, 'any');
  return initial.initialValues === undefined
    ? model
    : withInitialValues(model, initial.initialValues);
}
