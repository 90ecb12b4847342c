import { describeSharing } from '../../../contract/link-sharing.ts';
import type { ClientGuard } from '../client/guard/client-guard.ts';
import type { StoreDefinition } from '../definition.ts';
import type { ClientFinding, TrialFinding } from './check-client.ts';

const OWN_LINKS = 'each client uses its own links';

const COMMAND: ClientFinding = {
  name: 'the client is a command',
  problem: null,
  detail:
    "splitbrain can neither see nor limit where a command connects. 'outside' does not apply to it, " +
    'and nothing stops it from reaching your own copy of the store.',
};

/**
 * Adds what the guard has seen of a client during these checks. If the client shares links, the
 * checks that disturbed other connections than it used say nothing, and are left out.
 */
export function addGuardFindings(
  checked: readonly TrialFinding[],
  guard: Pick<ClientGuard, 'sharing' | 'reportStrayError'>,
  { client }: Pick<StoreDefinition, 'client'>,
): readonly ClientFinding[] {
  const { sharing } = guard;
  const findings = checked
    .filter(({ needsOwnLinks }) => sharing === undefined || !needsOwnLinks)
    .map(({ needsOwnLinks, ...finding }) => finding);
  const strayError = guard.reportStrayError();
  const errors = {
    name: 'the client handles connection errors',
    problem: strayError && `${strayError}. Such an error ends a run.`,
  };
  if ('command' in client) return [...findings, errors, COMMAND];
  if (sharing === undefined) return [...findings, errors, { name: OWN_LINKS, problem: null }];
  const isWarning = findings.length === checked.length;
  const unchecked = isWarning ? '' : ' Until then, its handling of errors cannot be checked.';
  const problem = `${describeSharing(sharing)}${unchecked}`;
  return [...findings, errors, { name: OWN_LINKS, problem, isWarning }];
}
