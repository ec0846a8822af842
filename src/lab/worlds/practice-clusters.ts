import type { Translated } from '../../text/translated';

/** A running cluster that opens with `#cluster=ID`. content/course/stages/practice-ID.sh builds it. */
export interface PracticeCluster {
  readonly title: Translated;
  readonly text: Translated;
}

export const CLUSTERS = {
  pair: {
    title: { en: 'Two nodes', ko: '2노드 클러스터' },
    text: {
      en: 'The smallest cluster. When the link fails, fencing decides which node survives.',
      ko: '가장 작은 클러스터입니다. 링크가 끊기면 펜싱으로 살아남을 노드를 정합니다.',
    },
  },
  trio: {
    title: { en: 'Three nodes with fencing', ko: '펜싱을 갖춘 3노드' },
    text: {
      en: 'The standard design. Two nodes keep quorum and fence the third.',
      ko: '표준 구성입니다. 두 노드가 쿼럼을 유지하고 나머지 노드를 펜싱합니다.',
    },
  },
  qdevice: {
    title: { en: 'Quorum device', ko: '쿼럼 장치' },
    text: {
      en: 'Two nodes and a third vote from a machine outside the cluster.',
      ko: '클러스터 밖의 머신이 2노드 클러스터에 세 번째 표를 줍니다.',
    },
  },
  san: {
    title: { en: 'Shared storage', ko: '공유 스토리지' },
    text: {
      en: 'Three nodes and an iSCSI disk. The volume and its file system move with the service.',
      ko: '3노드와 iSCSI 디스크입니다. 볼륨과 파일 시스템이 서비스와 함께 이동합니다.',
    },
  },
  drbd: {
    title: { en: 'DRBD', ko: 'DRBD' },
    text: {
      en: 'Two nodes with replicated disks. Pacemaker promotes one copy and mounts it.',
      ko: '두 노드가 디스크를 복제합니다. Pacemaker가 한쪽을 승격해 마운트합니다.',
    },
  },
  sites: {
    title: { en: 'Two sites', ko: '두 사이트' },
    text: {
      en: 'Two clusters and an arbitrator. A booth ticket decides which site runs the service.',
      ko: '클러스터 둘과 중재자입니다. booth 티켓을 가진 사이트가 서비스를 실행합니다.',
    },
  },
} as const satisfies Record<string, PracticeCluster>;

export type ClusterId = keyof typeof CLUSTERS;

export const CLUSTER_IDS = Object.keys(CLUSTERS) as ClusterId[];

/** The practice cluster that a world began as. */
export const clusterOf = (world: string): ClusterId | undefined =>
  CLUSTER_IDS.find((id) => world === `after-practice-${id}`);
