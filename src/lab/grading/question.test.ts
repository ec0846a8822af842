import { expect, test } from 'vitest';
import { worldFacts } from '../../analysis/facts/world-facts';
import { compileFormula } from '../expressions/predicate';
import { startWorld } from '../worlds/worlds';
import { answerPredicate } from './question';

const start = await startWorld('bare', 1);

test.each([
  ["'Node1'", 'ｎｏｄｅ1', 'node11'],
  ['size(machines) * 200', '1,000', '1,00'],
  ['0', '0.0', ''],
  ['machines.node1.running', '예', 'no'],
  ["['a', 'b']", 'B, a', 'a b c'],
  ["['a', 'b']", 'a b', 'a'],
  ['true', 'YES', 'yes or no'],
  ['false', '아니요', 'not sure'],
  ['3', '3', '3 or 4'],
  ['3', '3.0', '3.4'],
  ["'no quorum'", 'No   quorum', 'quorum'],
  ['machines.node1.cluster.online', 'none', 'node1'],
])('%s is answered by %j, and not by %j', (source, right, wrong) => {
  const passes = (text: string) =>
    answerPredicate('q', compileFormula(source))(worldFacts(start), {
      ...start,
      lab: { id: '', reached: {}, answers: { q: text } },
    });
  expect([passes(right), passes(wrong)]).toEqual([true, false]);
});
