/** What nodes were seen to do, as far as it decides which faults they must survive. @internal */
export interface NodeActivity {
  /** The files that one of them has written. Missing if none has any. */
  readonly files?: readonly string[];
  /** Whether they have sent each other messages. */
  readonly hasMessages?: true;
}

/** The kinds of fault without which a run has not tested this activity. */
export function listNeededFaults({
  files,
  hasMessages,
}: NodeActivity = {}): readonly ('crash' | 'partition')[] {
  return [...(files ? ['crash' as const] : []), ...(hasMessages ? ['partition' as const] : [])];
}
