import { seedRandom } from '../kernel/random';
import type { TopologyFile } from '../lab/format/schema';
import type { Values } from '../lab/format/variables';
import { hashText } from '../network/addresses';
import type { Translated } from '../text/translated';
import type { Base } from './bases';

/** The names, addresses and times of one drill. */
export interface Site {
  readonly nodes: readonly string[];
  readonly service: Translated;
  /** What `{{name}}` stands for in scripts, causes and texts. */
  readonly values: Values;
  readonly topology: TopologyFile;
  /** Unix seconds: when the causes' changes begin, and the minute of the incident. */
  readonly changedAt: number;
  readonly incidentAt: number;
}

/** A number that depends only on the seed and the purpose, so that a new purpose changes no other. */
export const drawn = (seed: number, purpose: string): number => seedRandom(seed ^ hashText(purpose))[0];

// Released drills index these lists, so their entries and lengths must stay as they are.
const SERVICES = [
  { id: 'shop', ko: '쇼핑몰', en: 'shop' },
  { id: 'booking', ko: '예약 시스템', en: 'booking system' },
  { id: 'library', ko: '도서관 시스템', en: 'library system' },
  { id: 'payroll', ko: '급여 시스템', en: 'payroll system' },
  { id: 'clinic', ko: '진료 예약 시스템', en: 'clinic system' },
  { id: 'depot', ko: '물류 시스템', en: 'depot system' },
  { id: 'campus', ko: '학사 시스템', en: 'campus system' },
  { id: 'billing', ko: '청구 시스템', en: 'billing system' },
];
const NODE_STEMS = ['seoul', 'busan', 'jeju', 'daegu', 'ulsan', 'suwon', 'ha', 'prod', 'srv', 'rack'];
const PASSWORDS = ['lantern', 'harbour', 'granite', 'juniper', 'compass', 'meadow'];

const FIRST_DAY = Date.UTC(2023, 5, 1) / 1000;
/** Seconds after the machines are first switched on. Every base is built and quiet before the changes. */
const CHANGES_AFTER = 420;
const INCIDENT_AFTER = 960;

export function siteOf(seed: number, base: Base): Site {
  const pick = <T>(purpose: string, list: readonly T[]) => list[drawn(seed, purpose) % list.length] as T;
  const between = (purpose: string, low: number, high: number) => low + (drawn(seed, purpose) % (high - low + 1));
  const { id, ...service } = pick('service', SERVICES);
  const stem = pick('stem', NODE_STEMS);
  // The home node isn't always the first.
  const numbers = Array.from({ length: base.nodes }, (_, at) => ((at + drawn(seed, 'home')) % base.nodes) + 1);
  const nodes = numbers.map((number) => `${stem}${number}`);
  const [a = '', b = '', c = b] = nodes;
  const client = pick('client', ['admin', 'desk', 'office', 'bastion']);
  const store = pick('store', ['store', 'san', 'filer', 'vault']);
  const prefix = `10.${between('subnet', 10, 99)}`;
  const [heartbeat, front, san1, san2] = [1, 2, 3, 4].map((third) => `${prefix}.${third * 10}`);
  const first = between('first address', 1, 8) * 10;
  const address = `${front}.${between('virtual IP', 150, 249)}`;
  const [vg, lv] = [`vg_${id}`, pick('volume', ['data', 'files', 'records', 'content'])];
  const directory = { http: '/var/www/html', nfs: `/srv/${id}`, sql: '/var/lib/pgsql/data' }[base.protocol];
  const started = FIRST_DAY + between('day', 0, 180) * 86_400 + between('minute', 0, 1439) * 60;
  const isSan = base.storage === 'iscsi';
  const networks = [
    { name: 'heartbeat', subnet: `${heartbeat}.0/24` },
    { name: 'public', subnet: `${front}.0/24` },
    ...(isSan ? [san1, san2] : []).map((subnet, at) => ({ name: `san${at + 1}`, subnet: `${subnet}.0/24` })),
  ];
  const sorted = nodes.toSorted();
  const disks = { local: [], iscsi: [], shared: [sorted], mirrored: sorted.map((node) => [node]) }[base.storage];
  const password = `${pick('password', PASSWORDS)}${between('password number', 10, 99)}`;
  const values = {
    a,
    b,
    c,
    nodes: sorted.join(' '),
    client,
    store,
    cluster: `${id}_${pick('cluster', ['ha', 'prod', 'cluster'])}`,
    group: id,
    vip: pick('address resource', ['vip', 'front', `${id}-ip`]),
    server: base.isGuest
      ? `${id}-vm`
      : { http: pick('server resource', ['web', 'website', `${id}-web`]), nfs: 'nfsd', sql: 'db' }[base.protocol],
    export: `${id}-export`,
    lvm: `${id}-lvm`,
    fs: `${id}-fs`,
    vg,
    lv,
    disk: isSan ? '/dev/mapper/mpatha' : '/dev/sdb',
    device: base.storage === 'mirrored' ? '/dev/drbd0' : `/dev/${vg}/${lv}`,
    directory,
    record: `record-${drawn(seed, 'record').toString(16)}`,
    address,
    heartbeat,
    public: front,
    addressA: `${heartbeat}.${first + (numbers[0] ?? 0)}`,
    addressB: `${heartbeat}.${first + (numbers[1] ?? 0)}`,
    portal1: `${san1}.100`,
    portal2: `${san2}.100`,
    iqn: 'iqn.2023-01.com.example',
    password,
    newPassword: `${pick('new password', PASSWORDS)}${between('new password number', 100, 999)}`,
  };
  return {
    nodes,
    service,
    values: new Map(Object.entries(values) as [string, string][]),
    topology: {
      clock: new Date(started * 1000).toISOString().replace(':00.000Z', 'Z'),
      networks,
      machines: [
        ...sorted.map((name, at) => ({ name, number: first + at + 1 })),
        { name: client, networks: ['public'], number: 5 },
        ...(isSan ? [{ name: store, networks: ['san1', 'san2'], number: 100 }] : []),
      ],
      ...(disks.length > 0 && { disks: disks.map((machines) => ({ size: base.isGuest ? '10G' : '500M', machines })) }),
    },
    changedAt: started + CHANGES_AFTER,
    incidentAt: started + INCIDENT_AFTER,
  };
}
