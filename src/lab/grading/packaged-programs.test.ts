import { expect, test } from 'vitest';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { readLab } from '../format/read-lab';
import { startWorld } from '../worlds/worlds';
import { runExam } from './exam';
import { grade } from './goals';

const GREP = 'grep -q done /etc/hosts';

const filesOf = (command: string) => ({
  'lab.yaml': `id: tiny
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
  [scriptAt('/usr/local/bin/grep'), GREP, 'unmet'],
  [scriptAt('/usr/bin/grep'), GREP, 'unmet'],
  ['mkdir ~/bin; ln -s /usr/bin/true ~/bin/grep', GREP, 'unmet'],
  ['cp /usr/bin/true /usr/sbin/grep', `timeout 5 ${GREP}`, 'unmet'],
  [`dnf -qy install lvm2; ${scriptAt('/usr/sbin/lvm', 1)}`, 'vgs', 'met'],
  [scriptAt('/usr/local/bin/grep'), '/usr/local/bin/grep', 'met'],
  [scriptAt('/usr/local/bin/report'), 'report', 'met'],
  ['chmod -x /usr/bin/uname', 'uname', 'unmet'],
])('after %s, the check %s is %s', async (change, command, verdict) => {
  const world = await typed(change);
  expect(await grade(readLab(null, filesOf(command)), world)).toMatchObject([{ verdict }]);
});

test("a replaced program doesn't disarm a trial's command", async () => {
  const world = await typed(scriptAt('/usr/local/bin/rm'));
  expect((await runExam(readLab(null, filesOf('true')), world)).faults[0]?.verdict).toBe('failed');
});
