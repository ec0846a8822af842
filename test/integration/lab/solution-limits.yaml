# What the stress test and the search find in the first solution of each lab.
# A finding's name without "after FAULT" covers every fault, so use that form only where the fault doesn't matter.

withoutCluster: [building, iscsi, drbd-by-hand]

# `en` and `ko` quote the text of the first of the `labs`. The others build on the same machines, and don't repeat it.
limits:
  - labs: [first-cluster]
    findings: &unfenced [review:fencing-disabled, not-fenced, active-twice, search:active-twice]
    en: A real service needs fencing, but this lab has no fence device.
    ko: 실제 서비스에는 꼭 필요하지만 이 실습에는 펜스 장치가 없습니다.
  - labs: [score]
    findings: *unfenced
    en: Never run a real service without it.
    ko: 실제 서비스는 펜싱 없이 운영하면 안 됩니다.
  - labs: [acl]
    findings: *unfenced
    en: This lab's cluster has no fencing
    ko: 이 실습의 클러스터에는 펜싱이 없고
  - labs: [alert-smtp]
    findings: *unfenced
    en: This lab's cluster has no fencing
    ko: 이 실습의 클러스터에는 펜싱이 없고
  - labs: [third-vote]
    findings: *unfenced
    en: Fencing is disabled here
    ko: 이 실습에서는 펜싱이 꺼져 있어
  - labs: [tie-breaker]
    findings: *unfenced
    en: Fencing is disabled here
    ko: 이 실습에서는 펜싱이 꺼져 있어
  - labs: [last-man]
    findings: *unfenced
    en: This cluster has no fencing
    ko: 이 클러스터에는 펜싱이 없으므로
  - labs: [booth-2025, dr-2025]
    findings: *unfenced
    en: this solution disables fencing
    ko: 이 풀이도 펜싱을 끕니다

  - labs: [cluster-lab, node-add-remove]
    findings: &no-device [review:no-fence-device, not-fenced]
    en: This cluster has no fence device
    ko: 이 클러스터에는 펜스 장치가 없어
  - labs: [pcs-lab]
    findings: *no-device
    en: This cluster has no fence device
    ko: 이 클러스터에는 펜스 장치가 없어
  - labs: [dr]
    findings: *no-device
    en: Neither site has a fence device
    ko: 두 사이트 모두 펜스 장치가 없어

  - labs: [score]
    findings: [not-recovered after split]
    en: A split into two pairs of nodes leaves neither with quorum
    ko: 노드가 두 대씩 나뉘면 어느 쪽에도 쿼럼이 없어
  - labs: [acl]
    findings: [not-recovered after split]
    en: a split into two pairs of nodes stops its resources
    ko: 노드가 두 대씩 나뉘면 리소스가 중지됩니다
  - labs: [alert-smtp]
    findings: [not-recovered after split]
    en: a split into two pairs of nodes stops its resources
    ko: 노드가 두 대씩 나뉘면 리소스가 중지됩니다
  - labs: [mysql]
    findings: [not-recovered after split]
    en: a split into two pairs of nodes stops the database
    ko: 노드가 두 대씩 나뉘면 데이터베이스가 중지됩니다

  - labs: [mysql]
    findings: [lost-writes, search:lost-writes]
    en: Every failover of this cluster leaves the data behind
    ko: 페일오버할 때마다 데이터를 이전 노드에 남겨 두고
  - labs: [two-node]
    findings: [lost-writes, search:lost-writes]
    en: a failover leaves the data behind
    ko: 페일오버하면 데이터가 이전 노드에 남습니다
  - labs: [drbd]
    findings: [lost-writes after replication+power-off]
    en: the stale copy is promoted and confirmed orders are lost
    ko: 낡은 사본이 승격되어 이미 확정된 주문을 잃습니다
  - labs: [self-fencing]
    findings: [search:active-twice, search:stays-down]
    en: Pausing a virtual machine stops its watchdog too
    ko: 가상 머신을 일시 정지하면 워치독도 함께 멈추므로
  - labs: [sbd]
    findings: [search:active-twice, search:stays-down]
    en: Pausing a virtual machine stops its watchdog too
    ko: 가상 머신을 일시 정지하면 워치독도 함께 멈추므로
  - labs: [self-fencing]
    findings: [unjudged after panic, unjudged after corosync]
    en: A node that boots again before its fencing is over can block the recovery.
    ko: 펜싱이 끝나기 전에 노드가 다시 부팅하면 복구가 막힐 수 있습니다.
  - labs: [ipmi-fencing]
    findings: [not-fenced after power-off, not-recovered after power-off]
    en: A BMC loses its power together with its server.
    ko: 서버의 전원이 끊기면 BMC도 함께 꺼집니다.
  - labs: [wordpress]
    findings: [active-twice after split, active-twice after corosync]
    en: may keep the virtual IP after another has taken it over
    ko: 펜싱된 노드에 가상 IP가 남을 수 있습니다
  - labs: [lone-survivor]
    findings:
      - review:node-offline
      - review:fail-count
      - not-recovered after power-off
      - not-recovered after freeze
      - not-recovered after cold-restart
      - not-recovered after reboot
      - not-rejoined after reboot
    en: node2 now runs alone
    ko: 지금은 node2만 동작하므로
  - labs: [booth-2025]
    findings: [not-recovered after cold-restart]
    en: check whether the ticket must be granted again
    ko: 티켓을 다시 부여해야 하는지 확인합니다
  - labs: [mariadb-drbd]
    findings: [not-fenced after split]
    en: an idle node that is lost together with the DC may not be fenced
    ko: DC와 함께 끊긴 유휴 노드는 펜싱되지 않을 수 있습니다
  - labs: [nfs-2025]
    findings: [not-recovered after kill]
    en: the export can be restarted before the mount
    ko: 공유가 마운트보다 먼저 재시작될 수 있습니다
  - labs: [rolling-maintenance]
    findings: [not-rejoined after reboot, not-recovered after cold-restart, not-recovered after second-fault]
    en: No node starts the cluster at boot
    ko: 어느 노드도 부팅할 때 클러스터를 시작하지 않으므로
  - labs: [mock-exam]
    findings: [search:no-node-left, search:stays-down]
    en: if node1 hangs and resumes during it, every node can be fenced, or the web site stay down
    ko: 멈췄던 node1이 지연 중에 재개되면 모든 노드가 펜싱되거나 웹 사이트가 복구되지 않을 수 있습니다

  - labs: [lvm, torn-disk, grow-volume, replace-array, apache, wordpress, nfs-vdo]
    findings: [single-point:storage-server, single-point:storage-path]
    en: &one-server the disks come from one storage server over one path
    ko: &one-server-ko 스토리지 서버도 경로도 하나뿐이어서
  - labs: [lvm-2025, alerts-2025, nfs-2025, apache-2025, gfs2-2025, tomcat, wordpress-2025]
    findings: [single-point:storage-server, single-point:storage-path]
    en: *one-server
    ko: *one-server-ko
  # These ride out the loss of a path.
  - labs: [lvm, multipath, gfs2]
    findings: [single-point:storage-server]
    en: *one-server
    ko: *one-server-ko
  - labs: [ha-guest, guest-twice]
    findings: [single-point:storage-server, single-point:storage-path]
    en: *one-server
    ko: *one-server-ko
  - labs: [mock-exam]
    findings: [single-point:storage-server]
    en: A real cluster also needs more than one storage server.
    ko: 실제 클러스터에서는 스토리지 서버도 이중화해야 합니다.

  - labs: [fence-loop, cluster-logging, priority-fencing, lone-survivor]
    findings: [single-point:uplink]
    en: &one-cable a node that has lost its cable can still win the fence race
    ko: &one-cable-ko 케이블이 빠진 노드가 펜스 레이스에서 이길 수 있습니다
  - labs: [drbd, drbd-split-brain, ha-target]
    findings: [single-point:uplink]
    en: *one-cable
    ko: *one-cable-ko
  - labs: [ipmi-fencing, fence-levels]
    findings: [single-point:uplink]
    en: *one-cable
    ko: *one-cable-ko
  - labs: [replace-array]
    findings: [single-point:uplink]
    en: *one-cable
    ko: *one-cable-ko
  - labs: [debian-crm]
    findings: [single-point:uplink]
    en: *one-cable
    ko: *one-cable-ko
  - labs: [own-agent]
    findings: [not-rejoined after reboot, not-recovered after cold-restart, not-recovered after second-fault]
    en: No node starts the cluster at boot
    ko: 어느 노드도 부팅할 때 클러스터를 시작하지 않습니다
  - labs: [own-agent]
    findings: [single-point:uplink]
    en: *one-cable
    ko: *one-cable-ko
  - labs: [second-link]
    findings: [single-point:uplink]
    en: A second link protects membership, not the service.
    ko: 두 번째 링크가 보호하는 것은 서비스가 아니라 멤버십입니다.
  - labs: [booth-2025, dr-2025]
    findings: [single-point:uplink]
    en: Nothing watches the link to the clients
    ko: 클라이언트 쪽 링크도 감시하지 않으므로
