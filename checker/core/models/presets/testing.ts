import { newValue } from '../../../testing/histories/invocation.ts';
import type { ModelTest, TestingModule } from '../../../testing/histories/model-tests.ts';
import { answer, changeTo, exchange, refuse } from '../../../testing/histories/spec.ts';
import { drawLockOperation } from '../lock/testing.ts';
import { casRegister } from '../register/testing.ts';

const mutex: ModelTest = {
  spec: (state, { f }) => {
    const isFree = state === 'null';
    if (isFree !== (f === 'acquire')) return refuse(state);
    return changeTo(isFree ? true : null);
  },
  draw: drawLockOperation,
  states: [false, true],
};

const texts: ModelTest = {
  spec: (state, { f, input }) => {
    const held = String(JSON.parse(state) ?? '');
    if (f === 'get') return answer(state, held);
    if (f === 'get-and-append') return exchange(held + String(input), held);
    return changeTo(f === 'put' ? input : held + String(input));
  },
  draw: (context) => {
    const append = context.style.answers === true ? 'get-and-append' : 'append';
    const f = context.chance.pick(['get', 'get', 'append', append, 'put']);
    return f === 'get' ? { f } : { f, input: `${newValue(context)}.` };
  },
  states: ['', 'abc', 'ab'],
};

export const tests: TestingModule['tests'] = {
  'etcd-log': casRegister,
  'knossos-cas-register': {
    ...casRegister,
    spec: (state, request) => casRegister.spec(state === 'null' ? '0' : state, request),
  },
  'knossos-mutex': mutex,
  'porcupine-kv': texts,
};
