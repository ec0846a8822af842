import { expect, test } from 'vitest';
import { corrected } from '../../../authoring/explicit/correct';
import type { Doubt } from '../../../authoring/explicit/model';
import { readExplicit } from '../../../authoring/explicit/read';
import { addition, changeInEditor, fieldsOfEditor, fieldsOfStep } from './step-fields';

test.each<[Doubt[], string | undefined]>([
  [['machine', 'write'], undefined],
  [['machine'], 'append'],
])('the copy of a file with the questions %j is written by %s', (doubts, kept) => {
  const reading = { machines: ['web1'], file: '/etc/motd', write: 'append', doubts } as const;
  const text = corrected('', { kind: 'add', after: -1, text: 'Welcome', reading });
  const copies = readExplicit(text).steps.map((step) => addition(step, fieldsOfStep(step, ['web2']), 'after'));

  const [, copy] = readExplicit(copies.reduce(corrected, text)).steps;
  expect(copy?.reading.machines).toEqual(['web2']);
  expect(copy?.reading.write).toBe(kept);
});

test.each([
  ['Listen 80\nUser a', 'Listen 8008\nUser a', "sed -i -e 's/^Listen 80$/Listen 8008/' /etc/a", undefined],
  ['root /a.*', 'root /b&c', String.raw`sed -i -e 's/^root \/a\.\*$/root \/b\&c/' /etc/a`, undefined],
  ['on\non', 'on\noff', 'on\noff', 'replace'],
  ['one\ntwo', 'two\nthree', 'two\nthree', 'replace'],
  ['one', 'one\ntwo', 'two', 'append'],
])('an edit of %j to %j is stored beside its unchanged sentence', (before, text, stored, write) => {
  const markdown = 'Open `vi /etc/a`<!-- sh web1 --> and change it.';
  const edited = { text, write: 'replace', opened: { file: '/etc/a', text: `${before}\n` } } as const;
  const corrections = readExplicit(markdown).steps.flatMap((step) =>
    changeInEditor(step, { ...fieldsOfEditor(step, ['web1']), ...edited }, true),
  );

  const { steps } = readExplicit(corrections.reduce(corrected, markdown));
  expect(steps[1]?.reading.write).toBe(write);
  expect(steps).toMatchObject([
    { text: 'vi /etc/a', reading: { action: 'show' } },
    { text: stored, reading: { action: 'run', isHidden: true } },
  ]);
});
