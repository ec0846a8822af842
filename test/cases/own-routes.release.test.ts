import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { labCatalogue } from '../../src/cli/labs';
import { locate } from '../../src/cli/locate-lab';
import { explain } from '../../src/explain/explain';
import { reportOf } from '../../src/explain/report';
import { Replay } from '../../src/explain/work/replay';
import { workOfScript } from '../../src/explain/work/script-work';
import { readLab } from '../../src/lab/format/read-lab';
import { studentEdition } from '../../src/lab/format/student-edition';
import { labWorld } from '../../src/lab/worlds/lab-world';
import { expandRanges, parseScript } from '../../src/simulation/scripts/script';

interface Case {
  readonly name: string;
  readonly goal: string;
  readonly says: RegExp;
  readonly never?: RegExp;
  readonly isStudentEdition?: true;
  /** In the session, the second line took effect before the first, which was still running in another terminal. */
  readonly overtakes?: true;
}

const CASES: readonly Case[] = [
  {
    name: 'third-vote.repository-and-password',
    goal: 'vote',
    says: /dnf -y install corosync-qdevice.*This command failed.*host auth.*password.*meets the goal/s,
  },
  {
    name: 'acl.own-role-writes',
    goal: 'refused',
    says: /role create viewers write.*only while ACLs are enabled.*meets the goal/s,
    never: /monitor-ro/,
  },
  {
    name: 'acl.own-role-unassigned',
    goal: 'role',
    isStudentEdition: true,
    says: /No role is assigned.*meets the goal.* ops/s,
    never: /monitor-ro/,
  },
  {
    name: 'cluster-logging.synced-from-other',
    goal: 'corosync',
    says: /node2# pcs cluster sync.*overwrote.*meets the goal/s,
    never: /\n {2}\w+# .*>>/,
  },
  {
    name: 'grow-volume.early-rescan',
    goal: 'space',
    overtakes: true,
    says: /iscsiadm.* didn't take effect.*meets the goal/s,
  },
  {
    name: 'grow-volume.early-rescan-and-more',
    goal: 'takeover',
    overtakes: true,
    says: /iscsiadm.*\nCause: .* didn't take effect/,
    never: /Run this command again/,
  },
  {
    name: 'first-cluster.own-name-two-nodes',
    goal: 'together',
    says: /line \d+: .*cluster setup/,
    never: /cluster_name|hello/,
  },
  { name: 'drbd-by-hand.own-port', goal: 'mirror', says: /7788.*meets the goal/s, never: /resource0/ },
  { name: 'drbd-by-hand.still-mounted', goal: 'copy', says: /data is mounted.*7788.*umount/s, never: /resource0/ },
  {
    name: 'drbd-by-hand.no-metadata-no-reload',
    goal: 'mirror',
    isStudentEdition: true,
    says: /^(?=.*create-md.*meets the goal).*firewall.*meets the goal/s,
    never: /resource0/,
  },
  {
    name: 'apache.copied-to-other-folder',
    goal: 'prepared',
    says: /conf\/server-status.conf.*Try `\/etc\/httpd\/conf.d\/server-status.conf`.*# mv /s,
    never: /dnf|pcs config/,
  },
  { name: 'iscsi.lun-repeated', goal: 'luns', says: /nfs already exists.*meets the goal.*gfs2/s },
  {
    name: 'second-link.not-applied',
    goal: 'addresses',
    isStudentEdition: true,
    says: /not applied/,
    never: /cut off/,
  },
  {
    name: 'apache.written-in-other-folder',
    goal: 'prepared',
    says: /\/etc\/httpd\/status.conf.*Try `\/etc\/httpd\/conf.d\/status.conf`.*meets the goal.*# mv /s,
  },
  {
    name: 'lvm.edited-after-cd',
    goal: 'identity',
    says: /line 2: .*lvm.conf.*is a comment/s,
  },
  {
    name: 'lvm-2025.too-large',
    goal: 'volume',
    isStudentEdition: true,
    says: /# lvcreate --size 20G .*This command failed.*insufficient free space/s,
  },
  {
    name: 'tomcat.archive-in-other-folder',
    goal: 'application',
    isStudentEdition: true,
    says: /tomcat\/ROOT.war.*Try `\S+webapps\/ROOT.war`.*node3# mv /s,
    never: /dnf/,
  },
  {
    name: 'two-node.wrong-password',
    goal: 'cluster',
    isStudentEdition: true,
    says: /redhat.*\^{6}.*meets the goal/s,
    never: /node1#/,
  },
  {
    name: 'two-node.second-device-password',
    goal: 'fencing',
    says: /f2 .*password=centso/s,
    never: /delete|Cause: .*centos/,
  },
  { name: 'drbd-by-hand.other-suffix', goal: 'mirror', says: /d.conf.*must end in `.res`.*meets the goal/s },
  {
    name: 'drbd-by-hand.not-forced',
    goal: 'mirror',
    isStudentEdition: true,
    says: /Try adding `--force`.*meets the goal/s,
  },
  {
    name: 'pcs-lab-2025.initiator-and-port',
    goal: 'disks',
    isStudentEdition: true,
    says: /node2# firewall-cmd.*not applied/s,
    never: /iscsiadm.*\nCause: This command failed/,
  },
  {
    name: 'multipath.not-started',
    goal: 'daemon',
    isStudentEdition: true,
    says: /multipathd is not running.*# mpathconf/s,
    never: /volume group|didn't get/,
  },
  {
    name: 'cluster-logging.copy-edited',
    goal: 'corosync',
    isStudentEdition: true,
    says: /root\/corosync.conf.*Try `\/etc\/corosync\/corosync.conf`.*meets the goal/s,
    never: />>/,
  },
  {
    name: 'ipmi-fencing.no-lanplus',
    goal: 'fence',
    isStudentEdition: true,
    says: /Cause: [^\n]*lanplus/s,
    never: /ip of a/,
  },
  {
    name: 'gfs2-2025.lock-table',
    goal: 'mounted',
    isStudentEdition: true,
    says: /lock table mycluster:gfs2disk doesn't begin with the cluster name/,
  },
  {
    name: 'keepalived.interface',
    goal: 'elect',
    isStudentEdition: true,
    says: /meets the goal.*ens3\|interface eth1/s,
    never: /global_defs/,
  },
  { name: 'apache.local-fence-disk', goal: 'fencing', says: /line 4: .*\/dev\/sda.*Undo to before/s },
  {
    name: 'lvm.other-file-system',
    goal: 'group',
    says: /has fstype=xfs, but \S+ holds ext4/,
    never: /fstype=ext4/,
  },
  { name: 'apache.mount-failed', goal: 'service', says: /403.*meets the goal.*> \/var\/www\/html\/index.html/s },
  {
    name: 'lvm-2025.own-type-mkfs-failed',
    goal: 'mounted',
    says: /mkfs.ext4 .*This command failed.*meets the goal.*# mkfs.ext4/s,
    never: /fstype=|xfs|Seen: .*Seen: /s,
  },
  {
    name: 'lvm-2025.own-type-unformatted',
    goal: 'mounted',
    says: /lsblk -f.*meets the goal.*# mkfs.ext4/s,
    never: /fstype=|xfs/,
  },
  {
    name: 'lvm.forbidden-type-unformatted',
    goal: 'group',
    says: /No file system is found.*meets the goal.*# mkfs.xfs/s,
    never: /mkfs.ext4|Remove the resources/,
  },
  { name: 'nfs-2025.unformatted', goal: 'mounted', says: /lsblk -f.*meets the goal.*# mkfs.xfs/s },
  {
    name: 'nfs-2025.other-network',
    goal: 'export',
    says: /Try `clientspec=192.168.90.0\/24`/s,
  },
  {
    name: 'second-link.no-autoconnect',
    goal: 'addresses',
    says: /meets the goal.*node2# nmcli con mod hb/s,
    never: /\n {2}node2# nmcli con add/,
  },
  { name: 'second-link.swapped', goal: 'links', says: /link add.*Try `node1=192.168.110.110 node2=192.168.110.120`/s },
  {
    name: 'second-link.mistyped-address',
    goal: 'addresses',
    says: /line 2: .*Try `192.168.110.120\/24`/s,
    never: /The same line/,
  },
  {
    name: 'lvm-2025.device-and-type',
    goal: 'mounted',
    says: /line 7: .*Try `device=\S+lv_sdc`.*Try `fstype=ext4`.*Chapter: .*meets the goal/s,
    never: /mkfs/,
  },
  {
    name: 'drbd-by-hand.other-port-opened',
    goal: 'mirror',
    says: /meets the goal.*add-port=7790\/tcp/s,
    never: /line \d+: .*mine\.res/,
  },
  {
    name: 'node-add-remove.reloaded-elsewhere',
    goal: 'node4-member',
    says: /reload` ran on node1, but belongs on node4/s,
    never: /pcs status/,
  },
  {
    name: 'acl.misspelled-user',
    goal: 'reads',
    says: /Try `\/cib`.*cluster_monitor.*Try `cluster-monitor`/s,
  },
  {
    name: 'keepalived.other-router-id',
    goal: 'elect',
    says: /virtual_router_id 52.*Try `51`/s,
  },
  {
    name: 'cluster-logging.facility-left-in',
    goal: 'pacemaker',
    says: /meets the goal.*sed -i '\/\^PCMK_log/s,
    never: /line 1: /,
  },
  {
    name: 'third-vote.other-package',
    goal: 'vote',
    says: /install corosync-qnetd.*Cause: [^\n]*corosync-qdevice/s,
  },
  {
    name: 'priority-fencing.parameter-for-meta',
    goal: 'priority',
    says: /update db priority=10.*set this as a parameter.*is a meta attribute/s,
  },
  {
    name: 'fence-levels.separate-and-swapped',
    goal: 'fallback',
    says: /pduB .*node1:1;node2:2.*line \d+: [^\n]*level add 3.*level add 2 node1 pduA pduB/s,
  },
  {
    name: 'grow-volume.size-without-plus',
    goal: 'space',
    says: /too small.*meets the goal.*lvextend -r -l \+100%FREE/s,
  },
  {
    name: 'cluster-lab.misspelled-domain',
    goal: 'names',
    says: /exmaple.*Try `node3.example.com/s,
  },
  {
    name: 'node-add-remove.not-reloaded',
    goal: 'node4-ready',
    says: /--permanent --add-service=high-availability.*saved, but not applied/s,
  },
  {
    name: 'node-add-remove.password-of-root',
    goal: 'node4-member',
    says: /line \d+: [^\n]*passwd.*Try `hacluster`/s,
    never: /\$6\$/,
  },
  {
    name: 'nfs-2025.folder-before-mount',
    goal: 'export',
    says: /nfs_data.* wrote to the local disk of node1/s,
    never: /didn't get/,
  },
  {
    name: 'fence-levels.unquoted-map',
    goal: 'fallback',
    says: /line 2: [^\n]*=node1:1;node2:2\n.*Cause: [^\n]*node2:2/s,
  },
  {
    name: 'grow-volume.added-before-rescan',
    goal: 'takeover',
    says: /adddev \/dev\/sdc.*iscsiadm -m node -R.*This command failed.*must come first.*node3# lvmdevices/s,
  },
  {
    name: 'tomcat.order-only',
    goal: 'service',
    says: /seem to stay together.*This meets the goal.*group add/s,
    never: /Cause: .*tomcat_group/,
  },
  { name: 'lost-uplink.rule-after-push', goal: 'follow', says: /line 4: .*changed only the file `work.xml`/s },
  { name: 'score.one-of-two-resources', goal: 'priorities', says: /no resource A/, never: /isn't enough/ },
];

test.each(CASES)('explains $name', async ({ name, goal, says, never, isStudentEdition, overtakes }) => {
  const { read, find } = locate(name.split('.')[0] as string, labCatalogue(undefined), undefined);
  const files = await read();
  const lab = readLab(null, isStudentEdition ? studentEdition(files) : files);
  const start = await labWorld(lab, 1, find);
  const play = (text: string) => Replay.of(lab, workOfScript(start, expandRanges(parseScript(text))));

  const script = readFileSync(new URL(`own-routes/${name}.sh`, import.meta.url), 'utf8');
  const session = overtakes && (await play(script.replace(/^(.*\n)(.*\n)/, '$2$1')));
  const explanation = await explain(await play(script), { goal }, { present: await session?.end() });
  const report = explanation && reportOf(explanation, 'en').join('\n');

  expect(report).toMatch(says);
  if (never) expect(report).not.toMatch(never);
});
