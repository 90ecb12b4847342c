import type { HardState } from '../../raft/index.ts';
import type { WalRecord, WalSummary } from './record-types.ts';

/** The summary of an empty log. */
export const EMPTY_SUMMARY: WalSummary = {
  incarnation: 0,
  hardState: { term: 0, votedFor: null },
  lastIndex: 0,
};

/** Keeps a summary up to date while records are added. */
export class WalSummarizer implements WalSummary {
  incarnation: number;
  hardState: HardState;
  lastIndex: number;

  constructor({ incarnation, hardState, lastIndex }: WalSummary) {
    this.incarnation = incarnation;
    this.hardState = hardState;
    this.lastIndex = lastIndex;
  }

  /** A copy of the current values. */
  get summary(): WalSummary {
    const { incarnation, hardState, lastIndex } = this;
    return { incarnation, hardState, lastIndex };
  }

  add(record: WalRecord): void {
    switch (record.type) {
      case 'incarnation':
        this.incarnation = record.incarnation;
        break;
      case 'hardState':
        this.hardState = record.hardState;
        break;
      case 'truncate':
        this.lastIndex = record.from - 1;
        break;
      case 'entry':
        this.lastIndex = record.entry.index;
        break;
      case 'snapshot':
        if (!record.keepsSuffix) this.lastIndex = record.index;
        break;
    }
  }
}
