import { expect, test } from 'vitest';
import { checksum } from '../../../authoring/explicit/checksum';
import { corrected } from '../../../authoring/explicit/correct';
import { readExplicit } from '../../../authoring/explicit/read';
import { machineChanges, nodeChanges } from './machine-changes';

const TEXT = '```sh web1,web2\ntouch a\n```\n\n```sh web2\ntouch b\n```\n';

function readingsOn(machines: string[], changes = machineChanges) {
  const corrections = changes(readExplicit(TEXT), ['web1', 'web2'], machines);
  return readExplicit(corrections.reduce(corrected, TEXT)).steps.map(({ reading }) => reading);
}

test('steps follow a renamed machine', () => {
  expect(readingsOn(['web1', 'db'])).toMatchObject([{ machines: ['web1', 'db'] }, { machines: ['db'], doubts: [] }]);
});

test.each([
  ['web2# touch c', 'web2# touch c', undefined],
  ['web2# touch c', '', 'web2# touch c'],
  ['web1-2# touch c', 'web1-2# touch c', undefined],
])('once web2 is renamed, the set-up %j that was guessed as %j is %j', (before, guess, wanted) => {
  const text = corrected(TEXT, { kind: 'settings', settings: { before, guessed: { before: checksum(guess) } } });
  const corrections = machineChanges(readExplicit(text), ['web1', 'web2'], ['web1', 'db']);

  expect(readExplicit(corrections.reduce(corrected, text)).settings.before).toBe(wanted);
});

test('a step whose only machine is removed becomes a question', () => {
  expect(readingsOn(['web1'])).toMatchObject([
    { machines: ['web1'], doubts: [] },
    { machines: ['web1'], doubts: ['machine'] },
  ]);
});

test('nodes may be renamed while others join', () => {
  expect(readingsOn(['oak', 'elm', 'ash'], nodeChanges)).toMatchObject([
    { machines: ['oak', 'elm', 'ash'] },
    { machines: ['elm'], doubts: ['machine'] },
  ]);
});

test('a node that joins gets the steps that all nodes have, as a question', () => {
  expect(readingsOn(['web1', 'web2', 'web3'], nodeChanges)).toMatchObject([
    { machines: ['web1', 'web2', 'web3'], doubts: ['machine'] },
    { machines: ['web2'], doubts: [] },
  ]);
});

test('the steps of a single node stay on it', () => {
  expect(nodeChanges(readExplicit('```sh oak\ntouch a\n```\n'), ['oak'], ['oak', 'elm'])).toEqual([]);
});
