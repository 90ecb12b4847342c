import { check } from '../../check.ts';
import { defineModel } from '../../core/models/define-model.ts';
import type { Model } from '../../core/models/model.ts';
import {
  expectEvidence,
  expectOneBlame,
  expectViolatingOperation,
} from '../brute-force/evidence.ts';
import { outcomeOf, type Trial } from './try-many.ts';

/** Compares the verdict of `check` with brute force. */
export const verdictTrial: Trial = ({ checked, expected }) => {
  if (checked.verdict === expected) return outcomeOf(expected);
  throw new Error(`expected ${expected}, check says ${checked.verdict}`);
};

/**
 * Checks that `check` gives the same verdict as brute force. For a violation, brute force also
 * verifies the counterexample.
 */
export function checkTrial(model: Model): Trial {
  return ({ paired, spec, operations, subject, expected }) => {
    const { verdict, engine, counterexample } = check(paired, model);
    if (verdict !== expected) throw new Error(`expected ${expected}, check says ${verdict}`);
    if ((verdict === 'violation') !== (counterexample !== null)) {
      throw new Error(`the verdict is ${verdict}, but the counterexample is ${counterexample}`);
    }
    if (counterexample === null) return outcomeOf(expected);
    expectEvidence(operations, counterexample.culprits, spec);
    expectOneBlame(counterexample, operations);
    // Compare the violating operation only if the search found it. A fast engine looks at a subset
    // of the history, so it may blame a different operation.
    if (engine === 'search') {
      expectViolatingOperation(counterexample.violatingOperation, subject.operations, spec);
    }
    return 'violation';
  };
}

/** Like `checkTrial`, but wraps the model as a custom one, so only the search can decide it. */
export function customModelTrial(model: Model): Trial {
  return checkTrial(toCustomModel(model));
}

/**
 * Turns a built-in model into one that a user might write. The new model has none of the optional
 * speed-ups, and it ignores the output of an `info` operation.
 */
function toCustomModel({ name, init, step, isPure, objection, interpret }: Model): Model {
  return defineModel({
    name,
    init,
    isPure,
    objection,
    ...(interpret !== undefined && { interpret }),
    step: (state, operation) => {
      const isInDoubt = operation.outcome === 'info';
      return step(state, isInDoubt ? { ...operation, output: undefined } : operation);
    },
  });
}
