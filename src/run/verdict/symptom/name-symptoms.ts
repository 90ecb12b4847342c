import { nameBadge, type Symptom } from '../../findings/symptom.ts';
import type { RunRecords } from '../../records/records.ts';
import type {
  FailureSite,
  JudgementPart,
  SymptomsPart,
} from '../../records/verdict-parts/judgement.ts';
import type { HistoryCheckOptions } from '../check-history.ts';
import type { GatheredFacts } from '../gather-facts.ts';
import { nameAnomalies } from './anomaly-symptom.ts';
import { findSymptom, listAllowedExits, listDoubts, listSymptoms } from './find-symptom.ts';
import { findLastingAnomaly } from './lasting-symptom.ts';

/** How the problems of a run show. */
export interface NamedSymptoms {
  /** The judgement with its symptoms. A wrong answer in its `failure` has a name. */
  readonly judgement: JudgementPart & SymptomsPart;
  /** Null unless the first finding is a wrong answer. */
  readonly anomaly: Symptom | null;
  /** Where data went wrong and stayed so. */
  readonly lastingSite: FailureSite | null | undefined;
}

/** Gives each finding of a judgement the symptom by which nights recognise it. */
export function nameSymptoms(
  records: RunRecords,
  gathered: GatheredFacts,
  judgement: JudgementPart,
  options: HistoryCheckOptions,
): NamedSymptoms {
  const { facts } = gathered;
  const { failure } = judgement;
  const hasWrongAnswer = judgement.findings?.some(({ kind }) => kind === 'counterexample');
  const anomalies = hasWrongAnswer ? nameAnomalies(records, gathered) : null;
  const { kind, detail } = (failure?.kind === 'answer' && anomalies?.whole) || {};
  const anomaly = kind === undefined ? null : { kind, ...(detail !== undefined && { detail }) };
  const symptom = findSymptom(records, gathered, judgement, anomaly);
  const [first] = facts.check?.counterexamples ?? [];
  const name = anomaly && (first?.anomaly?.name ?? first?.kind ?? nameBadge(anomaly));
  const lasting = hasWrongAnswer ? findLastingAnomaly(records, gathered, options) : null;
  const doubts = listDoubts(facts);
  const allowedExits = listAllowedExits(records, facts);
  return {
    judgement: {
      ...judgement,
      ...(allowedExits.length > 0 && { allowedExits }),
      ...(doubts.length > 0 && { doubts }),
      ...(symptom && { symptom, symptoms: listSymptoms(facts, anomalies, lasting) }),
      ...(failure && name && { failure: { ...failure, name } }),
    },
    anomaly,
    lastingSite: lasting?.site,
  };
}
