import type { BundleFrame } from './tracing.ts';

const VERBS =
  'send|reply|respond|answer|call|rpc|emit|post|print|output|enqueue|queue|push|broadcast|encode|serialize|transmit|deliver';
const OBJECTS =
  'Message|Msg|Json|Line|To|Rpc|Request|Reply|Response|Error|Ok|All|Raw|Async|Sync|Later|Client|Peer|Node';
/** `sendAppendEntries` decides what it sends, but `sendMessage` does not. */
const HELPER_NAME = new RegExp(`^[#_]?(${VERBS})(_?(${OBJECTS}))*$`, 'i');
/** How far below its first call a helper may have a callback. */
const MAX_CALLBACK_LINES = 10;

/**
 * The innermost frame that does more than pass a message on. A helper is known by its name, or
 * because it has sent messages of several kinds.
 *
 * @param frames innermost first
 */
export function findDecidingFrame<Frame extends BundleFrame>(
  frames: readonly Frame[],
): Frame | undefined {
  const others = frames.filter((frame, i) => !isHelper(frame, frames[i + 1]));
  return others.find(({ isShared }) => isShared !== true) ?? others[0] ?? frames[0];
}

function isHelper({ name, line }: BundleFrame, caller: BundleFrame | undefined): boolean {
  if (name !== null) return HELPER_NAME.test(name.split('.').at(-1) ?? '');
  if (caller?.name == null || !isHelper(caller, undefined)) return false;
  return line >= caller.line && line <= caller.line + MAX_CALLBACK_LINES;
}
