export const serverMeanings = [
  {
    pattern: /Cannot configure StorageObject because device \S+ is already in use/,
    en: 'The target can’t export the disk, because something on the same machine holds it. Often its own LVM has activated the volumes of the initiators. Check with "lsblk", and exclude the disk with global_filter in lvm.conf.',
    ko: '같은 머신에서 디스크를 사용 중이어서 타깃이 내보낼 수 없습니다. 타깃 머신의 LVM이 이니시에이터의 볼륨을 활성화한 경우가 많습니다. "lsblk"로 확인하고, lvm.conf의 global_filter로 디스크를 제외하십시오.',
  },
  {
    pattern: /received? an invalid passwd/,
    en: 'keepalived ignores advertisements with another password, so two routers can both become master. Either auth_pass differs between them, or another cluster on the network uses the same virtual_router_id.',
    ko: 'keepalived는 암호가 다른 광고를 무시하므로 두 라우터가 모두 마스터가 될 수 있습니다. auth_pass가 서로 다르거나, 같은 네트워크의 다른 클러스터가 같은 virtual_router_id를 쓰고 있습니다.',
  },
];
