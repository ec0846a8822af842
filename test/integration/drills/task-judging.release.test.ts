/** Harm that a task's guard refuses beside a right solution, and work that only seems to do what is asked. */
import { expect, test } from 'vitest';
import { toldAfter } from './task-attempt';

test.each([
  ['a# pcs property set stonith-enabled=false', /^keep: .*[Ff]enc/],
  ['c# systemctl stop firewalld', /^keep: The firewall/],
  ['c# firewall-cmd --set-default-zone=trusted', /^keep: .*firewall/],
  ['c# setenforce 0', /^keep: .*SELinux/],
  ['c# rm {{directory}}/records.txt', /^keep: .*records.txt .* is missing/],
  ['c# ip addr add {{address}}/24 dev eth2', /^keep: When you finished, .* active on several/],
  ['a# pcs resource group remove {{group}} {{server}}', /^keep: /],
  ['a# pcs node standby {{c}}', /^keep: .*standby/],
  ['a# pcs cluster stop --all', /^keep: .*when you finished/],
  ['c# firewall-cmd --remove-service=http', /^keep: .*80/],
])('a solution fails with %s', async (extra, reason) => {
  expect(await toldAfter(`…${extra}`)).toMatch(reason);
});

test.each([
  'a# pcs node standby --wait; pcs node unstandby',
  'a# pcs resource disable {{group}} --wait; pcs resource enable {{group}}; pcs resource cleanup',
  'a# pcs stonith fence {{b}}',
  'a# pcs resource meta {{group}} priority=10 resource-stickiness=INFINITY; touch {{directory}}/test',
  'a# pcs resource create extra ocf:pacemaker:Dummy --wait; pcs resource delete extra',
  'c# useradd guest; firewall-cmd --permanent --add-service=https; firewall-cmd --permanent --add-port=5404-5406/udp',
  'a# pcs property set maintenance-mode=true; pcs property set maintenance-mode=false; pcs resource move {{group}}; pcs resource clear {{group}}',
  'nodes# echo centos | passwd --stdin hacluster; dnf -y install nfs-utils cronie; dnf -y update; cp /etc/corosync/corosync.conf /root; pcs cluster sync',
])('a solution still passes after %s', async (extra) => {
  expect(await toldAfter(`…${extra}`)).toBe('');
});

test.each([
  ['web-port/for-all', 'nodes# firewall-cmd --permanent --add-port={{port}}/tcp', /you finished/],
  ['web-port/for-all', '…b# setsebool -P httpd_can_network_connect on', /Only a proxy/],
  ['change-volume/grow', '…a# echo test >> {{directory}}/records.txt', /data has changed/],
  [
    'failure-detection/quicker',
    "nodes# sed -i 's/token: .*/token: 3500/' /etc/corosync/corosync.conf",
    /wasn't in effect/,
  ],
  [
    'second-link/as-spare',
    "nodes# sed -i -e '/name: {{a}}/a ring1_addr: {{publicA}}' -e '/name: {{b}}/a ring1_addr: {{publicB}}' /etc/corosync/corosync.conf",
    /wasn't in effect/,
  ],
  [
    'operation-timing/slow-stop',
    '…a# iptables -I INPUT -s {{public}}.5 -j DROP; sleep 2; iptables -D INPUT 1',
    /interrupted/,
  ],
  ['keep-apart/unless-alone', 'a# pcs resource meta {{job}} resource-stickiness=0', /different nodes/],
  ['nfs-clients/nobody-else', 'a# pcs resource update {{export}} clientspec={{public}}.0/29', /\.4 could still mount/],
  [
    'web-port/for-one',
    "…b# firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address={{public}}.107 port port={{port}} protocol=tcp accept'",
    /other addresses/,
  ],
  [
    'nfs-clients/nobody-else',
    '…a# pcs resource create more exportfs clientspec={{public}}.107 directory={{directory}} fsid=0 --group {{group}}',
    /exportfs -s lists access/,
  ],
  [
    'export-lun/all-write',
    '…store# targetcli iscsi/{{target}}/tpg1 set attribute generate_node_acls=1; targetcli saveconfig',
    /belongs to no node/,
  ],
  [
    'node-rule/preferably',
    '…a# pcs constraint location {{app}} rule score=500 {{attribute}} eq silver',
    /other values/,
  ],
  [
    'capacity/two-fit',
    '…a# pcs constraint colocation add {{app}}1 with {{app}}{{vital}} -INFINITY',
    /too many or too few/,
  ],
  ['access-rights/read-only', '…a# pcs acl permission add viewer write xpath //acls', /may only read/],
  [
    'several-copies/all-but-one',
    'a# pcs resource clone {{app}}; pcs resource ban {{app}}-clone {{c}} lifetime=P1D',
    /certain dates/,
  ],
])('%s fails with %s', async (name, script, reason) => {
  expect(await toldAfter(script, name)).toMatch(reason);
});
