import type { Translated } from '../text/translated';

export const TOPICS = {
  membership: { ko: '멤버십', en: 'Membership' },
  quorum: { ko: '쿼럼', en: 'Quorum' },
  fencing: { ko: '펜싱과 스플릿 브레인', en: 'Fencing and split brain' },
  constraints: { ko: '제약 조건과 배치', en: 'Constraints and placement' },
  agents: { ko: '리소스 에이전트', en: 'Resource agents' },
  keepalived: { ko: 'keepalived와 VRRP', en: 'keepalived and VRRP' },
  iscsi: { ko: 'iSCSI와 멀티패스', en: 'iSCSI and multipath' },
  lvm: { ko: 'LVM', en: 'LVM' },
  gfs2: { ko: 'GFS2', en: 'GFS2' },
  drbd: { ko: 'DRBD', en: 'DRBD' },
  nfs: { ko: 'NFS', en: 'NFS' },
  postgresql: { ko: 'PostgreSQL 복제', en: 'PostgreSQL replication' },
  guests: { ko: '가상 머신', en: 'Virtual machines' },
} as const satisfies Record<string, Translated>;

export type Topic = keyof typeof TOPICS;
export const TOPIC_IDS = Object.keys(TOPICS) as [Topic, ...Topic[]];

export const DIFFICULTIES = ['beginner', 'intermediate', 'advanced'] as const;
export type Difficulty = (typeof DIFFICULTIES)[number];
