export function isRead(f: string | undefined): boolean {
  return f === 'read' || f === 'get' || f === 'poll' || f === 'list_committed_offsets';
}
