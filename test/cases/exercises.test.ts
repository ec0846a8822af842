import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { importExercise } from '../../src/authoring/import/import-exercise';
import { labCatalogue } from '../../src/cli/labs';
import { RELEASE_ONLY } from '../../src/kernel/test-runs';
import { LIMITS } from '../../src/lab/format/limits';
import { problemText } from '../../src/lab/format/problem';
import { checkLab } from '../../src/lab/prover/check';
import { listFolder } from '../../tools/folders';

const FOLDER = 'test/cases/exercises';
const course = labCatalogue();
const find = (id: string) => course.lab(id);
const imported = (text: string, file = 'a.md') => importExercise({ file, text }, { id: 'imported', find });

describe('an exercise becomes a lab that is proved', () => {
  for (const file of listFolder(FOLDER))
    test(file, { ...RELEASE_ONLY, timeout: 900_000 }, async () => {
      const { files, problems } = await imported(readFileSync(`${FOLDER}/${file}`, 'utf8'), file);
      expect(problems).toEqual([]);
      const { findings } = await checkLab(files, { find });
      expect(findings.flatMap((each) => each.problems.map((problem) => problemText(problem, 'en')))).toEqual([]);
    });
});

const NAMES = [
  '# Names <b>1</b>',
  '',
  '## Rename',
  '```',
  'node2# hostnamectl set-hostname web',
  'node2# hostname',
  'web',
  '```',
];

test('the text is kept, with its steps linked to their goals, however the file was saved', async () => {
  const { files } = await imported(NAMES.join('\n'));
  expect(files['solution.sh']).toBe('node2# hostnamectl set-hostname web\n');
  expect(files['lab.yaml']).toContain('succeeds: node2# test $(hostname) = web');
  expect(files['en.md']).toBe(
    '# Names <b>1</b>\n\n## Rename\n<!-- goals: hostname-web -->\n\n```sh node2\nhostnamectl set-hostname web\nhostname\n```\n\n```output\nweb\n```\n',
  );
  expect((await imported(`\ufeff${NAMES.join('\r\n').replace('ctl ', 'ctl\u00a0')}\r\n\r\n`)).files).toEqual(files);
});

test('each line that fails is named with its reason, unless the author shows that it fails', async () => {
  const lines = [
    'node1# useradd kim',
    'node1-2# cp a b',
    'node1# cat c',
    'cat: c: No such file or directory',
    'node1# vi d',
  ];
  const { problems, files } = await imported(lines.join('\n'));
  expect(problems.map(({ line, message }) => `${line}: ${message.en}`)).toEqual([
    "2: node1,node2# cp a b: cp: cannot stat 'a': No such file or directory",
    "5: it isn't shown what the editor writes into d",
  ]);
  expect(files['solution.sh']).toContain('node1# useradd kim\n# This failed:\n# node1-2# cp a b\n');
});

test.each([
  ['Only words.', 'no commands were found'],
  ['node1# date\n'.repeat(LIMITS.commands + 1), 'more than 500 commands'],
  ['a'.repeat(LIMITS.text + 1), 'more than 200000 characters'],
])('what has nothing to play, or too much, is refused (%#)', async (text, message) => {
  await expect(imported(text)).rejects.toThrow(message);
});
