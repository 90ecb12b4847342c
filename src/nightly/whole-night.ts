import { getMachine } from '../base/machine.ts';
import { NightBudget } from './budget.ts';
import { Night } from './night.ts';
import type { NightRequest } from './night-request.ts';
import { openNight } from './open-night.ts';
import { LivePage, type NightOutcome } from './pages/live-page.ts';
import { StoreScope } from './store-scope.ts';

/**
 * Tests the claims of a store until the budget is spent. Everything that a run showed is on the
 * disk before the next one starts, so the same command continues a night that was killed.
 */
export async function runNight(request: NightRequest): Promise<NightOutcome> {
  const machine = getMachine(request.systems[0]);
  const journal = openNight(request);
  const lengths = request.claims.map(({ durationMs = request.durationMs }) => durationMs);
  const usualMs = Math.max(request.durationMs, ...lengths);
  const budget = new NightBudget(journal.stored.night, usualMs, machine);
  const night = new Night(request, journal.folder, budget);
  const tonight = { request, night, journal };
  const page = new LivePage(tonight);
  const scope = new StoreScope(tonight, () => page.refresh());

  await scope.recover();
  page.showEarlierNights();
  if (request.isExtensible) request.onEstimate?.(scope.schedule.estimateMs());
  await night.run(scope).catch((error) => night.fail(error));
  if (!night.end.stopped)
    journal.update({ endedAt: machine.readDate().toISOString(), ...budget.spent });
  return page.write();
}
