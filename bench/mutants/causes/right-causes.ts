// The labels are model-labelled, from the text of each cause and the mistake of each mutant.
// To keep the score meaningful, do not add a mutant to a cause because a run named that cause.

/** Where a mistake is planted. The ids of the two lists overlap. */
export type Host = 'store' | 'program';

/** A read gets the state of an earlier moment. */
const OLD_READS = {
  store: 'A18 A18b A18c C2 C3 C4 C4b C5 C5b C6 C7 C8 C8b C9 C10 C13 C15',
  program: 'R1 R2 R3 R4 R5 Q4',
};

/** For each cause, the mutants whose mistake it describes. Of all others it is wrong. */
const RIGHT: Readonly<Record<string, Partial<Record<Host, string>>>> = {
  'counts copies of old entries': { store: 'B1', program: 'G5' },
  'follower commits too much': { store: 'B9 B9b', program: 'T8' },
  'follower reports its whole log': { store: 'B12', program: 'T10' },
  'counts late acknowledgements': { store: 'B15', program: 'T2' },
  'keeps matchIndex': { store: 'B14', program: 'Q5' },
  'sorts indexes as text': { store: 'B4', program: 'T9' },
  'counts what it has sent': { program: 'G8' },
  'cuts its log after a request': { store: 'B6', program: 'T7' },
  'drops entries after a snapshot': { store: 'D7', program: 'S2' },
  'does not check the previous entry': { store: 'B5 B5b B17b', program: 'G6' },
  'does not write or read back': { store: 'A1 A2 A16 A16b D10b E7 E9', program: 'D1 G2 G10' },
  'not on disk': { store: 'A1 A2 A16 A16b D10b E1 E6 E7 E9', program: 'D1 D2 D3 G1 G2 G10 T1' },
  'does not save its term': { store: 'A2' },
  'obeys an old term': { store: 'A11', program: 'G9' },
  'keeps its role in a higher term': { program: 'T6' },
  'counts late votes': { store: 'A8', program: 'G7' },
  'counts a vote twice': { program: 'Q2' },
  'counts refusals as votes': { store: 'A8b' },
  'keeps old votes': { program: 'T5' },
  'does not check its vote': { store: 'A3', program: 'G3' },
  'compares logs wrongly': { store: 'A5 A6 A7 A14', program: 'S3 G4 T3' },
  'diverges after a snapshot': { store: 'D1 D2 D3 D5 D8' },
  'wrong label of a snapshot': { store: 'D2 D3' },
  'snapshot lacks a part': { store: 'D1 D5 D8' },
  'reads without the leader': { store: 'C2 C13', program: 'R2 R3 R4 R5 Q4' },
  'replaced leader reads': { store: 'C2 C4 C6 C7 C9 C10', program: 'R2 R3 R4 R5 Q4' },
  'new leader reads too early': { store: 'C3', program: 'R1' },
  'read does not wait': { store: 'C5' },
  'read index too low': { store: 'C4b C5b' },
  'lease lasts too long': { store: 'A18 A18b A18c C6 C7 C8 C8b C9 C10 C15' },
  'counts earlier heartbeats': { store: 'C4' },
  'read without a majority': { store: 'C2' },
  'read without a fresh index': { store: 'C4b C13' },
  'answer of an old term': OLD_READS,
  'old copy': OLD_READS,
  'cut-off node reads': OLD_READS,
  'failed write': { store: 'G9', program: 'C1 C2 C5' },
  'executed twice': { store: 'G1 G1b G1c D1', program: 'C5' },
  'lost write': { store: 'B20 G2 G3', program: 'C3 C4' },
  'acknowledges alone': { store: 'B2 B3 B19 B20', program: 'C3 G8' },
  'serves damaged data': { store: 'E8' },
};

/** Whether a cause describes the mistake of a mutant. */
export function isRightCause(cause: string, host: Host, id: string): boolean {
  return RIGHT[cause]?.[host]?.split(' ').includes(id) === true;
}
