import { expect, test } from 'vitest';
import { readSuites } from './suites';
import { runsTool, verdictOf } from './verdict';

test('every known difference belongs to a step that is counted', () => {
  for (const { name, steps, reasons } of readSuites()) {
    const ids = new Set(steps.map(({ id }) => id));
    expect(ids.size, name).toBeGreaterThan(0);
    expect(
      [...reasons.keys()].filter((id) => !ids.has(id)),
      name,
    ).toEqual([]);
  }
});

test.each([
  [undefined, 'equal'],
  ['wording: another order', 'wording'],
  ['not simulated: thin pools', 'not simulated'],
  ['timing: a busy recorder', 'inconclusive'],
  ['not looked into yet', 'wrong outcome'],
  ['wordng: a mistyped label', 'wrong outcome'],
])('the reason %j counts as %s', (reason, verdict) => {
  expect(verdictOf(reason)).toBe(verdict);
});

test.each([
  ['pcs', true],
  ['sleep 3; LANG=C pcs status | head', true],
  ['for n in 1 2; do pcs node standby node$n; done', true],
  ['dnf install pcs', false],
  ['pcsd --help', false],
])('%j runs pcs: %s', (command, runs) => {
  expect(runsTool(command, 'pcs')).toBe(runs);
});
