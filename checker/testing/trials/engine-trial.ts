import type { Engine } from '../../faster/engines/engine.ts';
import { replay } from '../../replay.ts';
import { expectEvidence } from '../brute-force/evidence.ts';
import type { Trial } from './try-many.ts';

/** Compares an engine with brute force: the verdict, the order and the culprits. */
export function engineTrial(engine: Engine): Trial {
  return ({ model, spec, operations, subject, answer }) => {
    const decision = engine.decide(subject, model.init());
    if (decision === null) return 'unknown';
    const { verdict } = decision;
    if (verdict !== answer) throw new Error(`expected ${answer}, ${engine.name} says ${verdict}`);
    if (decision.verdict === 'valid') {
      const problem = replay(operations, decision.order, model);
      if (problem !== null) throw new Error(`${engine.name}'s order does not replay: ${problem}`);
      return verdict;
    }
    expectEvidence(subject.operations, [...new Set(decision.culprits)], spec);
    return verdict;
  };
}
