import { expect, test } from 'vitest';
import { runFullTrials } from '../../../src/engine/feeds/full-trials';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { declaredServiceOf } from '../../../src/engine/labs/declared-service';
import { TimelineBranch } from '../../../src/engine/timeline/branch';
import type { PublicView } from '../../../src/engine/view';
import { injectFault } from '../../../src/faults/inject';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { reasonOf } from '../../../src/pages/student/topology/reason/reason';
import { headlineOf } from '../../../src/pages/student/topology/statements/details';
import { sentenceOf } from '../../../src/pages/student/topology/statements/sentence';
import { statementsOf } from '../../../src/pages/student/topology/statements/statements';
import { familyLoader } from '../../../src/simulation/families';
import { courseLab } from '../changes/attempt';
import { machinesOf } from '../machines';
import { after, solutionOf, viewOf } from './storage/play-lab';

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

test('a cluster that exports a local directory is not healthy', async () => {
  const view = await triedAfter('nfs', 'node1# true');
  const node = view.resources.nfs_share02?.places[0]?.machine;
  const title = `Files in /nfs_root and /nfs_share02 stay on ${node} if NFS moves`;

  expect(sentenceOf(view, 'en')).toEqual({ tone: 'warn', title });
  expect(headlineOf(view, 'en').title).toBe(title);
  expect(reasonOf(view, 'en')).toMatchObject({
    meaning: expect.stringContaining('local disk'),
    resources: ['nfs_iscsi_group'],
  });

  const challenge = { ...view, policy: { ...view.policy, showsDiagnosis: false } };
  expect(sentenceOf(challenge, 'en').title).toBe('The service answers');
});

test.each([
  ['mount -o vers=3 192.168.90.250:/nfs_share02 /mnt; echo hello > /mnt/note; sync', ['local-export', 'took-over']],
  ['true', ['took-over', 'local-export']],
])('after %s and a failover, the order is %j', async (line, order) => {
  const { run, simulation } = machinesOf(await startWorld('after-nfs', 1));
  const { runtime } = simulation;
  const branch = new TimelineBranch();
  branch.follow(runtime);
  const [before] = (await viewOf(runtime.world)).storage.localExports ?? [];
  await run('node1', `${line}; sleep 1`);
  runtime.transact((world) => injectFault(world, { kind: 'power', machine: before?.machine ?? '', action: 'off' }));
  await run('node4', 'sleep 40');
  const view = sceneViewOf(runtime.world, [...branch.leadingTo(runtime.world)].toReversed());
  const kinds = statementsOf(view).map(({ kind }) => kind);

  expect(kinds.filter((kind) => kind === 'local-export' || kind === 'took-over')).toEqual(order);
});

test.each([
  ['read-only', 'pcs resource update nfs_root options=ro; pcs resource update nfs_share02 options=ro'],
  [
    'on the shared volume, below a local root',
    'pcs resource update nfs_root directory=/; pcs resource update nfs_share02 directory=/nfs-share',
  ],
])('exports that are %s put no files at risk', async (_, line) => {
  const view = await viewOf(await after(await startWorld('after-nfs', 1), `node1# ${line}; sleep 40`));

  expect(view.resources.nfs_share02?.places).toMatchObject([{ state: 'started' }]);
  expect(view.storage.localExports).toBeUndefined();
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
