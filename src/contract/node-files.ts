/** Files in the `nodes/` folder of a run that record what the nodes sent. */
export const NODE_FILES = {
  messages: 'messages.jsonl',
  arrivals: 'arrivals.jsonl',
  answers: 'answers.jsonl',
  senders: 'senders.json',
} as const;

/** A file of messages or a program's log may lose its beginning once it has this size. */
export const MESSAGES_BYTES: number = 32 * 1024 * 1024;
export const LOG_BYTES: number = 1024 * 1024;
/** While a run goes on, the older half of such a file has this suffix. */
export const OLDER_SUFFIX = '.old';
