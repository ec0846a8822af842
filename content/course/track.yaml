# The track "Split brain and fencing": labs from first sight to expert. A lab relies only on those before it.
- title: {ko: 펜싱이 필요한 이유, en: Why clusters fence}
  text:
    ko: 스플릿 브레인을 직접 일으켜 보고, 펜싱을 설정하고 고칩니다.
    en: Cause a split brain, then set up fencing and repair it.
  labs: [fence-race, broken-fence]
- title: {ko: 살아남을 쪽 정하기, en: Choosing the survivor}
  text:
    ko: 클러스터가 갈라졌을 때 한쪽만, 그것도 올바른 쪽이 계속하게 합니다.
    en: When the cluster splits, make one side continue, and the right one.
  labs: [priority-fencing, fence-loop, third-vote, tie-breaker]
- title: {ko: 불필요한 중단 피하기, en: Avoiding needless outages}
  text:
    ko: 링크 하나가 끊어지거나 노드를 점검해도 서비스를 유지합니다.
    en: Keep the service up through a failed link and through maintenance.
  labs: [second-link, lost-uplink, rolling-maintenance, last-man]
- title: {ko: 펜스 장치를 쓸 수 없을 때, en: When the fence device is gone}
  text:
    ko: 예비 장치, 워치독, 그리고 마지막 수단인 관리자의 확인을 다룹니다.
    en: Use a second device, a watchdog or, as the last resort, your own word.
  labs: [fence-levels, self-fencing, sbd, lone-survivor]
- title: {ko: 데이터 지키기, en: Protecting the data}
  text:
    ko: 스플릿 브레인이 손상시킨 공유 디스크, 미러, 데이터베이스를 복구하고 재발을 막습니다.
    en: Repair a shared disk, a mirror and a database after a split brain, and prevent the next one.
  labs: [torn-disk, drbd, drbd-split-brain, pg-replication, pg-lost-orders, pg-two-primaries]
- title: {ko: 설계의 약점 찾기, en: Finding the weak spot}
  text:
    ko: 장애 두 개를 잘 골라 주입해 튼튼해 보이는 클러스터를 무너뜨린 뒤, 설계를 고칩니다.
    en: Break a cluster that looks sound with two well-chosen faults, then repair its design.
  labs: [break-restart, break-reboot, break-fencing, break-startup, break-mirror, break-sbd]
