import type { Doubt } from '../../../base/blame.ts';
import type { FindingKind } from './kind.ts';

/** A doubt wraps another finding, and extends that finding's key and sentence. */
interface DoubtKind extends Pick<FindingKind<never>, 'advice'> {
  /** Appended to the wrapped finding's key. It must never change. */
  readonly key: string;
  /** Precedes the wrapped finding's sentence. … stands for the run's speed. */
  readonly says: string;
}

/** Why a store may not be to blame for a stall, and how the store's author can find out. */
export const DOUBTS: Readonly<Record<Doubt, DoubtKind>> = {
  'unclear exit': {
    key: 'beside a faulty disk',
    says: 'a node with a faulty disk exited, but reported neither an error of that disk nor a timeout',
    advice:
      "If the node stops like this on purpose when its disk fails or stalls, let it log the disk's error, or list its message under 'allowedExits' in splitbrain.yaml.",
  },
  'interrupted call': {
    key: 'after an interrupted call',
    says: 'after the store reported EINTR, which the listener for crash points may have caused',
    advice: 'Run it again without ambushes and disk faults.',
  },
  'unknown quorum': {
    key: 'with a majority',
    says: "a node exited although it could reach a majority, and splitbrain.yaml has no 'quorum' that says whether it may",
    advice:
      "Add 'quorum: majority' to splitbrain.yaml if any majority of the nodes must go on serving, or 'quorum: other' if a node may need each of its peers.",
  },
  'no failover': {
    key: 'during a fault',
    says: "unless the store needs more than a majority ('quorum: other'), or more time than its 'electionTimeout' suggests",
    advice:
      "Read the logs of the healthy nodes. If they only need longer to take over, raise 'electionTimeout' in splitbrain.yaml. If a majority is not enough for your store, add 'quorum: other' there.",
  },
  'future date': {
    key: 'with a future date',
    says: 'at speed …, the store failed because its date had run ahead',
    advice: "Lower or remove 'speed' in splitbrain.yaml, or make the runs shorter.",
  },
  'open fault': {
    key: 'after an unfinished fault',
    says: 'after a replacement or a fault of the client that did not finish, which may be the cause',
    advice:
      "Read the nodes' logs: they may show whether your client or the store kept the fault from ending.",
  },
  'unseen faults': {
    key: 'beside the faults of others',
    says: 'while something else may have disturbed the cluster',
    advice: 'Run it again while nothing else disturbs the cluster.',
  },
  'fast clock': {
    key: 'on a fast clock',
    says: 'at speed …, which may be the cause',
    advice: 'Replay its faults with --speed 1.',
  },
  'busy machine': {
    key: 'on a busy machine',
    says: 'on a busy machine, which may be the cause',
    advice: 'Run it again on an idle machine.',
  },
  'slow store': {
    key: 'in a store that may be slow',
    says: 'unless the store is only slow',
    advice:
      "Read the nodes' logs. If the store only needs longer, raise 'timeouts.operation' in splitbrain.yaml.",
  },
};
