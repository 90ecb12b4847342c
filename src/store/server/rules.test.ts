import { describe, expect, it } from 'vitest';
import { NODE_RULE_SOURCES, NODE_RULES } from './rules.ts';

describe('the rules of a server above the Raft core', () => {
  it.each(Object.entries(NODE_RULE_SOURCES))('names the source of %s', (_rule, source) => {
    expect(source).toMatch(/§\d|Figure \d|thesis \d/);
  });

  it('gives a source for every rule', () => {
    expect(Object.keys(NODE_RULE_SOURCES).sort()).toEqual(Object.keys(NODE_RULES).sort());
  });
});
