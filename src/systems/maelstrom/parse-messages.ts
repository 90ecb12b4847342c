import type { Message } from './messages.ts';

const STRING_OR_BRACKET = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]/g;

/**
 * Returns the messages that a program printed in one line; null if there is something else. There are several if
 * threads print at the same time: Python, for example, writes the end of a line separately.
 */
export function parseMessages(line: string): readonly Message[] | null {
  const message = parseMessage(line);
  if (message !== null) return [message];
  const messages = objectsIn(line).map(parseMessage);
  return messages.includes(null) ? null : messages.filter((each) => each !== null);
}

function parseMessage(text: string): Message | null {
  try {
    const { src, dest, body } = JSON.parse(text);
    const isMessage = typeof dest === 'string' && typeof body?.type === 'string';
    return isMessage ? { src, dest, body, text: bodyText(text) } : null;
  } catch {
    return null;
  }
}

/** The text of the object `body` in the JSON of a message. */
function bodyText(message: string): string {
  let [text, name, from, depth] = ['', '', 0, 0];
  for (const { 0: token, index } of message.matchAll(STRING_OR_BRACKET)) {
    if (token === '{' || token === '[') {
      depth += 1;
      if (depth === 2) from = index;
    } else if (token === '}' || token === ']') {
      depth -= 1;
      if (depth === 1 && JSON.parse(name) === 'body') text = message.slice(from, index + 1);
    } else if (depth === 1) name = token;
  }
  return text;
}

/** Splits a text after each object that is complete. */
function objectsIn(text: string): string[] {
  const objects: string[] = [];
  let [from, depth, isInString] = [0, 0, false];
  for (let i = 0; i < text.length; i++) {
    const character = text[i];
    if (character === '"') isInString = !isInString;
    else if (isInString) i += character === '\\' ? 1 : 0;
    else if (character === '{') depth += 1;
    else if (character === '}') {
      depth -= 1;
      if (depth !== 0) continue;
      objects.push(text.slice(from, i + 1));
      from = i + 1;
    }
  }
  return [...objects, text.slice(from)].filter((each) => each.trim() !== '');
}
