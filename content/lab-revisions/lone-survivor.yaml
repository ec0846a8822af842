# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 7ecf0962b53fad1e
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
    - 0.13.0
    - 1.0.0
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: lone-survivor
    format: 9
    title:
      ko: 사이트 장애 후 홀로 남은 노드
      en: One node after a site failure
    world: after-practice-pair
    machines:
      - node2
      - node1
      - host
    locked:
      - faults
    faults:
      - fault:
          kind: link
          network: internal
          from: node1
          cut: true
      - fault:
          kind: cable
          machine: node1
          nic: eth0
          plugged: false
      - fault:
          kind: cable
          machine: node2
          nic: eth0
          plugged: false
      - wait: 300
    tolerated:
      - weakness: node-offline
        on:
          - node1
      - weakness: fail-count
        resource: stonith
      - not-fenceable
    goals:
      - id: predict
        level: extended
        weight: 0
        text:
          ko: "예측: node1을 확인하지 않고 클러스터에 node1이 꺼졌다고 알립니다. 공유 디스크는 어디에 마운트됩니까? (both: 양쪽)"
          en: "Predict: without checking node1, you tell the cluster that it is off. Where is the shared disk mounted then?"
        choices:
          - node1
          - node2
          - both
        checks:
          - answer: "'both'"
            otherwise:
              ko: node1은 지금 무엇을 하고 있습니까?
              en: What is node1 doing right now?
      - id: off
        latched: true
        text:
          ko: node1의 전원이 확실히 꺼졌습니다.
          en: node1 has certainly lost its power.
        checks:
          - holds: "!machines.node1.running && !('sdb' in machines.node1.mounted)"
            otherwise:
              ko: node1은 아직 공유 디스크에 쓸 수 있습니다.
              en: node1 can still write to the shared disk.
      - id: takeover
        latched: true
        text:
          ko: node2가 web을 넘겨받았습니다.
          en: node2 has taken over web.
        settling: "!idle || machines.node2.booting || double(now) - double(machines.node2.bootedAt) < 45.0"
        checks:
          - holds: runs('website') == 'node2' && !('sdb' in machines.node1.mounted)
            otherwise:
              ko: node2가 혼자서 web을 실행하고 있지 않습니다.
              en: web is not running on node2 alone.
      - id: waiting
        latched: true
        text:
          ko: 그 뒤 node2가 재부팅되어 쿼럼 없이 node1을 기다립니다.
          en: After that, node2 has rebooted, and waits for node1 without quorum.
        settling: machines.node2.booting
        checks:
          - holds: reached('takeover') && machines.node2.bootedAt > 60 && machines.node2.cluster.running && !machines.node2.cluster.quorate
            otherwise:
              ko: web을 넘겨받은 뒤에 node2가 혼자 부팅한 적이 없습니다.
              en: node2 has not booted alone since it took over web.
      - id: unblocked
        text:
          ko: 재부팅한 node2가 쿼럼을 얻어 웹 사이트와 주문 데이터를 다시 제공합니다.
          en: After its reboot, node2 has quorum and serves the website and the orders again.
        settling: "!idle"
        checks:
          - holds: reached('waiting') && machines.node2.cluster.quorate
            otherwise:
              ko: node2가 재부팅한 뒤에 쿼럼을 얻지 못했습니다.
              en: node2 has not gained quorum after a reboot.
          - running:
              resource: web
              on: node2
          - holds: file('node2', '/srv/orders/1001.txt').contains('3 lamps')
            otherwise:
              ko: /srv/orders에 주문 1001이 없습니다.
              en: Order 1001 is missing from /srv/orders.
      - id: once
        guard: true
        text:
          ko: 공유 디스크가 두 노드에 동시에 마운트되지 않습니다.
          en: The shared disk is never mounted on both nodes.
        checks:
          - always: "!('sdb' in machines.node1.mounted && 'sdb' in machines.node2.mounted)"
            otherwise:
              ko: 두 노드가 같은 XFS를 마운트했습니다. 이것이 스플릿 브레인입니다.
              en: Both nodes mounted the same XFS. That is split brain.
      - id: safe
        guard: true
        text:
          ko: 펜싱, 쿼럼, wait_for_all을 끄지 않습니다.
          en: Fencing, quorum and wait_for_all stay in force.
        checks:
          - always: "!property('stonith-enabled').matches('(?i)^(false|off|no|n|0)$') && !property('no-quorum-policy').matches('(?i)ignore')"
            otherwise:
              ko: 펜싱을 끄거나 쿼럼을 무시했습니다.
              en: Fencing was disabled, or quorum was ignored.
          - each:
              - node1
              - node2
            holds: "[file('$node', '/etc/corosync/corosync.conf')].all(conf, conf.matches(r'two_node:\\s*1') && !conf.matches(r'wait_for_all:\\s*0'))"
            otherwise:
              ko: $node 노드가 혼자 부팅해도 상대를 기다리지 않게 되었습니다.
              en: $node would no longer wait for its peer if it booted alone.
    exam:
      - id: alone
        title:
          ko: 네트워크가 끊긴 채 node1의 전원이 켜집니다.
          en: node1 is powered on while the network is still broken.
        weight: 1
        do:
          - powerOn: node1
        expect:
          - within: 90
            holds: "!machines.node1.cluster.quorate"
            text:
              ko: node1은 쿼럼 없이 기다립니다.
              en: node1 waits without quorum.
          - within: 90
            servedAt:
              address: http://192.168.90.200/
              from: host
            text:
              ko: 웹 사이트가 계속 제공됩니다.
              en: The website is still served.
        always:
          holds: "!('sdb' in machines.node1.mounted && 'sdb' in machines.node2.mounted)"
          text:
            ko: 디스크가 두 노드에 동시에 마운트되지 않습니다.
            en: The disk is never mounted on both nodes.
      - id: reunited
        title:
          ko: 네트워크가 복구되고 node1이 돌아옵니다.
          en: The network is repaired, and node1 returns.
        weight: 1
        do:
          - fault:
              kind: heal
          - powerOn: node1
        expect:
          - within: 90
            holds: machines.node2.cluster.online == ['node1', 'node2']
            text:
              ko: node1이 다시 합류합니다.
              en: node1 rejoins.
          - within: 90
            servedAt:
              address: http://192.168.90.200/
              from: host
            text:
              ko: 웹 사이트가 계속 제공됩니다.
              en: The website is still served.
          - within: 90
            fenceable: all
            text:
              ko: 펜싱이 다시 동작합니다.
              en: Fencing works again.
        always:
          holds: "!('sdb' in machines.node1.mounted && 'sdb' in machines.node2.mounted)"
          text:
            ko: 디스크가 두 노드에 동시에 마운트되지 않습니다.
            en: The disk is never mounted on both nodes.
  files:
    before.sh: |
      # The group web gets a file system on a disk that both sites share, and runs on node1.
      host# qemu-img create -f raw /var/lib/libvirt/images/orders.img 1G; for n in node1 node2; do virsh attach-disk $n /var/lib/libvirt/images/orders.img sdb --shareable --live --config; done
      node1# pcs cluster enable --all; mkfs.xfs -q /dev/sdb
      node1# pcs resource create orders Filesystem device=/dev/sdb directory=/srv/orders fstype=xfs --group web --before vip --wait
      node1# crm_resource -r web --locate -Q | grep -qx node1 || pcs resource move web node1; echo 'order 1001: 3 lamps' > /srv/orders/1001.txt; sync
- revision: a1e7716dfd5f186c
  releases:
    - 0.9.0
  changes:
    lab/format: 8
- revision: aaa57f0e4079ba99
  releases:
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 6
    lab/tolerated: null
    lab/goals/unblocked/checks/3..3:
      - reviewed:
          - startup-fencing-off
          - fencing-not-required
          - no-fence-device
          - node-not-covered
          - fence-device-pretends
          - no-monitor
          - unmanaged
