/** The course chapters whose result later chapters build on. Each one ends in the start world `after-NAME`. */
export const CHAPTERS = {
  'vm-prepare': { ko: '가상 머신 설치 준비', en: 'Preparing the hypervisor' },
  'vm-network': { ko: '가상 내부 네트워크 생성', en: 'Virtual networks' },
  'vm-image': { ko: '가상 머신 OS 이미지 생성', en: 'Images and machines' },
  snapshot: { ko: '리눅스 구성: 스냅샷', en: 'Snapshots' },
  net: { ko: '리눅스 네트워크 구성', en: 'Addresses and names' },
  'hosts-ssh': { ko: '호스트 파일, SSH 키 배포', en: 'Hosts file, SSH keys, packages' },
  'first-cluster': { ko: '클러스터 구성', en: 'The first cluster' },
  'node-add': { ko: '노드 추가하기', en: 'Adding a node' },
  'iscsi-client': { ko: 'iSCSI 서버와 클라이언트', en: 'iSCSI target and initiators' },
  'ha-rebuild': { ko: '클러스터 재구성', en: 'The cluster of four on shared disks' },
  fencing: { ko: '간단한 펜스 장치 구성', en: 'A fence device' },
  lvm: { ko: 'LVM', en: 'LVM' },
  nfs: { ko: 'NFS', en: 'NFS' },
  apache: { ko: 'Apache', en: 'Apache' },
} as const;

export type Chapter = keyof typeof CHAPTERS;
