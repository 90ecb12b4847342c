import type { LineOfKind, TraceLine } from '../../events.ts';
import type { BrokenInvariant } from '../../finding.ts';
import { isRecord } from '../../sources/message-fields.ts';
import { type CauseAnalysis, chooseGuess, type Records } from './records.ts';

const MAX_PARTS = 3;
const MAX_LENGTH = 80;

/** For `state machine safety`: which part differs, and what happened since the nodes agreed. */
export function diagnoseDivergence(
  { events }: BrokenInvariant,
  records: Records,
): CauseAnalysis | null {
  const [first, other] = events.toSorted((a, b) => a.time - b.time);
  if (first?.ev !== 'apply' || other?.ev !== 'apply') return null;
  const listApplied = ({ node, time, index }: LineOfKind<'apply'>) =>
    records.list('apply', node, time).filter((line) => line.index < index);
  const earlier = new Map(
    listApplied(first).map((line) => [`${line.index} ${line.stateHash}`, line]),
  );
  const agreed = listApplied(other).findLast((line) =>
    earlier.has(`${line.index} ${line.stateHash}`),
  );
  const since = [earlier.get(`${agreed?.index} ${agreed?.stateHash}`), agreed];
  const listSince = <E extends 'start' | 'restore'>(ev: E) =>
    [first, other].flatMap(({ node, time }, i) =>
      records
        .list(ev, node, time)
        .filter(
          (line) => line.time > (since[i]?.time ?? 0) && (ev !== 'start' || line.incarnation > 1),
        )
        .slice(-1),
    );
  const loads = listSince('restore');
  const starts = listSince('start');
  const nameAll = (lines: readonly TraceLine[]) =>
    [...new Set(lines.map(({ node }) => records.name(node)))].join(' and ');
  const period = agreed
    ? `Since both had the same state after entry ${agreed.index}`
    : 'Before that';
  const parts = describeDifferences(first, other, records);
  const only = describeOnlyParts(first, other);
  const when = `${only === null ? '' : `${only} `}${period}`;
  return {
    clues: [...records.tell(...starts, ...loads, first), ...records.tellWrong(other, parts)],
    guess: chooseGuess(
      [
        'diverges after a snapshot',
        records.tell(...loads),
        `${when}, ${nameAll(loads)} loaded a snapshot. So the snapshot is probably missing part of the state, such as the clients’ sessions, or has the wrong index.`,
      ],
      [
        'diverges after a restart',
        records.tell(...starts),
        `${when}, ${nameAll(starts)} restarted. So a restart probably skips entries, or applies some twice.`,
      ],
    ),
  };
}

/** For `snapshot label equals state`: which part of the snapshot differs. */
export function diagnoseSnapshot(
  { events }: BrokenInvariant,
  records: Records,
): CauseAnalysis | null {
  const [known, snapshot] = events
    .filter((line) => 'stateHash' in line)
    .toSorted((a, b) => Number(a.ev !== 'apply') - Number(b.ev !== 'apply'));
  if (known?.stateParts === undefined || snapshot?.stateParts === undefined) return null;
  const clues = [
    ...records.tell(known),
    ...records.tellWrong(snapshot, describeDifferences(known, snapshot, records)),
  ];
  if (known.index !== snapshot.index) {
    const text = `${records.name(snapshot.node)} had applied entry ${known.index}, but labelled its snapshot with entry ${snapshot.index}. So the label probably comes from ${snapshot.index > known.index ? 'the commit index or the end of the log' : 'an earlier moment, or is off by one'}. It must be the last applied entry.`;
    return { clues, guess: chooseGuess(['wrong label of a snapshot', records.tell(known), text]) };
  }
  const only = describeOnlyParts(known, snapshot);
  const step =
    snapshot.ev === 'restore'
      ? 'saved in a snapshot, or not replaced when one is loaded'
      : 'captured at the moment of the label';
  return {
    clues,
    guess: chooseGuess([
      'snapshot lacks a part',
      only !== null && records.tell(snapshot),
      `${only} So that is probably not ${step}.`,
    ]),
  };
}

type State = LineOfKind<'apply' | 'capture' | 'restore'>;

function describeDifferences(apply: State, other: State, records: Records): readonly string[] {
  const where = ({ ev, node }: State) =>
    `${ev === 'apply' ? 'on' : 'in the snapshot of'} ${records.name(node)}`;
  return listDifferences(readParts(apply), readParts(other), 'the state')
    .slice(0, MAX_PARTS)
    .map(
      ([path, first, second]) =>
        `${path} is ${first} ${where(apply)}, but ${second} ${where(other)}`,
    );
}

/** A sentence that names the parts that differ. Null unless some differ and others do not. */
function describeOnlyParts(first: State, other: State): string | null {
  const a = readParts(first);
  const b = readParts(other);
  if (!isRecord(a) || !isRecord(b)) return null;
  const all = Object.keys({ ...a, ...b });
  const names = all.filter((name) => listDifferences(a[name], b[name], name).length > 0);
  if (names.length === 0 || names.length === all.length || names.length > MAX_PARTS) return null;
  const list = names.map((name) => name.slice(0, MAX_LENGTH)).join(' and ');
  return `The states differ only in ${list}.`;
}

/** A state line may give any JSON as its hash. */
function readParts({ stateParts, stateHash }: State): unknown {
  if (stateParts !== undefined) return stateParts;
  try {
    return stateHash.startsWith('{') ? JSON.parse(stateHash) : stateHash;
  } catch {
    return stateHash;
  }
}

function listDifferences(first: unknown, other: unknown, path: string): (readonly string[])[] {
  if (isRecord(first) && isRecord(other)) {
    return Object.keys({ ...first, ...other }).flatMap((key) =>
      listDifferences(first[key], other[key], path === 'the state' ? key : `${path}.${key}`),
    );
  }
  const [a, b] = [first, other].map((value) =>
    typeof value === 'string' ? value : (JSON.stringify(value) ?? 'missing'),
  );
  return a === b ? [] : [[path, `${a}`.slice(0, MAX_LENGTH), `${b}`.slice(0, MAX_LENGTH)]];
}
