import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach } from 'vitest';
import type { TraceContext } from '../../contract/trace-check.ts';
import { checkTraces, type StoreTraceCheck } from '../check-traces.ts';
import { tracesIn } from '../read-trace.ts';
import { type Trace, writeTraces } from './traces.ts';

/** A folder for the traces of a test. */
export interface TracesFolder {
  readonly path: string;
  /** Writes the traces of nodes 1, 2, 3 and checks them. */
  readonly check: (...traces: Trace[]) => StoreTraceCheck;
  /**
   * Checks the traces in the folder. Default: complete traces of three nodes with a shared clock.
   */
  readonly checkAgain: (context?: Partial<TraceContext>) => StoreTraceCheck;
}

/** Gives each test in a file its own folder and removes it after the test. */
export function tracesFolder(): TracesFolder {
  let path = '';
  beforeEach(() => {
    path = mkdtempSync(join(tmpdir(), 'splitbrain-traces-'));
  });
  afterEach(() => rmSync(path, { recursive: true }));
  const checkAgain = (context: Partial<TraceContext> = {}) => {
    const complete = { nodes: [1, 2, 3], hasTrueTime: true, isComplete: true, ...context };
    return checkTraces(tracesIn(path, complete.nodes), complete);
  };
  return {
    get path() {
      return path;
    },
    check: (...traces) => {
      writeTraces(path, traces);
      return checkAgain();
    },
    checkAgain,
  };
}
