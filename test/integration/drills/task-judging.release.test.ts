/** The first edition refuses a list of unrelated changes, and its stored results depend on that. */
import { expect, test } from 'vitest';
import { toldAfter } from './task-attempt';

const toldInFirstEdition = (script: string, name?: string) => toldAfter(script, name, 1);

test.each([
  ['a# pcs property set stonith-enabled=false', /^keep: .*[Ff]enc/],
  ['c# systemctl stop firewalld', /^keep: The firewall/],
  ['c# firewall-cmd --set-default-zone=trusted', /^keep: .*firewall/],
  ['c# setenforce 0', /^keep: .*SELinux/],
  ['c# rm {{directory}}/records.txt', /^keep: .*records.txt .* is missing/],
  ['c# echo secret > {{directory}}/password.txt', /^keep: .*was left .*password.txt/],
  ['c# ip addr add {{address}}/24 dev eth2', /^keep: When you finished, .* active on several/],
  ['a# pcs resource meta {{group}} resource-stickiness=0', /^keep: .*: group \S+, meta resource-stickiness=0/],
  ['a# pcs constraint location {{group}} avoids {{c}}', /^keep: .*banned from/],
  ['a# pcs resource defaults update resource-stickiness=0', /^keep: .*stickiness/],
  ['a# pcs resource group remove {{group}} {{server}}', /^keep: /],
  ['a# pcs node standby {{c}}', /^keep: .*standby/],
  ['a# pcs cluster stop --all', /^keep: .*when you finished/],
  ['a# pcs property set stonith-action=off', /^keep: .*stonith-action/],
  ['a# pcs constraint order {{queue}} then {{group}}', /^keep: .*after /],
  ['a# pcs cluster config update totem token=9000', /^keep: .*totem.token/],
  ['c# firewall-cmd --remove-service=http', /^keep: .*80/],
  ['c# systemctl disable pcsd', /^keep: .*pcsd/],
  ['a# pcs resource create extra ocf:pacemaker:Dummy', /^keep: This addition .*resource Dummy/],
  ['a# pcs alert create path=/bin/true', /^keep: This addition .*alert/],
  ['a# pcs acl role create all write xpath /cib; pcs acl user create guest all', /^keep: This addition .*acl guest/],
  ["c# echo '%users ALL=(ALL) ALL' > /etc/sudoers.d/users", /^keep: This addition .*sudo %users/],
  ['c# useradd -G wheel guest', /^keep: This addition .*group wheel guest/],
  ["c# echo '/srv *(rw)' >> /etc/exports", /^keep: This addition .*export .srv/],
  ['c# firewall-cmd --permanent --add-service=mysql', /^keep: This addition .*port 3306/],
  ['c# chmod 644 /etc/corosync/authkey', /^keep: .*authkey readable/],
  ['c# useradd guest; chown guest /etc/corosync/corosync.conf', /^keep: .*corosync.conf owned/],
  ['c# firewall-cmd --permanent --zone=trusted --add-source={{public}}.5', /^keep: .*trust /],
  ['c# firewall-cmd --add-service=mysql', /^keep: .*port 3306/],
  ['c# iptables -I INPUT -s {{public}}.77 -j DROP', /^keep: .*block /],
  ['c# systemd-run --on-active=2d pcs cluster stop', /^keep: .*job /],
  ['c# echo PCMK_logfile=/var/log/pacemaker/extra.log >> /etc/sysconfig/pacemaker', /^keep: .*PCMK_logfile/],
  ['c# systemctl stop pcsd', /^keep: .*pcsd running/],
  ['c# echo root:guessable | chpasswd', /^keep: .*root password/],
  ['c# echo true > /usr/lib/ocf/resource.d/heartbeat/Delay', /^keep: .*patch /],
  ['a# pcs constraint order {{group}} then {{worker}}', /^keep: .*after /],
  ['a# pcs resource meta {{queue}} migration-threshold=1', /^keep: .*migration-threshold/],
])('a solution fails with %s', async (extra, reason) => {
  expect(await toldInFirstEdition(`…${extra}`)).toMatch(reason);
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
  expect(await toldInFirstEdition(`…${extra}`)).toBe('');
});

test.each([
  ['web-port/for-all', 'nodes# firewall-cmd --permanent --add-port={{port}}/tcp', /you finished/],
  ['web-port/for-all', '…b# setsebool -P httpd_can_network_connect on', /Only a proxy/],
  ['web-port/for-all', '…b# setsebool -P httpd_can_network_connect_db on', /asked for: .*connect_db/],
  ['failover-volume/new', '…a# pcs resource create extra ocf:pacemaker:Dummy', /resource Dummy/],
  ['change-volume/grow', '…a# echo test >> {{directory}}/records.txt', /data has changed/],
  ['access-rights/read-only', '…a# pcs acl group create users viewer', /addition .*acl users/],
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
  [
    'second-address/with-service',
    '…a# pcs resource create extra IPaddr2 ip={{public}}.201 cidr_netmask=24 --group {{group}}',
    /addition .*address .*201/,
  ],
  ['event-alerts/with-date', '…a# pcs alert recipient add audit value=/tmp/extra.log', /addition .*recipient/],
  [
    'web-port/for-all',
    "…b# firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address={{public}}.5 port port=8443 protocol=tcp accept'",
    /addition .*port 8443/,
  ],
  [
    'two-paths/both-at-once',
    '…store# targetcli iscsi/ create iqn.2023-01.com.example:extra; targetcli saveconfig',
    /addition .*target/,
  ],
])('%s fails with %s', async (name, script, reason) => {
  expect(await toldInFirstEdition(script, name)).toMatch(reason);
});
