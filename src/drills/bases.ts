import type { Translated } from '../text/translated';

/** A healthy cluster that causes are applied to. */
export interface Base {
  /** What moves the service, if not Pacemaker. */
  readonly manager?: 'keepalived';
  readonly nodes: 2 | 3;
  /** Where the service keeps its data: on each node, on a shared disk, on an iSCSI LUN, or on a disk of each node. */
  readonly storage: 'local' | 'shared' | 'iscsi' | 'mirrored';
  readonly protocol: 'http' | 'nfs' | 'sql';
  /** The server and the address are inside a guest, which is the service's only resource. */
  readonly isGuest?: true;
  /** The scripts of content/drills/bases that build it, in order. */
  readonly scripts: readonly string[];
  /** A condition that holds when its storage is in full working order. */
  readonly health?: string;
  readonly summary: Translated;
}

/** How the application logs in to a base's database. */
export const PSQL = 'PGPASSWORD=centos psql -h {{address}} -U app';

export const BASES = {
  web: {
    nodes: 3,
    storage: 'local',
    protocol: 'http',
    scripts: ['httpd', 'local-pages', 'cluster', 'address', 'apache', 'start'],
    summary: {
      ko: '노드 세 대가 가상 IP와 Apache를 실행합니다. 웹 페이지는 노드마다 사본이 있습니다.',
      en: 'Three nodes run Apache behind a virtual IP. Each node has a copy of the pages.',
    },
  },
  pair: {
    nodes: 2,
    storage: 'local',
    protocol: 'http',
    scripts: ['httpd', 'local-pages', 'cluster', 'delay', 'address', 'unit', 'start'],
    summary: {
      ko: '노드 두 대가 가상 IP와 httpd 유닛을 실행합니다. 웹 페이지는 노드마다 사본이 있습니다.',
      en: 'Two nodes run the httpd unit behind a virtual IP. Each node has a copy of the pages.',
    },
  },
  keepalived: {
    manager: 'keepalived',
    nodes: 2,
    storage: 'local',
    protocol: 'http',
    scripts: ['keepalived', 'local-pages'],
    summary: {
      ko: '노드 두 대가 각각 HAProxy와 Apache를 실행하고, keepalived가 가상 IP를 옮깁니다. Pacemaker는 쓰지 않습니다.',
      en: 'Two nodes each run HAProxy in front of Apache, and keepalived moves a virtual IP between them. Pacemaker is not in use.',
    },
  },
  san: {
    nodes: 2,
    storage: 'iscsi',
    protocol: 'http',
    scripts: ['httpd', 'iscsi', 'cluster', 'delay', 'volume', 'address', 'apache', 'start'],
    summary: {
      ko: '노드 두 대가 가상 IP와 Apache를 실행합니다. 데이터는 {{store}}의 iSCSI LUN 위 LVM 볼륨에 있고, 경로는 두 개({{portal1}}, {{portal2}})입니다.',
      en: 'Two nodes run Apache behind a virtual IP. The data is on an LVM volume, on an iSCSI LUN of {{store}} that has two paths ({{portal1}} and {{portal2}}).',
    },
  },
  nfs: {
    nodes: 2,
    storage: 'shared',
    protocol: 'nfs',
    scripts: ['cluster', 'delay', 'volume', 'nfs', 'address', 'start'],
    summary: {
      ko: '노드 두 대가 가상 IP와 NFS 서버를 실행합니다. 데이터는 공유 디스크의 LVM 볼륨에 있고, 클라이언트는 읽고 씁니다.',
      en: 'Two nodes run an NFS server behind a virtual IP. The data is on an LVM volume of a shared disk, and clients read and write it.',
    },
  },
  gfs2: {
    nodes: 3,
    storage: 'shared',
    protocol: 'http',
    scripts: ['httpd', 'cluster', 'gfs2', 'address', 'unit', 'on-gfs2', 'start'],
    health: "resources('Filesystem').exists(r, size(r.machines) == 3)",
    summary: {
      ko: '노드 세 대가 모두 공유 디스크의 GFS2를 마운트합니다. 그중 한 대가 가상 IP와 httpd 유닛을 실행합니다.',
      en: 'All three nodes mount GFS2 from a shared disk. One of them runs the httpd unit behind a virtual IP.',
    },
  },
  drbd: {
    nodes: 2,
    storage: 'mirrored',
    protocol: 'http',
    scripts: ['httpd', 'cluster', 'delay', 'drbd', 'address', 'unit', 'start'],
    health: "resources('drbd').exists(r, size(r.machines) == 2 && !r.failed)",
    summary: {
      ko: '노드 두 대가 가상 IP와 httpd 유닛을 실행합니다. 데이터는 DRBD로 두 노드에 복제됩니다.',
      en: 'Two nodes run the httpd unit behind a virtual IP. DRBD replicates the data between them.',
    },
  },
  postgres: {
    nodes: 2,
    storage: 'local',
    protocol: 'sql',
    scripts: ['cluster', 'delay', 'address', 'postgres'],
    health: `cib('{{a}}', "//nvpair[@value='HS:sync']")`,
    summary: {
      ko: '노드 두 대가 PostgreSQL을 실행하고 동기식으로 복제합니다. 가상 IP는 프라이머리를 따라갑니다.',
      en: 'Two nodes run PostgreSQL with synchronous replication. A virtual IP follows the primary.',
    },
  },
  guest: {
    nodes: 2,
    storage: 'shared',
    protocol: 'http',
    isGuest: true,
    scripts: ['cluster', 'delay', 'guest', 'start'],
    summary: {
      ko: '노드 두 대 중 한 대가 공유 디스크에서 가상 머신을 실행합니다. 웹 서버와 서비스 주소는 그 게스트 안에 있습니다.',
      en: 'One of two nodes runs a virtual machine from a shared disk. The web server and the service address are inside that guest.',
    },
  },
} as const satisfies Record<string, Base>;

export type BaseId = keyof typeof BASES;
export const BASE_IDS = Object.keys(BASES) as [BaseId, ...BaseId[]];

export const usesPacemaker = (id: BaseId): boolean => !('manager' in BASES[id]);
