/**
 * How the user's client has sent something over a link that belongs to someone else. `control`
 * stands for `setup` and the questions to nodes, whose links no fault touches.
 *
 * @internal
 */
export type LinkSharing = 'between clients' | 'client uses control' | 'control uses client';

const CONSEQUENCES: Readonly<Record<LinkSharing, string>> = {
  'between clients':
    "Clients used each other's connections, so a fault between clients and nodes may hit the wrong ones.",
  'client uses control':
    'Clients used the connection or the address that setup or leads got, which no fault touches.',
  'control uses client':
    "A function such as leads used a client's connection, so a fault may keep it from answering.",
};

/** What the sharing means for a test and how to end it, for `doctor` and the verdict. */
export function describeSharing(sharing: LinkSharing): string {
  return `${CONSEQUENCES[sharing]} Create each driver, pool and address inside the function that gets the nodes, not once for the module: see docs/drivers.md.`;
}
