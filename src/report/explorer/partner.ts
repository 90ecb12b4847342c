import type { Scene } from './scene.ts';

/** The other message of an exchange. */
interface Partner {
  readonly message: number;
  readonly relation:
    | 'Its request'
    | 'Its reply'
    | 'The last message that the sender had received from that node';
}

function readId(body: string, name: 'msg_id' | 'in_reply_to'): string | undefined {
  return new RegExp(`"${name}":(\\d+)`).exec(body)?.[1];
}

/**
 * The request of a reply, or the reply to a request. Without ids, nobody knows which request a
 * message answers, so this is the last one that it can answer.
 */
export function findPartner(scene: Scene, at: number): Partner | undefined {
  const { from, to, atNs, body } = scene.getMessage(at);
  const [own, answered] = [readId(body, 'msg_id'), readId(body, 'in_reply_to')];
  const isBack = (other: number) =>
    scene.getMessage(other).from === to && scene.getMessage(other).to === from;
  if (answered === undefined && own !== undefined) {
    const message = scene.data.records.messages.findIndex(
      (sent, other) => other > at && isBack(other) && readId(sent.body, 'in_reply_to') === own,
    );
    // A process that starts again may use the same ids.
    const isOwn = message >= 0 && findPartner(scene, message)?.message === at;
    return isOwn ? { message, relation: 'Its reply' } : undefined;
  }
  const isRequest = (other: number) =>
    isBack(other) &&
    (answered === undefined || readId(scene.getMessage(other).body, 'msg_id') === answered);
  const message = scene.arrivals.findLast(
    (arrival) => arrival.atNs <= atNs && isRequest(arrival.message),
  )?.message;
  if (message === undefined) return undefined;
  return {
    message,
    relation:
      answered === undefined
        ? 'The last message that the sender had received from that node'
        : 'Its request',
  };
}
