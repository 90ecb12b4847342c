import { readdirSync } from 'node:fs';
import type { Json } from '../../core/history/event.ts';
import type { Chance } from './chance.ts';
import type { GeneratorContext, Invocation } from './invocation.ts';
import type { Spec } from './spec.ts';

/** What the shared tests need to know about a model. */
export interface ModelTest {
  readonly spec: Spec;
  /** Draws the next operation of a random history. */
  readonly draw: (context: GeneratorContext) => Invocation;
  /**
   * Turns a right answer into a wrong one that is still well-formed for this model. Default:
   * `changeValue` in wrong-answer.ts.
   */
  readonly change?: (seen: unknown, chance: Chance) => unknown;
  /** A few distinct example states of the model. */
  readonly states: readonly Json[];
}

/** The exports of `testing.ts` in a model's folder: test data by model name. */
export interface TestingModule {
  readonly tests: Readonly<Record<string, ModelTest>>;
}

const folder = new URL('../../core/models/', import.meta.url);
/** `testing.ts`, or `testing.js` when this file runs compiled. */
const file = `testing${import.meta.url.slice(-3)}`;
const modules = readdirSync(folder, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => import(new URL(`${name}/${file}`, folder).href) as Promise<TestingModule>);

/** The test data of every built-in model, by model name. */
const modelTests: Readonly<Record<string, ModelTest>> = Object.fromEntries(
  (await Promise.all(modules)).flatMap(({ tests }) => Object.entries(tests)),
);

/**
 * Looks up the specification and the generator of a built-in model.
 *
 * @throws Error if the model's folder exports no test data for the model
 */
export function testOf(model: string): ModelTest {
  const test = modelTests[model];
  if (test !== undefined) return test;
  throw new Error(`model ${model} has no test data: export it from testing.ts in its folder`);
}
