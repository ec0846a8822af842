import { expect, test } from 'vitest';
import { ruleOfError, ruleOfFacts } from './rules';

const ruleOf = (key: string, now: string | boolean) => ruleOfFacts([{ subject: 'cluster', key, now }])?.rule.en;

test.each([
  ['constraint colocation a b', 'score=500', 'score=1000000', /finite colocation/],
  ['constraint location a node1', 'score=-50', 'score=-1000000', /finite score/],
  ['role operator', 'read /cib, write //nodes', 'read //nvpair[@name="write"]', /lets a user change/],
  ['acl monitor /cib', 'write', 'read', /lets a user change/],
])('%s has a rule with %s, and none with %s', (key, fitting, other, text) => {
  expect(ruleOf(key, fitting)).toMatch(text);
  expect(ruleOf(key, other)).toBeUndefined();
});

test('only sets that order their starts are said to start one after another', () => {
  expect(ruleOf('constraint other order set a b', true)).toContain('start one after another');
  expect(ruleOf('constraint other order kind=Serialize set a b', true)).toBeUndefined();
  expect(ruleOf('constraint other order set action=stop a b', true)).toBeUndefined();
});

test('a slip that repeats an id is no reason to delete what has that id', () => {
  const rule = ruleOfError("Error: 'kill-node1' already exists")?.rule.en;

  expect(rule).toContain('twice');
  expect(rule).not.toMatch(/delete|update/i);
});
