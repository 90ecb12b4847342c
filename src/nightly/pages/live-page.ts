import { join } from 'node:path';
import { getMachine } from '../../base/machine.ts';
import { NIGHT_PAGE } from '../night-folder.ts';
import type { Tonight } from '../schedule/prepare-job.ts';
import { makePage, recordLatest, recordResult, type WrittenPage, writeIndex } from './page.ts';

/** The result of a night that has finished or was stopped. */
export interface NightOutcome extends WrittenPage {
  readonly folder: string;
}

const INTERVAL_MS = 10_000;

/** Keeps the page of a night and the verdict in its record up to date while the night goes on. */
export class LivePage {
  readonly #tonight: Tonight;
  #writtenMs = 0;

  constructor(tonight: Tonight) {
    this.#tonight = tonight;
  }

  /** Lets `serve` show the bugs and claims of earlier nights before the first run has ended. */
  showEarlierNights(): void {
    const { request, journal } = this.#tonight;
    journal.update(recordLatest(journal.pastNights, request));
  }

  /** Writes the page, unless it is only a few seconds old. */
  refresh(): void {
    if (this.#readClockMs() - this.#writtenMs > INTERVAL_MS) this.write();
  }

  /** If the disk is full, the night fails, and the old page stays. */
  write(): NightOutcome {
    const { request, night, journal } = this.#tonight;
    const { folder, pastNights } = journal;
    this.#writtenMs = this.#readClockMs();
    try {
      const written = writeIndex(pastNights, request, night.failure);
      journal.update({
        ...recordResult(written.page, night.failure),
        ...recordLatest(pastNights, request),
      });
      return { folder, ...written };
    } catch (error) {
      night.fail(error);
    }
    const page = makePage(pastNights, request, night.failure);
    return { folder, index: join(folder, NIGHT_PAGE), page };
  }

  #readClockMs(): number {
    return getMachine(this.#tonight.request.systems[0]).nowMs();
  }
}
