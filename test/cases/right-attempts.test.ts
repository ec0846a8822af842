import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { blankLab } from '../../src/authoring/blank';
import { withItems } from '../../src/authoring/lab-yaml';
import { setupOnlyLab } from '../../src/authoring/partial-lab';
import { addProposals } from '../../src/authoring/proposals/add-proposals';
import { propose } from '../../src/authoring/proposals/propose';
import { stepsOf } from '../../src/authoring/script-text';
import { labCatalogue } from '../../src/cli/labs';
import { RELEASE_ONLY } from '../../src/kernel/test-runs';
import type { LabFiles } from '../../src/lab/format/files';
import { readLab } from '../../src/lab/format/read-lab';
import { studentEdition } from '../../src/lab/format/student-edition';
import { checkLab } from '../../src/lab/prover/check';
import { labWorld } from '../../src/lab/worlds/lab-world';
import { tryAttempt } from './try-attempt';

const course = labCatalogue();
const find = (id: string) => course.lab(id);

async function built(draft: LabFiles) {
  const start = await labWorld(readLab(null, setupOnlyLab(draft)), 1, find);
  const { proposals, tolerated, exempt, waived } = await propose(draft, start, stepsOf(draft['solution.sh'] ?? ''));
  const source = addProposals(draft['lab.yaml'] ?? '', proposals, tolerated);
  const files = { ...draft, 'lab.yaml': withItems(source, 'exempt', exempt) };

  const tried = (script: string) => tryAttempt(files, start, script);
  return { files, proposals, tried, waived: waived.map(({ text }) => text.en) };
}

async function problemsOf(files: LabFiles): Promise<string[]> {
  const { findings } = await checkLab(files, { find, only: ['nothing', 'solution', 'harm', 'option'] });
  return findings.flatMap(({ problems }) => problems.map(({ file, message }) => `${file}: ${message.en}`));
}

const SERVICE = {
  ...blankLab(),
  'solution.sh': 'node1# dnf -y install mariadb-server\nnode1# systemctl enable --now mariadb',
};
const ONLY_STARTED = 'node1# dnf -y install mariadb-server; systemctl start mariadb\nnode1# cat /none';

test('an attempt that fails is shown with its reasons, and fails the proof as a right attempt', async () => {
  const { files, tried } = await built(SERVICE);

  expect(await tried(ONLY_STARTED)).toMatchObject({
    passes: false,
    misses: [{ id: 'service-mariadb' }],
    failed: [{ line: 2, error: 'cat: /none: No such file or directory' }],
  });
  expect(await problemsOf({ ...files, 'right/1.sh': ONLY_STARTED })).toEqual([
    expect.stringMatching(/^right\/1.sh: this attempt should pass, but fails service-mariadb/),
  ]);
  await expect(tried('no prompt')).rejects.toThrow('right/attempt.sh');
});

test('a right attempt leaves the goals that both solutions meet, and the lab is still proved', async () => {
  const { files, proposals, tried, waived } = await built({ ...SERVICE, 'right/1.sh': ONLY_STARTED });

  expect(waived).toEqual(['No longer checked: On node1, mariadb is enabled at boot.']);
  expect(proposals.find(({ key }) => key === 'service-mariadb')?.lines).toEqual([1, 2]);
  expect((await tried('node1# dnf -y install mariadb-server')).passes).toBe(false);
  expect(await problemsOf(files)).toEqual([]);
  expect(Object.keys(studentEdition(files))).not.toContain('right/1.sh');
});

test('another name frees the name, and another amount makes a range', {
  ...RELEASE_ONLY,
  timeout: 600_000,
}, async () => {
  const job = (id: string, failures: number) =>
    `node1# pcs resource create ${id} ocf:pacemaker:Dummy meta migration-threshold=${failures}`;
  const { tried, waived } = await built({
    ...blankLab('after-practice-pair', ['node1']),
    'en.md': 'Create `job` with migration-threshold=2.',
    'solution.sh': job('job', 2),
    'right/1.sh': job('task', 4),
  });

  expect(waived).toEqual([
    expect.stringMatching(/after 2 failures\. Checked instead: .*2 to 4/),
    'No longer checked: A resource is called job.',
  ]);

  const verdicts = [];
  for (const failures of [1, 3, 5]) verdicts.push((await tried(job('work', failures))).passes);
  expect(verdicts).toEqual([false, true, false]);
});

test('a resource that prefers the wrong node is told so in words', { ...RELEASE_ONLY, timeout: 600_000 }, async () => {
  const job = (node: string) =>
    `node1# pcs resource create job ocf:pacemaker:Dummy\nnode1# pcs constraint location job prefers ${node}`;
  const { tried } = await built({ ...blankLab('after-practice-pair', ['node1']), 'solution.sh': job('node2') });

  expect((await tried(job('node2=500'))).misses).toEqual([]);
  expect(JSON.stringify(await tried(job('node1')))).toContain("didn't run on node2 after that node went on standby");
});

type Replacement = readonly [old: string, replacement: string];

interface Exercise {
  readonly text: string;
  readonly solution: string;
  readonly right: readonly Replacement[];
  readonly wrong: readonly Replacement[];
}

const onNode1 = (commands: string) => commands.replace(/^(?=.)/gm, 'node1# ');

const draftOf = (text: string, solution: string, fence = 'sh node1') => ({
  ...blankLab(),
  'en.md': [text, '', `\`\`\`${fence}`, solution, '```'].join('\n'),
  'solution.sh': onNode1(solution),
});

describe('proposed goals judge other attempts by their outcome', () => {
  const exercises: Record<string, Exercise> = parse(readFileSync('test/cases/ordinary-attempts.yaml', 'utf8'));

  for (const [name, { text, solution, right, wrong }] of Object.entries(exercises))
    test(name, async () => {
      const { tried } = await built(draftOf(text, solution));

      for (const change of [...right, ...wrong]) {
        const attempt = solution.replaceAll(change[0], change[1]);
        expect(attempt).not.toBe(solution);
        expect.soft((await tried(onNode1(attempt))).passes, change.join(' → ')).toBe(right.includes(change));
      }
    });

  test('a number that only a hidden command has is free', async () => {
    const { tried } = await built(draftOf('Add the group staff.', 'groupadd -g 3000 staff', 'sh node1 task'));

    expect((await tried('node1# groupadd staff')).passes).toBe(true);
  });
});
