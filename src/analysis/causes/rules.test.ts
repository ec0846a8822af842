import { expect, test } from 'vitest';
import type { Cause, CauseKind } from '../diagnosis/cause';
import { byRelevance } from './relevance';
import { type CureAttempt, isImprovement, onePerCure, remainingSuspects, rootsOf } from './rules';

const cause = (kind: CauseKind, fields: Partial<Cause> = {}): Cause => ({ kind, text: { ko: '', en: '' }, ...fields });
const kinds = (causes: readonly Cause[]) => causes.map(({ kind }) => kind);

const attempt = (kind: CauseKind, fields: Partial<CureAttempt> = {}): CureAttempt => ({
  suspect: cause(kind),
  isFinding: false,
  isOld: false,
  isComplete: false,
  symptom: 'remains',
  ...fields,
});

test.each([
  ['removes its target', ['other'], true],
  ['leaves its target', ['target'], false],
  ['brings a new problem', ['new'], false],
])('a cure that %s', (_, after, helps) => {
  expect(isImprovement(['target', 'other'], after, ['target'])).toBe(helps);
});

test('of suspects with one cure, the one about the failing resource is tried', () => {
  const fix = { machine: 'node1', text: 'pcs resource clear web' };
  const suspects = [cause('disabled', { fix }), cause('banned', { fix, resources: ['web'] }), cause('no-quorum')];
  expect(kinds(onePerCure(suspects, new Set(['web'])))).toEqual(['banned']);
});

test('a fail count is the root only if nothing else was cured', () => {
  expect(kinds(rootsOf([cause('fail-count'), cause('banned')]))).toEqual(['banned']);
  expect(kinds(rootsOf([cause('fail-count')]))).toEqual(['fail-count']);
});

test.each<[string, CureAttempt[], CauseKind[]]>([
  ['a complete cure that changes nothing clears a suspect', [attempt('banned', { isComplete: true })], []],
  ['a cure that removes the symptom does not', [attempt('banned', { isComplete: true, symptom: 'gone' })], ['banned']],
  ['nor does an untried one', [attempt('banned', { isComplete: true, symptom: 'untried' })], ['banned']],
  ['a finding is never cleared', [attempt('banned', { isComplete: true, isFinding: true })], ['banned']],
  ['vague suspects come last', [attempt('no-quorum'), attempt('banned')], ['banned', 'no-quorum']],
  ['a new fail count is no suspect', [attempt('fail-count', { symptom: 'gone' })], []],
  [
    'an old fail count that decides stands alone',
    [attempt('banned'), attempt('fail-count', { isOld: true, symptom: 'gone' })],
    ['fail-count'],
  ],
])('%s', (_, attempts, expected) => {
  expect(kinds(remainingSuspects(attempts))).toEqual(expected);
});

test('weaknesses rank by what they share with the clues, and those of security explain nothing', () => {
  const weaknesses = [
    cause('not-enabled'),
    cause('banned', { resources: ['web'], machines: ['node2'] }),
    cause('disabled', { resources: ['db'] }),
    cause('open-export', { resources: ['web'] }),
    cause('open-export', { resources: ['db'] }),
  ];
  const { related, unrelated } = byRelevance(weaknesses, [{ kind: 'move', service: 'web', machine: 'node2' }], []);

  expect(kinds(related)).toEqual(['banned', 'not-enabled']);
  expect(kinds(unrelated)).toEqual(['disabled']);
});
