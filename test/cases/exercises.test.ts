import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { exerciseWarnings } from '../../src/authoring/explicit/open-questions';
import { importExercise } from '../../src/authoring/import/import-exercise';
import { labCatalogue } from '../../src/cli/labs';
import { explain, firstQuestion } from '../../src/explain/explain';
import { Replay } from '../../src/explain/work/replay';
import { workOfScript } from '../../src/explain/work/script-work';
import { RELEASE_ONLY } from '../../src/kernel/test-runs';
import { LIMITS } from '../../src/lab/format/limits';
import { problemText } from '../../src/lab/format/problem';
import { readLab } from '../../src/lab/format/read-lab';
import { studentEdition } from '../../src/lab/format/student-edition';
import { checkLab } from '../../src/lab/prover/check';
import { labWorld } from '../../src/lab/worlds/lab-world';
import { expandRanges, parseScript } from '../../src/simulation/scripts/script';
import { listFolder } from '../../tools/folders';

const FOLDER = 'test/cases/exercises';
const ATTEMPTS = 'test/cases/exercise-attempts';
const course = labCatalogue();
const find = (id: string) => course.lab(id);

/** The authors' answers, where only a sentence tells which nodes there are. */
const NODES: Readonly<Record<string, string[]>> = {
  'indented-crlf.md': ['node1', 'node2'],
  'own-unit.md': ['tern1', 'tern2'],
  'prepare-ko.txt': ['db01', 'db02'],
  'repeat.md': ['nodea', 'nodeb', 'nodec'],
  'strikes.md': ['tern', 'gull'],
  'two-dns.md': ['ash', 'birch', 'cedar'],
};

const imported = (text: string, file = 'a.md') =>
  importExercise({ file, text }, { id: 'imported', find, nodes: NODES[file] });

/** What the card of a wrong attempt has seen. These attempts are other commands, and have no slip. */
const FINDINGS: Readonly<Record<string, RegExp>> = {
  'clone.wrong.sh': /The output of pcs status/,
};

const PROMISES: Readonly<Record<string, string>> = {
  'crossed-fence.md': 'staysUp: [node1]',
  'nfs-ko.md': 'served: 10.0.7.100',
  'racks.txt': 'served: 10.61.8.53',
};

