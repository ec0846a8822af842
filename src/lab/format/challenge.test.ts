import { expect, test } from 'vitest';
import { commandsGivenAway } from '../prover/challenge';
import type { LabFiles } from './files';
import { problemsOf, readLab } from './read-lab';
import { labRevision } from './revision';
import { studentEdition } from './student-edition';

const yaml = (title: string) => `id: rename
title: ${title}
world: ready
machines: [node1]
variables: {name: {oneOf: [web1]}}
unaided: true
goals:
  - {id: name, text: {ko: 'node1의 이름은 {{name}}', en: 'node1 is called {{name}}.'}, checks: [{running: web}]}
  - {id: secret, hidden: true, text: {ko: 비밀, en: A secret.}, checks: [{running: web}]}
`;

const GUIDED =
  '# Rename\n\nThe machine `node1` has moved.\n\nLook at `hostnamectl status`.\n\nType this:\n\n```sh node1\nhostnamectl set-hostname {{name}}\n```\n';

const lab: LabFiles = {
  'lab.yaml': yaml('{ko: 이름, en: Rename}'),
  'en.md': GUIDED,
  'ko.md': GUIDED,
  'solution.sh': 'node1# true; hostnamectl set-hostname {{name}}\n',
};
const written = { ...lab, 'challenge.en.md': 'Call it {{name}}.', 'challenge.ko.md': '이름: {{name}}' };

test('a lab without a challenge text gets its introduction and visible goals', () => {
  const { en } = readLab(null, lab).challenge!;
  expect(en).toContain('# Rename\n\nThe machine `node1` has moved.\n\n## What to do\n\n1. node1 is called web1.\n\n>');
  expect(en).not.toMatch(/hostnamectl|secret/);
});

test('a text without commands has no challenge mode', () => {
  expect(readLab(null, { ...lab, 'en.md': '# Rename', 'ko.md': '# 이름' }).challenge).toBeNull();
});

test('a challenge text has the student’s values, is in the student edition, and is no part of the revision', () => {
  expect(readLab(null, studentEdition(written)).challenge).toEqual({ en: 'Call it web1.', ko: '이름: web1' });
  expect(labRevision(written)).toBe(labRevision(lab));
});

test('its translation is required, except in a lab in one language', () => {
  const { 'challenge.ko.md': _, ...english } = written;
  expect(problemsOf(english).map(({ file }) => file)).toEqual(['challenge.ko.md']);
  expect(readLab(null, { ...english, 'lab.yaml': yaml('Rename') }).challenge?.ko).toBe('Call it web1.');
});

test('the prover finds a command of the solution in it', () => {
  expect(commandsGivenAway(readLab(null, written))).toEqual([]);
  const leaking = { ...written, 'challenge.en.md': 'It is true.\n\nRun `hostnamectl set-hostname {{name}}`.' };
  expect(commandsGivenAway(readLab(null, leaking))).toMatchObject([{ file: 'challenge.en.md', line: 3 }]);
});
