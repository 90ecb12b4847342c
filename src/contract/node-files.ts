/** Files in the `nodes/` folder of a run that record what the nodes did. */
export const NODE_FILES = {
  messages: 'messages.jsonl',
  arrivals: 'arrivals.jsonl',
  answers: 'answers.jsonl',
  senders: 'senders.json',
  processes: 'processes.jsonl',
} as const;

/** What happens to the process of a node. An `exit` is one that no fault has asked for. */
export const PROCESS_EVENTS = [
  'start',
  'crash',
  'power cut',
  'shutdown',
  'exit',
  'failed write',
  'failed sync',
] as const;
export type ProcessEvent = (typeof PROCESS_EVENTS)[number];

/** Begins the lines that splitbrain adds to a node's log for its starts and exits. */
export const LOG_MARK = '--- splitbrain: ';

/** A file of messages or a program's log may lose its beginning once it has this size. */
export const MESSAGES_BYTES: number = 32 * 1024 * 1024;
export const LOG_BYTES: number = 1024 * 1024;
/** While a run goes on, the older half of such a file has this suffix. */
export const OLDER_SUFFIX = '.old';
