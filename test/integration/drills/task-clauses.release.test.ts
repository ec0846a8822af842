/** Work that misses one clause of its request, and right work that resembles it. */
import { expect, test } from 'vitest';
import { toldAfter } from './task-attempt';

test.each([
  ['access-rights/read-only', '…a# pcs acl permission add viewer deny xpath //op', /all of the configuration/],
  ['access-rights/read-only', '…a# pcs acl permission add viewer write xpath //fencing-topology', /may only read/],
  ['event-alerts/with-date', '…a# pcs alert create path=/bin/true', /more alerts/],
  [
    'event-alerts/with-date',
    '…nodes# sed -i \'1a test "$CRM_alert_rsc" = {{vip}} && exit 0\' {{agent}}',
    /Not every resource/,
  ],
  [
    'export-lun/all-write',
    '…store# targetcli iscsi/ create {{iqn}}:extra; targetcli saveconfig',
    /a target, a LUN|tried to log in/,
  ],
  ['access-rights/read-only', '…a# pcs acl permission delete viewer-deny', /hypervisor's password/],
  ['access-rights/one-resource', '…a# pcs acl permission add operator write id {{app}}', /other settings/],
  [
    'failure-detection/more-patient',
    "a# sed -i '/^totem/a token: 15000' /etc/corosync/corosync.conf; corosync-cfgtool -R",
    /^task-.*pcs cluster sync/,
  ],
  ['nfs-clients/nobody-else', 'a# pcs resource update {{export}} clientspec={{public}}.5/24', /could still mount/],
  ['node-rule/only', '…a# pcs node attribute {{a}} {{attribute}}=', /has changed/],
  ['recovery-policy/move-and-return', '…a# pcs resource defaults update failure-timeout=120', /other resources/],
  ['failure-response/fence', '…a# pcs resource op add {{app}} monitor interval=97s --force', /Nothing ensures/],
  ['fence-fallback/as-fallback', '…a# pcs stonith update second-path pcmk_reboot_action=off', /used to reboot/],
  ['fence-race/fixed-node', '…a# pcs stonith update fence-{{a}} pcmk_delay_base=1s', /is delayed/],
  ['home-node/failback', '…a# pcs constraint location {{app}} prefers {{c}}=990', /fail back/],
  ['new-node/vote-only', '…a# pcs constraint location fence-{{a}} avoids {{spare}}', /device is banned/],
  ['nfs-clients/nobody-else', '…a# pcs resource update {{export}} options=rw,sync', /as root/],
  [
    'nfs-clients/nobody-else',
    '…a# sleep 30; exportfs -o rw,fsid=0 {{public}}.77:{{directory}}',
    /exportfs -s lists access/,
  ],
  [
    'node-rule/preferably',
    "…a# pcs constraint location {{app}} rule score=-INFINITY {{attribute}} ne {{wanted}} and '#uname' eq {{c}}",
    /exception/,
  ],
  [
    'operation-timing/notice-sooner',
    'a# pcs resource update {{server}} op monitor interval=5s timeout=30s on-fail=standby',
    /on-fail other than restart/,
  ],
  [
    'planned-work/hands-off',
    'c# pcs resource meta {{app}} maintenance=true; sleep 5; rm /run/Dummy-{{app}}.state',
    /wasn't running/,
  ],
  ['second-address/away-from-service', '…a# pcs constraint location backup-ip avoids {{c}}', /can't fail over/],
  [
    'self-fencing/watchdog-only',
    'a# pcs property set stonith-watchdog-timeout=20\nnodes# sed -i s/START=30/START=yes/ /etc/sysconfig/sbd',
    /doesn't delay/,
  ],
  ['start-order/any-node', '…a# pcs constraint colocation add {{worker}} with {{queue}} -INFINITY', /no longer share/],
  [
    'web-port/for-one',
    "…b# firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address=172.31.7.0/24 port port={{port}} protocol=tcp accept'",
    /another source/,
  ],
])('%s fails with %s', async (name, script, reason) => {
  expect(await toldAfter(script, name)).toMatch(reason);
});

test.each([
  ['event-alerts/with-date', '…nodes# chown hacluster:haclient {{agent}}; chmod 600 {{log}}'],
  [
    'web-port/for-all',
    `…nodes# printf '<VirtualHost *:{{port}}>\\nProxyPass / http://127.0.0.1/\\n</VirtualHost>\\n' > /etc/httpd/conf.d/proxy.conf
nodes# setsebool -P httpd_can_network_connect on
a# pcs resource restart {{server}}`,
  ],
  [
    'access-rights/read-only',
    'nodes# usermod -aG users {{account}}\na# pcs acl group create users viewer; pcs acl enable',
  ],
  [
    'access-rights/read-only',
    "…nodes# ! su - {{account}} -c 'pcs stonith config; grep -rs . /var/log/pacemaker' | grep {{password}}",
  ],
  [
    'access-rights/read-only',
    `…a# pcs acl permission add viewer deny xpath "//primitive[@class='stonith']/instance_attributes"`,
  ],
  [
    'access-rights/one-resource',
    "…a# su - {{account}} -c 'pcs resource disable {{app}} && pcs resource enable {{app}}'",
  ],
  ['start-order/any-node', '…a# pcs resource create extra ocf:pacemaker:Dummy'],
  ['home-node/stay', "a# pcs constraint location {{app}} rule score=20 '#uname' eq {{home}}"],
  [
    'web-port/for-one',
    "nodes# firewall-cmd --permanent --add-port={{port}}/tcp --add-rich-rule='rule family=ipv4 source not address={{public}}.5 port port={{port}} protocol=tcp reject'; firewall-cmd --reload",
  ],
])('%s passes with %s', async (name, script) => {
  expect(await toldAfter(script, name)).toBe('');
});
