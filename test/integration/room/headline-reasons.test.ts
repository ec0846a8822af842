import { expect, test } from 'vitest';
import { runFullTrials } from '../../../src/engine/feeds/full-trials';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { declaredServiceOf } from '../../../src/engine/labs/declared-service';
import type { PublicView } from '../../../src/engine/view';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { reasonOf } from '../../../src/pages/student/topology/reason/reason';
import { sentenceOf } from '../../../src/pages/student/topology/statements/sentence';
import { familyLoader } from '../../../src/simulation/families';
import { courseLab } from '../changes/attempt';
import { after, solutionOf } from './storage/play-lab';

async function triedAfter(start: string, script: string): Promise<PublicView> {
  const world = await after(await startWorld(`after-${start}`, 1), `${script}; sleep 20`);
  await familyLoader.missing(world);
  return sceneViewOf(world, [], await runFullTrials(world));
}

test('a cluster whose fence device leaves a disk in use uncovered is not healthy, and says which disk', async () => {
  const view = await triedAfter(
    'nfs',
    'node1# pcs stonith update scsi-shooter devices=/dev/disk/by-id/$(ls -l /dev/disk/by-id | grep -oP "wwn-\\S+(?= -> ../../sdb$)") --force',
  );

  expect(sentenceOf(view, 'en')).toEqual({
    tone: 'warn',
    title: 'The service is up, but a fenced node could go on writing',
  });
  expect(reasonOf(view, 'en')?.findings).toEqual([expect.stringMatching(/^The disk sdc is in use too/)]);
  expect(reasonOf(view, 'ko')?.findings).toEqual([expect.stringMatching(/sdc.*니다/)]);
});

test('a healthy cluster has no reason, and is not called healthy while its disk is damaged', async () => {
  const view = await triedAfter('practice-san', 'node1# true');
  const disks = view.disks.map((disk) => ({ ...disk, damage: { of: 'filesystem' as const } }));

  expect(sentenceOf(view, 'en').title).toBe('The cluster is healthy');
  expect(reasonOf(view, 'en')).toBeUndefined();
  expect(sentenceOf({ ...view, disks }, 'en')).toEqual({ tone: 'plain', title: 'The service answers' });
});

test('a node that can’t take over is explained by what it lacks', async () => {
  const view = await triedAfter('practice-trio', 'node3# echo Bad >> /etc/httpd/conf/httpd.conf');

  expect(sentenceOf(view, 'en').title).toBe("The service is up, but node3 can't take over web");
  expect(reasonOf(view, 'en')).toEqual({
    findings: [expect.stringMatching(/httpd\.conf/)],
    meaning: expect.stringContaining('in a copy'),
    resources: ['web'],
  });
});

test('a clone that is kept off the node without its software is by design', async () => {
  const script = `node1-2# mkdir /usr/lib/ocf/resource.d/own; cp /usr/lib/ocf/resource.d/pacemaker/Dummy /usr/lib/ocf/resource.d/own
node1# pcs resource create mirror ocf:own:Dummy clone`;
  const titleAfter = async (more: string) => sentenceOf(await triedAfter('practice-trio', script + more), 'en').title;

  expect(await titleAfter('')).toBe('The service is up, but mirror-clone is barred from node3');
  expect(await titleAfter('; pcs constraint location mirror-clone avoids node3')).toBe('The cluster is healthy');
});

async function sentencesOf(id: string): Promise<string[]> {
  const { lab } = await courseLab(id);
  const labs = [{ id, subject: lab.subject }] as unknown as PublicView['labs'];
  const titles = [];

  for (const world of await solutionOf(id)) {
    await familyLoader.missing(world);
    const view = sceneViewOf(world, [], undefined, declaredServiceOf(lab, true));
    titles.push(sentenceOf({ ...view, labId: id, labs }, 'en').title);
  }
  return [...new Set(titles)];
}

test('the LVM lab’s sentence follows its volume', async () => {
  expect((await sentencesOf('lvm')).slice(0, 5)).toEqual([
    'The lab’s service is not configured',
    'sdc has an empty partition',
    'The volume group ha_lvm_vg_sdc has no volume yet',
    'The volume ha_lvm_lv_sdc has no file system yet',
    'ha_lvm_lv_sdc has a file system, and is not mounted',
  ]);
});

test.for(['iscsi', 'drbd-by-hand'])('%s builds no cluster, and so never misses one', async (id) => {
  const titles = await sentencesOf(id);

  expect(titles[0]).toBe('No disk is shared or mirrored yet');
  expect(titles).not.toContain('There is no cluster yet');
  expect(titles.length).toBeGreaterThan(2);
});
