/** Whether an operation only reads, by its name in any workload. */
export function isRead(f: string | undefined): boolean {
  return f === 'read' || f === 'get' || f === 'poll' || f === 'list_committed_offsets';
}
