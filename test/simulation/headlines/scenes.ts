/** Where the runs begin. Each one's service is written down here, so that it owes nothing to how the page derives it. */
export interface Scene {
  /** A lab, or a start world of the Sandbox. */
  readonly name: string;
  /** What its clients use: `ADDRESS:PORT`, or an address if a ping is all there is. */
  readonly endpoints: readonly string[];
  /** How `pcs status` lists the resources of a lab's service. */
  readonly resources?: readonly string[];
  /** The directory of a lab's orders, whose receipts are on node1. */
  readonly orders?: string;
  /** What students have typed after the first solution, beside the lab's own wrong attempts. */
  readonly slips?: readonly string[];
}

const WEB = ['192.168.90.200:80'];
const BARE_ADDRESS = ['192.168.90.200'];

const AGENT = '/usr/lib/ocf/resource.d/local/stock';
const LIAR = `printf '#!/bin/sh\\n[ "$1" = meta-data ] && cat /usr/share/stockd/meta-data.xml\\nexit 0\\n' > ${AGENT}`;

export const SANDBOXES: readonly Scene[] = [
  { name: 'after-practice-pair', endpoints: WEB },
  { name: 'after-practice-trio', endpoints: WEB },
  { name: 'after-practice-unfenced', endpoints: WEB },
  { name: 'after-practice-san', endpoints: WEB, slips: ['mount -o remount,ro /var/www/html'] },
  { name: 'after-practice-drbd', endpoints: WEB },
  { name: 'after-practice-qdevice', endpoints: WEB },
];

export const LABS: readonly Scene[] = [
  { name: 'fence-race', endpoints: [], resources: ['web'], slips: ['pcs resource delete web'] },
  {
    name: 'own-agent',
    endpoints: ['192.168.90.200:8080/health'],
    slips: [
      'pcs resource delete stock',
      `pcs resource delete stock; ${LIAR}; scp -p ${AGENT} node2:${AGENT}; pcs resource create stock ocf:local:stock --group shop`,
    ],
  },
  {
    name: 'torn-disk',
    endpoints: [],
    resources: ['orders'],
    orders: '/srv/orders',
    slips: ['rm -f /srv/orders/*; tar -xf /root/backup.tar -C /srv/orders; sync', 'rm /srv/orders/1003.txt; sync'],
  },
  { name: 'first-cluster', endpoints: BARE_ADDRESS },
  { name: 'keepalived', endpoints: WEB },
  { name: 'multipath', endpoints: WEB },
  { name: 'grow-volume', endpoints: WEB },
  { name: 'drbd', endpoints: WEB },
  { name: 'drbd-split-brain', endpoints: WEB },
  { name: 'sbd', endpoints: WEB, resources: ['web'] },
  { name: 'fence-levels', endpoints: BARE_ADDRESS },
  { name: 'ipmi-fencing', endpoints: BARE_ADDRESS },
  { name: 'third-vote', endpoints: BARE_ADDRESS },
  { name: 'lost-uplink', endpoints: WEB },
  { name: 'ha-guest', endpoints: ['192.168.90.210:80'], resources: ['VirtualDomain'] },
  { name: 'pg-replication', endpoints: ['192.168.90.200:5432'] },
  { name: 'pg-two-primaries', endpoints: ['192.168.90.200:5432'] },
  { name: 'ha-target', endpoints: ['192.168.90.200:3260'] },
  { name: 'apache-2025', endpoints: ['192.168.90.254:80'] },
  { name: 'tomcat', endpoints: ['192.168.90.220:8080'] },
  { name: 'mysql', endpoints: ['192.168.90.210:3306'] },
  { name: 'guest-twice', endpoints: ['192.168.90.210:80'], resources: ['VirtualDomain'] },
  { name: 'gfs2-2025', endpoints: [], resources: ['gfs2_fs'] },
  { name: 'lvm-2025', endpoints: [], resources: ['Filesystem'] },
  { name: 'second-link', endpoints: WEB },
  { name: 'broken-fence', endpoints: [], resources: ['web'] },
  { name: 'last-man', endpoints: [], resources: ['web'] },
  { name: 'self-fencing', endpoints: [], resources: ['web'] },
  {
    name: 'iscsi',
    endpoints: [],
    slips: [
      'iscsiadm -m node --logout; echo InitiatorName=iqn.2027-01.com.example:new > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid; iscsiadm -m node --login',
    ],
  },
  { name: 'two-node', endpoints: ['192.168.90.250:80', '192.168.90.250:3306'] },
];
