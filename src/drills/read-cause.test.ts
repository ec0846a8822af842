import { expect, test } from 'vitest';
import { builtInCauses } from './library';
import { readCause, withOwnCauses } from './read-cause';

const GOOD = `topic: constraints
bases: [pair]
title: {ko: 금지, en: A ban}
explanation: {ko: 금지되었습니다., en: It is banned.}
breaks: [takeover]
change: a# pcs resource ban {{group}} {{b}}
latent: true
clues:
  - {look: b# pcs constraint, shows: Disabled}
cure:
  - while: "true"
    type: b# pcs resource clear {{group}}
`;

test('a cause is named by its file', () => {
  expect(readCause('mine/old-ban.yaml', GOOD)).toMatchObject({ id: 'old-ban', latent: true });
});

test('a cause that asks for labels to be enforced is still read', () => {
  expect(readCause('mine/old-ban.yaml', `${GOOD}enforcesLabels: true\n`).id).toBe('old-ban');
});

test("the built-in causes are what reading their files like an instructor's gives", () => {
  const files = import.meta.glob<string>('../../content/drills/causes/*.yaml', {
    query: '?raw',
    import: 'default',
    eager: true,
  });
  expect(builtInCauses()).toEqual(withOwnCauses([], files));
});

test.each([
  ['topic: constraints', 'topic: constraint', /:1: .*write constraints/],
  ['bases: [pair]', 'base: [pair]', /:2: .*write bases/],
  ['ban {{group}}', 'ban {{gruop}}', /:6: change: there is no variable gruop → write group/],
  ['change: a#', 'change: node1#', /:6: change: there is no machine node1/],
  ['change: a# pcs', 'change: pcs', /:6: change: /],
  ['type: b#', 'type: host#', /:12: .*there is no machine host/],
  ['shows: Disabled', 'shows: (Disabled', /:9: .*regular expression is invalid/],
  ['latent: true', 'latent: false', /leads to no trouble/],
  ['breaks: [takeover]', '', /:7: latent: a latent cause needs change and breaks/],
  ['change: a# pcs resource ban {{group}} {{b}}', "change: 'fault# {kind: fire}'", /:6: change: invalid fault/],
  ['title: {ko: 금지, en: A ban}', 'title: {ko: 금지, en: A ban', /^mine\/old-ban.yaml:3: /],
])('%s written as %s is explained', (good, bad, message) => {
  expect(() => readCause('mine/old-ban.yaml', GOOD.replace(good, bad))).toThrow(message);
});

test("an instructor's cause can't take the name of another", () => {
  expect(() => withOwnCauses(builtInCauses(), { 'fence-race.yaml': GOOD })).toThrow(
    'there is already a cause fence-race',
  );
});