describe('an exercise becomes a lab that is proved, and that grades other attempts rightly', () => {
  for (const file of listFolder(FOLDER))
    test(file, { ...RELEASE_ONLY, timeout: 900_000 }, async () => {
      const { files, problems } = await imported(readFileSync(`${FOLDER}/${file}`, 'utf8'), file);
      expect(problems).toEqual([]);
      const { findings } = await checkLab(files, { find });
      expect(findings.flatMap((each) => each.problems.map((problem) => problemText(problem, 'en')))).toEqual([]);

      if (file in PROMISES) expect(files['lab.yaml']).toContain(PROMISES[file]);
      if (file === 'strikes.md') expect(files['solution.sh']).toMatch(/debug-stop.*debug-stop.*cleanup/s);

      const lab = readLab(null, files);
      const start = await labWorld(lab, 1, find);
      for (const name of listFolder(ATTEMPTS).filter((each) => each.split('.')[0] === file.split('.')[0])) {
        const steps = expandRanges(parseScript(readFileSync(`${ATTEMPTS}/${name}`, 'utf8')));
        const work = await Replay.of(lab, workOfScript(start, steps));
        const question = await firstQuestion(lab, await work.end());
        expect.soft(question ? 'wrong' : 'right', name).toBe(name.split('.')[1]);
        const wanted = FINDINGS[name];
        if (!question || !wanted) continue;
        const { seen, cause } = (await explain(work, question)) ?? expect.unreachable('nothing fails');
        expect(seen.en).toMatch(wanted);
        expect(cause).toBeNull();
      }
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
  expect(files['lab.yaml']).toContain('node2: {hostname: web, hostname at boot: web}');
  expect(files['en.md']).toBe(
    '# Names <b>1</b>\n\n## Rename\n<!-- goals: hostname -->\n\n```sh node2\nhostnamectl set-hostname web\nhostname\n```\n\n```output\nweb\n```\n',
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
  expect(files['solution.sh']).toContain('node1# useradd kim\n# FIXME: this failed:\n# node1-2# cp a b\n');
});

test('a failure inside a loop is reported, and a command behind a bullet is listed', async () => {
  const text =
    'Read the files.\n\n- systemctl stop chronyd\n\na1# useradd kim\na1# for f in none passwd; do cat /etc/$f; done';
  const { problems, files } = await imported(text);
  expect(problems.map(({ message }) => message.en)).toEqual([expect.stringContaining('/etc/none: No such file')]);
  expect(exerciseWarnings(files)[0]?.message.en).toContain('systemctl stop chronyd');
});

test('whatever the lab does not check is listed, and the proof warns of it too', async () => {
  const lines = [
    '---\ntitle: Accounts\nduration: 1 h\nauthor: me\n---',
    'Never run `userdel -r root`. Look with `getent passwd`.',
    '```sh\nuseradd kim\nmkdir -p /etc\nchage -M 90 kim\n/opt/tool --go\n# the end\n```',
    'For example:\n```json\n{}\n```',
    '## Cleanup\n```sh\nuserdel kim\n```',
  ];
  const { files, notes } = await imported(lines.join('\n'));
  expect(notes.map(({ message }) => message.en)).toEqual([
    'no goal checks this command: node1# chage -M 90 kim',
    "these change nothing here, so they aren't checked: mkdir -p /etc",
    'these fields of the front matter were left out: author',
  ]);
  expect(exerciseWarnings(files).map(({ message }) => message.en)).toEqual([
    'is this only shown, and not run? userdel -r root',
    'is this only shown, and not run? getent passwd',
    'do students run just this? chage -M 90 kim',
    'is this only shown, and not run? {}',
    'is this only shown, and not run? userdel kim',
  ]);
  expect(files['lab.yaml']).toContain('title: Accounts\nduration: 60\n');
  expect(files['en.md']).toContain('# the end');
  expect(files['solution.sh']).toBe('node1# useradd kim\nnode1# chage -M 90 kim\n');
  const { holds, warnings } = await checkLab(files, { find, only: ['omission'] });
  expect([holds, warnings.map(({ step }) => step?.command)]).toEqual([true, ['chage -M 90 kim']]);
});

test('a log that a later command needs is created, and a value that no goal asks for is listed', async () => {
  const lines = ['node1# touch /var/log/a.log', 'node1# chown nobody /var/log/a.log', 'node1# useradd -c Clerk kim'];
  const { files, problems, notes } = await imported(lines.join('\n'));
  expect(problems).toEqual([]);
  expect(files['lab.yaml']).toContain('file /var/log/a.log owner: nobody');
  expect(notes.map(({ line, message }) => `${line}: ${message.en}`)).toEqual([
    '3: no goal checks this directly: The command gives -c Clerk.',
  ]);
});

test.each([
  ['[kim@node1 ~]$ touch a', '[kim@node1 ~]$ touch /etc/b'],
  ['node1# su - kim\n$ touch a', '$ touch /etc/b\n$ exit'],
])("a user's commands stay that user's: %j", async (first, second) => {
  const { files, problems } = await imported(['node1# useradd kim', first, second, '$ touch /etc/c'].join('\n'));
  expect(files['en.md']).toContain("\nsu - kim -c 'touch a'\nsu - kim -c 'touch /etc/b'\n");
  expect(files['en.md']).not.toMatch(/^su - kim$/m);
  expect(files['solution.sh']).toMatch(/^kim@node1\$ touch a\n[\s\S]*^node1# touch \/etc\/c$/m);
  expect(problems.map(({ message }) => message.en)).toEqual([expect.stringMatching(/^kim@node1\$ touch \/etc\/b: /)]);
});

test('an option that a goal asks for by name is not listed as unchecked', RELEASE_ONLY, async () => {
  const lines = ['pcs cluster stop --all', 'pcs quorum update wait_for_all=1', 'pcs cluster start --all'];
  const { files, notes } = await imported(lines.map((line) => `node1# ${line}`).join('\n'));
  expect(files['lab.yaml']).toContain('The output of corosync-quorumtool');
  expect(notes.map(({ message }) => message.en).join()).not.toContain('wait_for_all');
});

test.each([
  ['Names\n=====\n\n    $ hostnamectl set-hostname web', 'Names'],
  ['Lab 2 - names\nRename it.\n\nnode1# hostnamectl set-hostname web', 'Lab 2 - names'],
  ['Last login: Tue Mar  4 09:12:40 2025\nnode1# hostnamectl set-hostname web', 'a'],
  ['Rename it.\n\nnode1# hostnamectl set-hostname web', 'a'],
])('the title of %j is %s', async (text, title) => {
  const { files } = await imported(text);
  expect(files['en.md']?.split('\n').filter((line) => line.endsWith(title) || line === '=====')).toEqual([
    `# ${title}`,
  ]);
});

test.each([
  ['Only words.', 'no commands were found'],
  ['node1# date\n'.repeat(LIMITS.commands + 1), 'more than 500 commands'],
  ['a'.repeat(LIMITS.text + 1), 'more than 200000 characters'],
])('what has nothing to play, or too much, is refused (%#)', async (text, message) => {
  await expect(imported(text)).rejects.toThrow(message);
});

test('a failure inside targetcli is reported at its own line, and the lab is not proved', async () => {
  const lines = [
    'san# targetcli',
    '/> iscsi/ create iqn.2026-01.test.lab:a',
    'Created target iqn.2026-01.test.lab:a.',
    '/> iscsi/iqn.2026-01.test.lab:a/tpg1/luns create /backstores/block/none',
    '/> exit',
  ];
  const { files, problems } = await imported(lines.join('\n'));
  expect(problems.map(({ line, message }) => `${line}: ${message.en}`)).toEqual([
    expect.stringMatching(/^4: san# targetcli .*luns create/),
    '1: the target iqn.2026-01.test.lab:a has no LUN at the end',
  ]);

  const { findings } = await checkLab(files, { find, only: ['solution'] });
  expect(findings.flatMap((each) => each.problems.map(({ message }) => message.en))).toEqual([
    'a step of the solution is marked FIXME',
    'the target iqn.2026-01.test.lab:a has no LUN at the end',
  ]);
});

test.each([
  ['IPaddr2 ip=10.9.9.9 cidr_netmask=24', '', false],
  ['ocf:pacemaker:Dummy --disabled', 'If extra is stopped, ask for help.', false],
  ['ocf:pacemaker:Dummy --disabled', 'For now, extra stays stopped.', true],
])(
  'a resource that is left stopped (%s) after %j is accepted: %s',
  { ...RELEASE_ONLY, timeout: 300_000 },
  async (agent, sentence, isAccepted) => {
    const text = `Use a1 (10.1.1.1) and a2 (10.1.1.2). ${sentence}\n\na1# pcs resource create extra ${agent}`;
    const { files, problems } = await imported(text);
    expect(problems.map(({ message }) => message.en)).toEqual(
      isAccepted ? [] : [expect.stringMatching(/^extra isn't running at the end\. \w/)],
    );
    expect((await checkLab(files, { find, only: ['solution'] })).holds).toBe(isAccepted);
  },
);

test.each([
  ['', false],
  ['---\nquorate:\n  broken: [failover]\n---\n', true],
])(
  'a service that only one node can serve, with the front matter %j, is accepted: %s',
  { ...RELEASE_ONLY, timeout: 300_000 },
  async (head, isAccepted) => {
    const text = readFileSync(`${FOLDER}/other-port-ko.txt`, 'utf8').replace(' (maru2에서도 똑같이 실행)', '');
    const { files, problems, notes } = await imported(`${head}${text}\nFor now, the failover will fail.\n`);

    expect(notes.map(({ message }) => message.en).join('\n')).toMatch(/^these were not typed on maru2: .*semanage/m);
    expect(problems.map(({ line, message }) => `${line}: ${message.en}`)).toEqual(
      isAccepted ? [] : [expect.stringMatching(/^5: the failover doesn't work.* maru2 failed to serve shop/)],
    );
    expect((await checkLab(files, { find, only: ['exam'] })).holds).toBe(isAccepted);
  },
);

test('a service that Quorate lacks is not blamed on the author', RELEASE_ONLY, async () => {
  const { problems, notes } = await imported(
    'a1-2# dnf install nginx squid\na1# pcs resource create cache systemd:squid',
  );
  expect(problems.map(({ message }) => message.en).join()).toContain(
    "cache can't run in Quorate: the package squid is not simulated",
  );
  expect(notes.map(({ message }) => message.en).join()).toContain('Warning: the package squid is not simulated');
});

test("the author's pause stays in the solution", async () => {
  const { files } = await imported('node1# groupadd a\nnode1# sleep 7\nnode1# groupadd b');
  expect(files['solution.sh']).toBe('node1# groupadd a\nwait# 7\nnode1# groupadd b\n');
});

test('a command that fails on the guessed node is typed where it works', async () => {
  const { files, problems } = await imported(
    'node1# date\nnode2# touch /srv/a\n\n## On the active node\n\n$ cp /srv/a /srv/b',
  );
  expect(problems).toEqual([]);
  expect(files['en.md']).toContain('```sh node2\ncp /srv/a /srv/b');
});

test('a corrected description is used, and a named world says which machine it lacks', async () => {
  const exercise = { file: 'a.md', text: 'web1# groupadd staff' };
  const site = { file: 'site.yaml', text: 'prepared: network\nmachines: [{name: web1, address: 10.5.5.5}]' };
  expect((await importExercise(exercise, { id: 'a', find, site })).files['lab.yaml']).toContain('10.5.5.5');

  const { problems } = await importExercise(exercise, { id: 'a', find, world: 'bare' });
  expect(problems[0]?.message.en).toContain('there is no machine web1');
});

test('a task is in neither the text nor the student edition, while a command that only looks stays', async () => {
  const exercise = { file: 'a.md', text: 'web1# groupadd staff\nweb1# getent group staff' };
  const { files } = await importExercise(exercise, { id: 'a', find, asTasks: true });
  expect(files['en.md']).toContain('```sh web1 task\ngroupadd staff');

  for (const text of [readLab(null, files).text.en, Object.values(studentEdition(files)).join()]) {
    expect(text).toMatch(/Your task on web1[\s\S]*getent group staff/);
    expect(text).not.toContain('groupadd');
  }
});

test('the goals say what they cannot tell', async () => {
  const lines = [
    'a1# echo closed > /etc/motd',
    'a1# useradd kim',
    "a1# echo 'kim ALL=(root) /usr/bin/id' > /etc/sudoers.d/kim",
  ];
  const { notes } = await imported(lines.join('\n'));

  expect(notes.map(({ message }) => message.en).slice(-2)).toEqual([
    expect.stringMatching(/^these files are compared line by line.*: \/etc\/motd$/),
    expect.stringContaining('further sudo commands'),
  ]);
});
