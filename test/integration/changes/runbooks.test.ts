import { expect, test } from 'vitest';
import { runbookOf } from '../../../src/explain/runbook/runbook';
import { runbookText } from '../../../src/explain/runbook/text';
import type { Line } from '../../../src/explain/work/line';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { courseLab, workOf } from './attempt';

async function textOf(id: string, script: string, edit = (line: Line) => line): Promise<string> {
  const exercise = await courseLab(id);
  const { start, lines } = workOf(exercise, script);
  const runbook = await runbookOf(exercise.lab, { start, lines: lines.map(edit) }, 'en');

  expect(runbook.passes).toBe(true);
  return runbookText(exercise.lab, runbook, 'en');
}

const markedIn = (text: string) => [...text.matchAll(/^# OTHER CHANGE.*\n(?:#.*\n)*(.*)/gm)].map(([, line]) => line);

test('a write to an unrelated disk is marked, and fencing that is enabled again is not', RELEASE_ONLY, async () => {
  const backup = 'node3# cp /etc/lvm/lvm.conf /root/lvm.conf.bak';
  const write = 'node3# dd if=/dev/zero of=/dev/sdd bs=1M count=10';
  const text = await textOf(
    'lvm',
    `${backup}
${write}
node3# pcs property set stonith-enabled=false
…
node3# crm_resource --wait
node3# pcs property set stonith-enabled=true`,
  );

  expect(markedIn(text)).toEqual([backup, write]);
  expect(text).toMatch(/# CAUTION: A direct write to \/dev\/sdd .*\nnode3# dd /);
  expect(text).not.toContain('While fencing is disabled');
});

test('wider permissions are marked, and an answer that was typed key by key is one word', async () => {
  const text = await textOf(
    'first-cluster',
    `node1# pcs cluster setup helo node1.example.com node2.example.com --start --wait=90
node1# pcs cluster destroy --all
…
wait# 90
node1# chmod -R 777 /var/log/pacemaker`,
    (line) => (line.command.includes('destroy --all') ? { ...line, keys: [...'yw\x7fes\r'] } : line),
  );

  expect(markedIn(text)).toEqual(['node1# chmod -R 777 /var/log/pacemaker']);
  expect(text).toMatch(/You typed: "yes"\nnode1# pcs cluster destroy/);
});

test('a backup and maintenance mode stay, and a failed command on the wrong disk goes', RELEASE_ONLY, async () => {
  const backup = 'node1# vgcfgbackup -f /root/data.vg data';
  const text = await textOf(
    'replace-array',
    `${backup}
node1# pcs property set maintenance-mode=true
node1# pvcreate /dev/sdb
…
node1# pcs property set maintenance-mode=false`,
  );

  expect(markedIn(text)).toEqual([backup]);
  expect(text).toMatch(/maintenance-mode=true.*pvmove.*maintenance-mode=false/s);
  expect(text).not.toContain('pvcreate /dev/sdb');
});
