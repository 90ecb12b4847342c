import {
  cas,
  type GeneratorContext,
  type Invocation,
  newValue,
} from '../../../testing/histories/invocation.ts';
import type { ModelTest, TestingModule } from '../../../testing/histories/model-tests.ts';
import { keyValue } from '../kv/testing.ts';

function draw(context: GeneratorContext): Invocation {
  const isRead = context.chance.percent(45);
  if (isRead) return { f: 'read' };
  const isExchange = context.style.answers === true && context.chance.percent(60);
  return { f: isExchange ? 'get-and-put' : 'write', input: newValue(context) };
}

const register: ModelTest = { spec: keyValue, draw, states: [null, 1, '1', [1], { a: 1 }] };

/** The test setup for `cas-register`. The presets that are based on this model reuse it. */
export const casRegister: ModelTest = {
  ...register,
  draw: (context) => (context.chance.percent(20) ? cas(context) : draw(context)),
};

export const tests: TestingModule['tests'] = { register, 'cas-register': casRegister };
