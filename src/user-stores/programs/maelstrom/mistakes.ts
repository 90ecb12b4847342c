/** Words for the mistakes that make a program seem silent. Each follows the name of a node. */
import { maskKnownSecrets } from '../../../base/secrets/known-secrets.ts';

const SHOWN_LENGTH = 200;

export const NO_OUTPUT =
  'printed no line on standard output. End each message with a newline, and flush the output, as with print(…, flush=True) in Python';

/** @param answer as the program printed it */
export function describeStrayAnswer(answer: string): string {
  return `printed '${shortenLine(answer)}', which answers no request. Copy the request's 'msg_id' to 'in_reply_to' in the body, and its 'src' to 'dest'`;
}

export function shortenLine(printed: string): string {
  const line = maskKnownSecrets(printed);
  return line.length > SHOWN_LENGTH ? `${line.slice(0, SHOWN_LENGTH)}…` : line;
}
