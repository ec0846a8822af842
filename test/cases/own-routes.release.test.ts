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
  { name: 'third-vote.repository-and-password', goal: 'vote', says: /Seen: node1 does not use a quorum device\./ },
  {
    name: 'acl.own-role-writes',
    goal: 'refused',
    says: /Seen: Setting maintenance-mode as cluster-monitor does not end.*Cause: A user with a read-only role/s,
    never: /monitor-ro/,
  },
  {
    name: 'acl.own-role-unassigned',
    goal: 'role',
    isStudentEdition: true,
    says: /Seen: No role is assigned to cluster-monitor\./,
    never: /monitor-ro/,
  },
  {
    name: 'cluster-logging.synced-from-other',
    goal: 'corosync',
    says: /Seen: Corosync on node1 was stopped in a/,
    never: /\n {2}\w+# .*>>/,
  },
  {
    name: 'grow-volume.early-rescan',
    goal: 'space',
    overtakes: true,
    says: /Seen: The file system is still too small\./,
  },
  {
    name: 'grow-volume.early-rescan-and-more',
    goal: 'takeover',
    overtakes: true,
    says: /Seen: The file system is still too small\./,
    never: /Run this command again/,
  },
  {
    name: 'first-cluster.own-name-two-nodes',
    goal: 'together',
    says: /line \d+: .*cluster setup/,
    never: /cluster_name|hello/,
  },
  {
    name: 'drbd-by-hand.own-port',
    goal: 'mirror',
    says: /Seen: node1 has no DRBD resource that is/,
    never: /resource0/,
  },
  {
    name: 'drbd-by-hand.still-mounted',
    goal: 'copy',
    says: /Seen: No DRBD device is mounted on node2\./,
    never: /resource0/,
  },
  {
    name: 'drbd-by-hand.no-metadata-no-reload',
    goal: 'mirror',
    isStudentEdition: true,
    says: /Seen: node1 has no DRBD resource that is/,
    never: /resource0/,
  },
  {
    name: 'apache.copied-to-other-folder',
    goal: 'prepared',
    says: /Seen: The configuration that httpd reads on node1.*line 2:.*Try `\/etc\/httpd\/conf\.d\/`/s,
    never: /dnf|pcs config/,
  },
  {
    name: 'iscsi.lun-repeated',
    goal: 'luns',
    says: /Seen: A backstore is not exported as a/,
  },
  {
    name: 'second-link.not-applied',
    goal: 'addresses',
    isStudentEdition: true,
    says: /Seen: eth2 of node2 does not have 192\.168\.110\.120\/24\./,
    never: /cut off/,
  },
  {
    name: 'apache.written-in-other-folder',
    goal: 'prepared',
    says: /Seen: The configuration that httpd reads on node1/,
  },
  { name: 'lvm.edited-after-cd', goal: 'identity', says: /Seen: The system ID of node3 is not/ },
  {
    name: 'lvm-2025.too-large',
    goal: 'volume',
    isStudentEdition: true,
    says: /Seen: node3 finds no volume group ha_lvm_vg_sdc on/,
  },
  {
    name: 'tomcat.archive-in-other-folder',
    goal: 'application',
    isStudentEdition: true,
    says: /Seen: On node4, “curl …” fails \(exit status/,
    never: /dnf/,
  },
  {
    name: 'two-node.wrong-password',
    goal: 'cluster',
    isStudentEdition: true,
    says: /Seen: node1 is not online in a cluster/,
    never: /node1#/,
  },
  {
    name: 'two-node.second-device-password',
    goal: 'fencing',
    says: /f2 .*password=centso/s,
    never: /delete|Cause: .*centos/,
  },
  { name: 'drbd-by-hand.other-suffix', goal: 'mirror', says: /Seen: node1 has no DRBD resource that is/ },
  {
    name: 'drbd-by-hand.not-forced',
    goal: 'mirror',
    isStudentEdition: true,
    says: /Seen: node1 has no DRBD resource that is/,
  },
  {
    name: 'pcs-lab-2025.initiator-and-port',
    goal: 'disks',
    isStudentEdition: true,
    says: /Seen: node1 has fewer than three iSCSI disks\./,
    never: /iscsiadm.*\nCause: This command failed/,
  },
  {
    name: 'multipath.not-started',
    goal: 'daemon',
    isStudentEdition: true,
    says: /Seen: On node3, multipathd is not running or/,
    never: /volume group|didn't get/,
  },
  {
    name: 'cluster-logging.copy-edited',
    goal: 'corosync',
    isStudentEdition: true,
    says: /Seen: Corosync on node1 was stopped in a/,
    never: />>/,
  },
  {
    name: 'ipmi-fencing.no-lanplus',
    goal: 'fence',
    isStudentEdition: true,
    says: /Seen: a is not running\./,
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
    says: /Seen: keepalived isn't running on node1\./,
    never: /global_defs/,
  },
  { name: 'apache.local-fence-disk', goal: 'fencing', says: /Seen: node1 can't be fenced\./ },
  { name: 'lvm.other-file-system', goal: 'group', says: /has fstype=xfs, but \S+ holds ext4/, never: /fstype=ext4/ },
  {
    name: 'apache.mount-failed',
    goal: 'service',
    says: /Seen: A request from node4 for http:\/\/192\.168\.90\.254\/ fails\./,
  },
  {
    name: 'lvm-2025.own-type-mkfs-failed',
    goal: 'mounted',
    says: /Seen: f is not running\./,
    never: /fstype=|xfs|Seen: .*Seen: /s,
  },
  { name: 'lvm-2025.own-type-unformatted', goal: 'mounted', says: /Seen: f is not running\./, never: /fstype=|xfs/ },
  {
    name: 'lvm.forbidden-type-unformatted',
    goal: 'group',
    says: /Seen: myfs is not running\./,
    never: /mkfs.ext4|Remove the resources/,
  },
  { name: 'nfs-2025.unformatted', goal: 'mounted', says: /Seen: share is not running\./ },
  { name: 'nfs-2025.other-network', goal: 'export', says: /Try `clientspec=192.168.90.0\/24`/s },
  {
    name: 'second-link.no-autoconnect',
    goal: 'addresses',
    says: /Seen: No connection profile on node1 sets this/,
    never: /\n {2}node2# nmcli con add/,
  },
  { name: 'second-link.swapped', goal: 'links', says: /Seen: node1 has no connected link on 192\.168\.110\.0\/24\./ },
  {
    name: 'second-link.mistyped-address',
    goal: 'addresses',
    says: /line 2: .*Try `192.168.110.120\/24`/s,
    never: /The same line/,
  },
  { name: 'lvm-2025.device-and-type', goal: 'mounted', says: /Seen: myfs is not running\./, never: /mkfs/ },
  {
    name: 'drbd-by-hand.other-port-opened',
    goal: 'mirror',
    says: /Seen: node1 has no DRBD resource that is/,
    never: /line \d+: .*mine\.res/,
  },
  {
    name: 'node-add-remove.reloaded-elsewhere',
    goal: 'node4-member',
    says: /Seen: node4 has no cluster configuration\./,
    never: /pcs status/,
  },
  {
    name: 'acl.misspelled-user',
    goal: 'reads',
    says: /Seen: cluster-monitor can't read all of the CIB\..*Cause: The configuration seems to be all/s,
  },
  {
    name: 'keepalived.other-router-id',
    goal: 'elect',
    says: /Seen: Neither node has the address, or both.*Cause: An ID sounds like something that/s,
  },
  {
    name: 'cluster-logging.facility-left-in',
    goal: 'pacemaker',
    says: /Seen: An attribute of node1 was changed in/,
    never: /line 1: /,
  },
  {
    name: 'third-vote.other-package',
    goal: 'vote',
    says: /Seen: node1 does not use a quorum device.*status corosync-qdevice/,
  },
  {
    name: 'priority-fencing.parameter-for-meta',
    goal: 'priority',
    says: /Seen: The priorities in the group database do/,
  },
  {
    name: 'fence-levels.separate-and-swapped',
    goal: 'fallback',
    says: /Seen: node1 is reported as fenced while it.*Cause: One PDU looks like a complete/s,
  },
  { name: 'grow-volume.size-without-plus', goal: 'space', says: /Seen: The file system is still too small\./ },
  { name: 'cluster-lab.misspelled-domain', goal: 'names', says: /exmaple.*Try `node3.example.com/s },
  {
    name: 'node-add-remove.not-reloaded',
    goal: 'node4-ready',
    says: /Seen: The firewall of node4 blocks cluster traffic,/,
  },
  {
    name: 'node-add-remove.password-of-root',
    goal: 'node4-member',
    says: /Seen: node4 has no cluster configuration\./,
    never: /\$6\$/,
  },
  { name: 'nfs-2025.folder-before-mount', goal: 'export', says: /Seen: exp is not running\./, never: /didn't get/ },
  { name: 'fence-levels.unquoted-map', goal: 'fallback', says: /Seen: node2 can't be fenced\./ },
  { name: 'grow-volume.added-before-rescan', goal: 'takeover', says: /Seen: In a test, node3 failed to serve/ },
  {
    name: 'tomcat.order-only',
    goal: 'service',
    says: /Seen: No group or colocation keeps Tomcat with.*Cause: Tomcat and its virtual IP make/s,
    never: /Cause: .*tomcat_group/,
  },
  {
    name: 'lost-uplink.rule-after-push',
    goal: 'follow',
    says: /Seen: No rule reads pingd, the attribute that.*Cause: A ping resource looks as if/s,
  },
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
  // A hint uses the lab's names, and has its own proof.
  const [report] = (explanation ? reportOf(explanation, 'en').slice(1) : []).join('\n').split('\nHint:');

  expect(report).toMatch(says);
  if (never) expect(report).not.toMatch(never);
});
