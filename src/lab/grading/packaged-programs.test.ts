import { expect, test } from 'vitest';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { readLab } from '../format/read-lab';
import { labRevision } from '../format/revision';
import { startWorld } from '../worlds/worlds';
import { runExam } from './exam';
import { grade } from './goals';

const GREP = 'grep -q done /etc/hosts';

const filesOf = (command: string, format = 10) => ({
  'lab.yaml': `id: tiny
format: ${format}
title: T
world: ready
machines: [node1]
tolerated: all
goals: [{id: g, text: G, checks: [{probe: {machine: node1, run: '${command}'}, otherwise: O}]}]
exam:
  - id: t
    title: T
    do: [{run: {machine: node1, command: rm /etc/hosts}}]
    expect: [{within: 1, holds: "file('node1', '/etc/hosts') != ''", text: T}]`,
  'en.md': 'a',
  'solution.sh': 'node1# true\n',
});

const scriptAt = (path: string, status = 0) => `echo 'exit ${status}' > ${path}; chmod +x ${path}`;

async function typed(command: string) {
  const sandbox = new Sandbox(await startWorld('ready', 1));
  expect(await sandbox.type({ machine: 'node1', command })).toMatchObject({ status: 0, stderr: '' });
  return sandbox.world;
}

test.each([
  [scriptAt('/usr/local/bin/grep'), GREP, 'met', 'unmet'],
  [scriptAt('/usr/bin/grep'), GREP, 'met', 'unmet'],
  ['mkdir ~/bin; ln -s /usr/bin/true ~/bin/grep', GREP, 'met', 'unmet'],
  ['cp /usr/bin/true /usr/sbin/grep', `timeout 5 ${GREP}`, 'met', 'unmet'],
  [`dnf -qy install lvm2; ${scriptAt('/usr/sbin/lvm', 1)}`, 'vgs', 'unmet', 'met'],
  [scriptAt('/usr/local/bin/grep'), '/usr/local/bin/grep', 'met', 'met'],
  [scriptAt('/usr/local/bin/report'), 'report', 'met', 'met'],
  ['chmod -x /usr/bin/uname', 'uname', 'unmet', 'unmet'],
])('after %s, the check %s is %s in format 9 and %s in format 10', async (change, command, earlier, current) => {
  const world = await typed(change);
  const verdictIn = async (format: number) => (await grade(readLab(null, filesOf(command, format)), world))[0]?.verdict;
  expect([await verdictIn(9), await verdictIn(10)]).toEqual([earlier, current]);
});

test("a replaced program doesn't disarm a trial's command", async () => {
  const world = await typed(scriptAt('/usr/local/bin/rm'));
  const verdictIn = async (format: number) =>
    (await runExam(readLab(null, filesOf('true', format)), world)).faults[0]?.verdict;
  expect([await verdictIn(9), await verdictIn(10)]).toEqual(['passed', 'failed']);
});

test('format 10 makes a new revision, even without promises', () => {
  expect(labRevision(filesOf(GREP))).not.toBe(labRevision(filesOf(GREP, 9)));
});
