import type { Doubt } from '../../base/blame.ts';
import type { DoubtedFinding } from './finding.ts';

/** Why a store may not be to blame for a stall, and how its author finds out. */

const ADVICE: Readonly<Record<Doubt, string>> = {
  'future date': "Lower or remove 'speed' in splitbrain.yaml, or make the runs shorter.",
  'open fault':
    "Read the nodes' logs: they may show whether your client or the store kept the fault from ending.",
  'unseen faults': 'Run it again while nothing else disturbs the cluster.',
  'fast clock': 'Play its faults again with --speed 1.',
  'busy machine': 'Run it again on an idle machine.',
  'slow store':
    "Read the nodes' logs. If the store only needs longer, raise 'timeouts.operation' in splitbrain.yaml.",
};

/** The next step, as a sentence. */
export function adviseOnStall(doubt: Doubt): string {
  return ADVICE[doubt];
}

/** The words before those of the finding. */
export function describeCause({ kind, speed }: DoubtedFinding): string {
  switch (kind) {
    case 'future date':
      return `at speed ${speed}, the store failed because its date had run ahead`;
    case 'open fault':
      return 'after a replacement or a fault of the client that did not finish, which may be the cause';
    case 'unseen faults':
      return 'while something else may have disturbed the cluster';
    case 'fast clock':
      return `at speed ${speed}, which may be the cause`;
    case 'busy machine':
      return 'on a busy machine, which may be the cause';
    case 'slow store':
      return 'unless the store is only slow';
  }
}
