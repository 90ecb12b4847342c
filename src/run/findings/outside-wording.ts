import type { OutsideConnection } from '../../contract/outside.ts';

const MAX_NAMED = 5;
const REASONS = {
  'own copy': 'that would reach your own copy of the store',
  'not listed': "to allow it, list it under 'outside' in splitbrain.yaml",
  'internal network': 'its networks are internal, so Compose would refuse it too',
  'no address': "'outside' lists it, but neither this machine nor Docker knows its address",
} as const;

/**
 * Describes the connections that left a run or tried to, in one phrase for each sender and outcome.
 * Refusals come first.
 */
export function describeOutside(connections: readonly OutsideConnection[]): string[] {
  const refusals = Object.keys(REASONS) as (keyof typeof REASONS)[];
  return [...refusals, undefined].flatMap((refusal) => {
    const alike = connections.filter((connection) => connection.refusal === refusal);
    const senders = new Map<string, string[]>();
    for (const from of new Set(alike.map((connection) => connection.from))) {
      const addresses = alike
        .filter((connection) => connection.from === from)
        .map(({ address }) => address);
      const named = listAddresses([...new Set(addresses)]);
      senders.set(named, [...(senders.get(named) ?? []), from ?? 'the client']);
    }
    return [...senders].map(([addresses, names]) => {
      const who = names.join(', ');
      if (refusal === undefined) return `${who} connected to ${addresses}, where no fault applies`;
      return `${who} tried ${addresses}, which splitbrain refused: ${REASONS[refusal]}`;
    });
  });
}

function listAddresses(addresses: readonly string[]): string {
  const more = addresses.length - MAX_NAMED;
  return `${addresses.slice(0, MAX_NAMED).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}
