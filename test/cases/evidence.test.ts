// Attempts whose cards once had a part without evidence: see src/explain/evidence/verify.ts.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { explain, firstQuestion } from '../../src/explain/explain';
import { reportOf } from '../../src/explain/report';
import { everydayIf } from '../../src/kernel/test-runs';
import { attemptAt, filesOfCase } from './attempted-lab';

interface Case {
  readonly name: string;
  readonly says: RegExp;
  readonly never?: RegExp;
}

const CASES: readonly Case[] = [
  {
    name: 'ipmi-fencing.wrong.one-bmc-for-both',
    says: /line \d+: [^\n]*stonith create bmc .*stonith (update|delete|remove) bmc(?![-\w])/s,
  },
  { name: 'pcs-lab-2025.wrong.demo-mode', says: /line \d+: .*generate_node_acls=1/, never: /iscsiadm/ },
  {
    name: 'drbd-split-brain.wrong.policy-without-handlers',
    says: /handlers.*meets the goal/s,
    never: /resource-only|\^\^/,
  },
  { name: 'lvm.wrong.cloned', says: /unclone/, never: /start of ha_lvm_sdc.*DANGER/ },
  { name: 'alerts-2025.wrong.log-folder-open', says: /log is missing/, never: /can't write|must be able/ },
  { name: 'alerts-2025.wrong.one-alert-two-recipients', says: /pcs alert create/, never: /must be executable|Cause:/ },
  { name: 'failure-response-51.wrong.meta-on-fail', says: /line \d+: .*meta settlement.*monitor/s },
  {
    name: 'nfs-vdo.wrong.firewall-stopped',
    says: /line \d+: [^\n]*stop firewalld.*Cause: [^\n]*permanent rules/s,
    never: /open to everyone|Seen: .*Seen: /s,
  },
  { name: 'mysql.wrong.trusted-zone', says: /line 3: .*Cause: .*`trusted` admits/s, never: /passed until/ },
  {
    name: 'fence-race.wrong.both-on-cluster-network',
    says: /^(?=.*cut off from this network)(?=.*update kill-node1 ip=192.168.122.1).*update kill-node2 ip=192.168.122.1/s,
    never: /not to the node/,
  },
  { name: 'apache.wrong.mode-for-label', says: /ausearch.*restorecon/s, never: /doesn't copy/ },
  { name: 'apache.wrong.address-of-node', says: /Try `ip=192.168.90.254`/, never: /none of the node's networks/ },
  { name: 'keepalived.wrong.protocol-as-port', says: /^(?=.*node1# [^\n]*remove-port).*node2# [^\n]*remove-port/s },
  { name: 'torn-disk.wrong.everything-from-backup', says: /line 1: node1# rm .*Undo to before `rm/s },
  {
    name: 'last-man.wrong.no-stop',
    says: /line 1: .*only while the cluster is stopped.*stop --all.*quorum update.*start --all/s,
    never: /start at boot/,
  },
  {
    name: 'ipmi-fencing.wrong.profile-not-automatic',
    says: /saved profile that connects automatically/,
    never: /`ip`/,
  },
  { name: 'ipmi-fencing.wrong.no-answer', says: /no answer yet/, never: /inventory/ },
  { name: 'priority-fencing.wrong.random-delay', says: /random delay of `pcmk_delay_max` adds/, never: /fixed/ },
  { name: 'mysql.wrong.optional-order', says: /An optional order counts only/, never: /Add an order/ },
  { name: 'apache-2025.wrong.status-url', says: /node1# printf [^\n]*SetHandler.*node3# printf [^\n]*SetHandler/s },
  {
    name: 'apache-2025.wrong.status-page-on-one-node',
    says: /node3# [^\n]*server-status/,
    never: /statusurl=/,
  },
  { name: 'tomcat.wrong.war-in-wrong-folder', says: /line 3: .*Try `[^`]*webapps/s, never: /on one node seems enough/ },
  { name: 'self-fencing.wrong.forced-short-timeout', says: /cluster is down.*line 4: .*Make it longer/s },
  { name: 'sbd.wrong.own-device-deleted', says: /Set `stonith-watchdog-timeout`/, never: /stonith delete/ },
  { name: 'fence-levels.wrong.level-per-pdu', says: /on the same level.*level delete 2/s, never: /Try `2/ },
  { name: 'fence-levels.wrong.level-added-twice', says: /level delete 2/, never: /level of its own/ },
  { name: 'nfs-2025.wrong.etc-exports', says: /line \d+: [^\n]*\/etc\/exports.*Remove the line/s },
  {
    name: 'iscsi.wrong.enabled-iscsid-not-target',
    says: /systemctl status target.*only the service `target`.*node4# systemctl enable target/s,
    never: /line \d+:|iscsid|Undo/,
  },
  { name: 'lvm.wrong.vgscan-not-partprobe', says: /partprobe/, never: /devices file/ },
  { name: 'alert-smtp.wrong.recipient-as-option', says: /owner of \S+ is root.*chown/s, never: /can execute/ },
  {
    name: 'alert-smtp.wrong.script-in-root-home',
    says: /line 3: .*cp \/root\/alert_smtp.sh.*chown/s,
    never: /finds its files|is root|is not owned/,
  },
  { name: 'keepalived.wrong.weight-two', says: /without `weight 2`.*priority gap/, never: /vrrp_script/ },
  { name: 'iscsi.wrong.ramdisks', says: /line \d+: [^\n]*ramdisk create.*only in memory/s, never: /iscsiadm/ },
  { name: 'node-add-remove.wrong.destroyed-not-removed', says: /node remove node3/, never: /cluster start|failed/ },
  {
    name: 'multipath.wrong.one-node-logged-in',
    says: /iscsiadm -m session.*didn't get this change/s,
    never: /volume group/,
  },
  { name: 'grow-volume.wrong.pvscan-not-lvmdevices', says: /lvmdevices --adddev/, never: /Cause:/ },
  { name: 'debian-crm.wrong.key-per-node', says: /keygen.*need the same file/s, never: /has the line|cat \S*authkey/ },
  { name: 'nfs-2025.wrong.exports-line-deleted', says: /doesn't end its export/, never: /Remove the line/ },
  { name: 'debian-crm.wrong.password-without-delay', says: /line \d+: [^\n]*password=secret/, never: /at once/ },
  { name: 'iscsi.wrong.web-port-opened', says: /add-service=iscsi-target/, never: /line \d+:|Try/ },
  { name: 'alert-smtp.wrong.alert-at-old-path', says: /pcs alert create/, never: /Cause:/ },
  {
    name: 'booth.wrong.frozen-on-loss',
    says: /line \d+: [^\n]*loss-policy=freeze/,
    never: /# (pcs constraint delete|cibadmin)/,
  },
  { name: 'node-add-remove.wrong.only-forgotten', says: /still expected.*node remove/s, never: /after a reboot/ },
  { name: 'alert-smtp.wrong.link-to-sample', says: /no executable/, never: /didn't get this change/ },
  { name: 'rolling-maintenance.wrong.maintenance-ended', says: /was down/, never: /# reboot|without this step/ },
  { name: 'ipmi-fencing.wrong.both-in-each-list', says: /line \d+: .*pcmk_host_list/, never: /either address/ },
  { name: 'fence-loop.wrong.startup-fencing-off', says: /never fenced/, never: /Cause: [^\n]*fence the survivor/ },
  {
    name: 'last-man.wrong.long-window',
    says: /fall only `last_man_standing_window`/,
    never: /60 s\. Its length|two to one/,
  },
  { name: 'booth.wrong.key-pulled-late', says: /Failed trial/, never: /must come first|host auth/ },
  { name: 'booth-2025.wrong.disabled-at-second-site', says: /node[34]# pcs resource enable ip/, never: /undid/ },
  { name: 'alert-smtp.wrong.postfix-as-resource', says: /delete mailer/, never: /replace it|agent decides/ },
  {
    name: 'rolling-maintenance.wrong.one-rebooted',
    says: /node2 is not running/,
    never: /node3# reboot|get this change/,
  },
  {
    name: 'rolling-maintenance.wrong.active-not-rebooted',
    says: /node1 is not running/,
    never: /# reboot|get this change/,
  },
  { name: 'two-node.wrong.no-fence-device', says: /has no fence device/, never: /no such resource/ },
  { name: 'bonded-link.wrong.one-port', says: /`nmcli connection show` on node1/, never: /show bond0-eth1/ },
];

for (const { name, says, never } of CASES)
  test(`the card of ${name} says only what was checked`, everydayIf(name.includes('log-folder')), async () => {
    const script = readFileSync(new URL(`causes/${name}.sh`, import.meta.url), 'utf8');
    const work = await attemptAt(await filesOfCase(name.split('.')[0] as string), script);
    const question = await firstQuestion(work.lab, await work.end());
    const explanation = (question && (await explain(work, question))) ?? expect.unreachable('nothing fails');
    const report = reportOf(explanation, 'en').join('\n');

    expect(report).toMatch(says);
    if (never) expect(report).not.toMatch(never);
  });
