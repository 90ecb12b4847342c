import { readdirSync } from 'node:fs';
import type { Json } from '../../history/event.ts';
import type { Chance } from './chance.ts';
import type { GeneratorContext, Invocation } from './invocation.ts';
import type { Spec } from './spec.ts';

/** What the tests of all models need to know about one. */
export interface ModelTest {
  readonly spec: Spec;
  /** Draws the next operation of a random history. */
  readonly draw: (context: GeneratorContext) => Invocation;
  /** Makes a wrong answer of a right one, if any change of lists and numbers would be malformed. */
  readonly change?: (seen: unknown, chance: Chance) => unknown;
  /** Some different states of the model. */
  readonly states: readonly Json[];
}

/** What the file `testing.ts` in a model's folder exports: its models, by their names. */
export interface TestingModule {
  readonly tests: Readonly<Record<string, ModelTest>>;
}

const folder = new URL('../../models/', import.meta.url);
/** `testing.js` after compiling. */
const file = `testing${import.meta.url.slice(-3)}`;
const modules = readdirSync(folder, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => import(new URL(`${name}/${file}`, folder).href) as Promise<TestingModule>);

/** Every model of this package by its name. */
const modelTests: Readonly<Record<string, ModelTest>> = Object.fromEntries(
  (await Promise.all(modules)).flatMap(({ tests }) => Object.entries(tests)),
);

/** @throws Error if the model's folder lacks it */
export function testOf(model: string): ModelTest {
  const test = modelTests[model];
  if (test !== undefined) return test;
  throw new Error(`model ${model} has no test data: export it from testing.ts in its folder`);
}
