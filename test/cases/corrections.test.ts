/** Exercises that were once misread become right labs by answers alone. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { corrected } from '../../src/authoring/explicit/correct';
import type { Correction, Doubt } from '../../src/authoring/explicit/model';
import { exerciseWarnings } from '../../src/authoring/explicit/open-questions';
import { planOf } from '../../src/authoring/explicit/plan';
import { readExplicit } from '../../src/authoring/explicit/read';
import { Importer } from '../../src/authoring/import/importer';
import { fieldsOf, goalIds } from '../../src/authoring/lab-yaml';
import { labCatalogue } from '../../src/cli/labs';
import { RELEASE_ONLY } from '../../src/kernel/test-runs';
import { problemText } from '../../src/lab/format/problem';
import { studentEdition } from '../../src/lab/format/student-edition';
import { checkLab } from '../../src/lab/prover/check';
import { readFileIfThere } from '../../src/machine/files';
import { tryAttempt } from './try-attempt';

const course = labCatalogue();
const find = (id: string) => course.lab(id);
const read = (name: string) => readFileSync(`test/cases/corrections/${name}`, 'utf8');

const SLOW = { ...RELEASE_ONLY, timeout: 900_000 };

async function opened(text: string) {
  const importer = new Importer({ id: 'a', find });
  const first = await importer.play({ file: 'a.md', text });
  const answer = (...corrections: Correction[]) =>
    importer.play({ file: 'a.md', text: corrections.reduce(corrected, first.markdown) });

  return { importer, answer, ...first, ...readExplicit(first.markdown) };
}

async function verdicts(importer: Importer, attempts: readonly string[]) {
  const { files, problems } = await importer.build();
  expect([...problems, ...exerciseWarnings(files)]).toEqual([]);

  const passes: boolean[] = [];
  for (const name of attempts) passes.push((await tryAttempt(files, importer.worldBefore(0), read(name))).passes);
  return passes;
}

test.each(['placement.md', 'placement-blocks.md'])('%s plays what "must never" introduces', SLOW, async (name) => {
  const { importer, answer, settings } = await opened(read(name));
  expect(settings.unconfirmed).toBe(true);

  await answer({ kind: 'confirmPlan' });
  const attempts = ['placement.as-written.sh', 'placement.right.sh', 'placement.wrong.sh'];
  expect(await verdicts(importer, attempts)).toEqual([true, true, false]);
});

test('vrrp.md asks how its file is written, and about the step that only a sentence gives', SLOW, async () => {
  const { importer, answer, steps, cells } = await opened(read('vrrp.md'));
  const doubted = (doubt: Doubt) =>
    steps.flatMap(({ index, reading }) => (reading.doubts.includes(doubt) ? index : []));
  expect([doubted('run'), doubted('write')]).toEqual([[], [3]]);
  expect(doubted('machine')).not.toEqual([]);

  const sentence = planOf(cells).find((item) => item.text.includes('BACKUP'));
  expect(sentence?.steps).toEqual([]);

  const reading = { machines: ['edge2'], file: steps[3]?.reading.file, write: 'replace', isHidden: true } as const;
  const text = steps[3]?.text.replace('MASTER', 'BACKUP').replace('150', '100') ?? '';
  await answer(
    { kind: 'reading', steps: [3], reading: { write: 'replace' } },
    { kind: 'insert', line: sentence?.lastLine ?? 0, text, reading },
    { kind: 'confirmPlan' },
  );
  expect(await verdicts(importer, ['vrrp.right.sh', 'vrrp.wrong.sh'])).toEqual([true, false]);
});

const TWO_MACHINES = [
  'We use a1 (10.1.1.1) and a2 (10.1.1.2). On a2:',
  '```sh\ncd /srv\necho one > note\ncat note\n```',
  'Put this into /srv/note:',
  '```\ntwo\n```',
  'This must fail:',
  '```sh\nls none\n```',
].join('\n\n');

test('a correction is played from its own step, in the shells and the world that it had before', async () => {
  const { importer, answer, markdown, results } = await opened(TWO_MACHINES);
  const noteBefore = (index: number) => {
    const { a2 } = importer.worldBefore(index).machines;
    return a2 && readFileIfThere(a2, '/srv/note');
  };
  expect(results.map(({ state }) => state)).toEqual(['looked', 'changed', 'looked', 'changed', 'refused']);
  expect([1, 3, 5].map(noteBefore)).toEqual([undefined, 'one\n', 'one\ntwo\n']);

  const [kept, end] = [3, 5].map((index) => importer.worldBefore(index));
  expect((await answer()).markdown).toBe(markdown);
  expect(importer.worldBefore(5) === end).toBe(true);

  const again = await answer(
    { kind: 'reading', steps: [3], reading: { write: 'replace' } },
    { kind: 'confirmPlan' },
    { kind: 'text', step: 4, text: 'cat note' },
  );
  expect(importer.worldBefore(3) === kept).toBe(true);
  expect(again.results[4]).toMatchObject({ error: 'exit status 0, but it must fail', outputs: [{ text: 'two\n' }] });
});

test('an open question is a warning with its line and words, and fails a strict proof', async () => {
  const { importer, markdown } = await opened('a1# groupadd staff\n\nNever run `groupdel staff`.\n\n## End');
  const { files } = await importer.build();
  const options = { find, only: ['solution'], findQuestions: exerciseWarnings } as const;

  const { holds, warnings } = await checkLab(files, options);
  const line = markdown.split('\n').findIndex((each) => each.startsWith('Never')) + 1;
  expect(holds).toBe(true);
  expect(warnings.flatMap(({ problems }) => problems.map((problem) => problemText(problem, 'en')))).toEqual([
    `exercise.md:${line}: is this only shown, and not run? groupdel staff → if so, write "sh a1 show"; to run it, "sh a1"`,
  ]);
  expect((await checkLab(files, { ...options, strict: true })).holds).toBe(false);

  const without = (words: string) => ({ ...files, 'exercise.md': markdown.replace(words, '') });
  expect((await checkLab(without(' ask=run'), { ...options, strict: true })).holds).toBe(true);
  expect(exerciseWarnings(without(' show ask=run'))[0]?.message.en).toContain('has changed since');
  expect(exerciseWarnings(without('Never ')).at(-1)?.message.en).toContain('has changed since');
});

test("the author's changes to goals outlast a change of the steps", async () => {
  const { importer, answer } = await opened('a1# hostnamectl set-hostname web\na1# groupadd staff');
  const [first = '', second = ''] = (await importer.build()).proposals.map(({ key }) => key);

  await answer(
    { kind: 'settings', settings: { goals: { [first]: { text: 'Name it well.' }, [second]: null } } },
    { kind: 'add', after: -1, text: 'date', reading: {} },
  );
  const { files } = await importer.build();
  expect(goalIds(fieldsOf(files['lab.yaml']))).toEqual([first]);
  expect(files['lab.yaml']).toContain('text: Name it well.');
  expect((await checkLab(files, { find, only: ['omission'] })).holds).toBe(true);
});

const fence = (words: string, ...lines: string[]) => [`\`\`\`${words}`, ...lines, '```\n'].join('\n');

test('a stated user must exist, and root stands in only for the user of a prompt', async () => {
  const prompts = fence('', '[kim@a1 ~]$ whoami', '[root@a1 ~]# useradd kim', '[kim@a1 ~]$ id -un');
  const { results, steps } = await opened(prompts + fence('sh a1 user=kin', 'whoami'));

  expect(results.map(({ error, outputs }) => error ?? outputs[0]?.text)).toEqual([
    'root\n',
    '',
    'kim\n',
    'user kin does not exist on a1',
  ]);
  expect(steps.filter(({ reading }) => reading.orRoot)).toMatchObject([{ index: 0 }]);
});

test('what must fail does so on each machine, and what may fail may change something first', async () => {
  const { results } = await opened(fence('sh a1 may-fail', 'mkdir /srv/a /etc') + fence('sh a1,a2 fails', 'ls /srv/a'));
  expect(results.map(({ state }) => state)).toEqual(['refused', 'failed']);
});

test("no file of the student edition has a task's commands", async () => {
  const task = fence('sh task', 'a1# useradd kim', 'a1# chage -M 90 kim', 'a1# usermod -c <name> kim');
  const { importer } = await opened(`${task}Then \`groupadd staff\`<!-- sh a1 hidden -->.`);
  const { files } = await importer.build();

  expect(files['lab.yaml']).toContain('chage -M 90');
  expect(Object.values(studentEdition(files)).join()).not.toMatch(/useradd|chage|usermod|groupadd/);
});

test('a setup of the author that fails is a problem', async () => {
  const { importer, answer } = await opened('a1# groupadd staff');
  await answer({ kind: 'settings', settings: { before: 'a1# ls /none' } });

  const { problems } = await importer.build();
  expect(problems.map(({ message }) => message.en)).toEqual([expect.stringContaining('a1# ls /none')]);
});

test('a port that the text opens permanently must outlast a reboot', async () => {
  const served = 'a1# dnf -y install httpd\na1# echo hi > /var/www/html/index.html\na1# systemctl enable --now httpd\n';
  const opening = (words: string) => `${served}a1# firewall-cmd ${words}`;
  const { importer } = await opened(opening('--permanent --add-service=http\na1# firewall-cmd --reload'));
  const { files } = await importer.build();
  const passes = async (words: string) => (await tryAttempt(files, importer.worldBefore(0), opening(words))).passes;

  expect(await passes('--add-service=http')).toBe(false);
  expect(await passes('--add-port=80/tcp; firewall-cmd --runtime-to-permanent')).toBe(true);
});

test("a notebook has the chosen tools, and its dropped file's name as a title", async () => {
  const importer = new Importer({ id: 'a', find, tools: 'current', formerName: 'Week 3.txt' });
  const { markdown } = await importer.play({ file: 'exercise.md', text: 'a1# date' });

  expect(readExplicit(markdown).title).toBe('Week 3');
  expect(importer.worldBefore(1).tools).toBe('current');
});

async function undoneBy(commands: readonly string[]) {
  const { results } = await opened(commands.map((command) => `    [root@oak ~]# ${command}\n`).join(''));
  return results.flatMap(({ undoes }, index) => (undoes === undefined ? [] : [[index, undoes]]));
}

test('the plan marks what undoes a step, but not what builds on one', async () => {
  const undone = await undoneBy([
    'useradd kim',
    'sysctl -w vm.swappiness=10',
    'dnf -y install httpd',
    "sed -i 's/^Listen 80/Listen 8008/' /etc/httpd/conf/httpd.conf",
    'systemctl enable --now httpd',
    'firewall-cmd --permanent --add-port=8008/tcp',
    'firewall-cmd --reload',
    'sysctl -w vm.swappiness=100',
    'userdel kim',
  ]);

  expect(undone).toEqual([
    [7, 1],
    [8, 0],
  ]);
});

test('the plan marks what undoes a step in a cluster', SLOW, async () => {
  const undone = await undoneBy([
    'pcs resource defaults update resource-stickiness=150',
    'pcs resource create job ocf:pacemaker:Dummy',
    'pcs constraint location job prefers oak',
    'pcs resource defaults update resource-stickiness=0',
    'pcs resource delete job',
    'pcs resource create first ocf:pacemaker:Dummy --group pair',
    'pcs resource create second ocf:pacemaker:Dummy --group pair',
  ]);

  expect(undone).toEqual([
    [3, 0],
    [4, 1],
  ]);
});

test('a goal about the membership names every member', SLOW, async () => {
  const text = [
    'The cluster is running on web1 (10.3.3.1), web2 (10.3.3.2) and web3 (10.3.3.3), with fencing disabled.',
    '    [root@web3 ~]# pcs cluster stop',
    '    [root@web1 ~]# corosync-quorumtool -s > /root/quorum.txt',
    '    [root@web3 ~]# pcs cluster start',
  ].join('\n\n');
  const { importer } = await opened(text);

  const { files } = await importer.build();

  expect(files['lab.yaml']).toContain('The cluster is down to web1, web2.');
});
