# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 824180b851ecc235
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: bonded-link
    format: 12
    title:
      ko: 케이블 두 개를 묶는 본딩
      en: A bonded link
    world: after-practice-pair
    machines:
      - node1
      - node2
    goals:
      - id: predict
        level: extended
        weight: 0
        text:
          ko: "예측: 동료가 만든 본드를 그대로 두고 node2의 eth1 케이블을 뽑습니다. node2는 어떻게 됩니까? (online: 그대로 동작, fenced: 펜싱됨)"
          en: "Predict: with the bond as your colleague left it, the cable of node2's eth1 is pulled. What is node2 then?"
        choices:
          - online
          - fenced
        checks:
          - answer: "'fenced'"
            otherwise:
              ko: 이 본드는 링크를 얼마나 자주 검사합니까?
              en: How often does this bond check its links?
      - id: repair
        text:
          ko: node2는 어느 케이블을 뽑아도 응답합니다.
          en: node2 answers whichever cable is pulled.
        checks:
          - each:
              - node2
            probe:
              machine: $node
              run: cat /proc/net/bonding/*
              shows: "Mode: .*(active-backup|transmit load|adaptive load)[\\s\\S]*Slave Interface[\\s\\S]*Slave Interface"
            otherwise:
              ko: $node에는 스위치 설정 없이 동작하는 모드로 두 포트를 묶은 본드가 없습니다.
              en: $node has no bond of two ports in a mode that works without help from the switches.
          - each:
              - node2
            probe:
              machine: host
              run: |
                case $node in node1) address=192.168.90.110;; *) address=192.168.90.120;; esac
                cables=$(virsh domiflist $node | awk '/internal/ {print $1}')
                [ -n "$cables" ] || exit 1
                for cable in $cables; do
                  virsh domif-setlink $node $cable down; sleep 2
                  ping -c1 -W1 $address || exit 1
                  virsh domif-setlink $node $cable up
                done
            otherwise:
              ko: 복사본에서 케이블을 하나씩 뽑아 보니 $node의 응답이 끊겼습니다.
              en: In a copy, the cables were pulled one at a time, and $node stopped answering.
      - id: build
        text:
          ko: node1은 어느 케이블을 뽑아도 응답합니다.
          en: node1 answers whichever cable is pulled.
        checks:
          - each:
              - node1
            probe:
              machine: $node
              run: cat /proc/net/bonding/*
              shows: "Mode: .*(active-backup|transmit load|adaptive load)[\\s\\S]*Slave Interface[\\s\\S]*Slave Interface"
            otherwise:
              ko: $node에는 스위치 설정 없이 동작하는 모드로 두 포트를 묶은 본드가 없습니다.
              en: $node has no bond of two ports in a mode that works without help from the switches.
          - each:
              - node1
            probe:
              machine: host
              run: |
                case $node in node1) address=192.168.90.110;; *) address=192.168.90.120;; esac
                cables=$(virsh domiflist $node | awk '/internal/ {print $1}')
                [ -n "$cables" ] || exit 1
                for cable in $cables; do
                  virsh domif-setlink $node $cable down; sleep 2
                  ping -c1 -W1 $address || exit 1
                  virsh domif-setlink $node $cable up
                done
            otherwise:
              ko: 복사본에서 케이블을 하나씩 뽑아 보니 $node의 응답이 끊겼습니다.
              en: In a copy, the cables were pulled one at a time, and $node stopped answering.
      - id: back
        text:
          ko: 본드를 갖춘 두 노드 모두 웹 사이트를 제공할 수 있습니다.
          en: With their bonds, both nodes can serve the website.
        settling: "!idle"
        checks:
          - each:
              - node1
            probe:
              machine: $node
              run: cat /proc/net/bonding/*
              shows: "Mode: .*(active-backup|transmit load|adaptive load)[\\s\\S]*Slave Interface[\\s\\S]*Slave Interface"
            otherwise:
              ko: $node에는 스위치 설정 없이 동작하는 모드로 두 포트를 묶은 본드가 없습니다.
              en: $node has no bond of two ports in a mode that works without help from the switches.
          - takesOver:
              resource: apache
              on: all
      - id: safe
        guard: true
        text:
          ko: 작업하는 내내 클러스터가 실행됩니다.
          en: The cluster keeps running throughout.
        checks:
          - always: "['node1', 'node2'].exists(n, machines[n].cluster.running && machines[n].units.pacemaker.active)"
            otherwise:
              ko: 두 노드 모두에서 클러스터가 중지되었습니다.
              en: The cluster was stopped on both nodes.
    exam:
      - id: switches
        title:
          ko: 두 스위치가 차례로 고장 납니다.
          en: One switch fails, and later the other.
        weight: 1
        do:
          - unplug: node1 eth1
          - unplug: node2 eth1
          - wait: 20
          - plug: node1 eth1
          - plug: node2 eth1
          - wait: 5
          - unplug: node1 eth2
          - unplug: node2 eth2
        expect:
          - within: 20
            servedAt:
              address: http://192.168.90.200/
              from: host
            text:
              ko: 웹 사이트가 응답합니다.
              en: The website answers.
        always:
          holds: size(machines.node1.cluster.members) == 2
          text:
            ko: 두 노드 모두 멤버로 남습니다.
            en: Both nodes remain members.
    promises:
      - id: reboot-eth1
        weight: 2
        served: 192.168.90.200
        staysUp:
          - node1
          - node2
        under:
          - uplink
        within: 20
  files:
    before.sh: |
      host# for n in node1 node2; do virsh attach-interface $n network internal --model virtio --live --config; done
      node1# pcs cluster enable --all
      # The bond of node2 doesn't watch its links.
      node2# pcs cluster stop; nmcli con delete eth1
      node2# nmcli con add type bond ifname bond0 con-name bond0 bond.options mode=active-backup,miimon=0 ipv4.method manual ipv4.addresses 192.168.90.120/24
      node2# for port in eth1 eth2; do nmcli con add type ethernet ifname $port con-name bond0-$port master bond0; done
      node2# pcs cluster start --wait
- revision: 445f72fa7b69d599
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 8665e841bd3e6be5
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 1a210c72b1b3e901
  releases:
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/exam/1..1:
      - id: reboot-eth1
        title:
          ko: 두 노드를 재부팅한 뒤 eth1의 스위치가 고장 납니다.
          en: Both nodes reboot, and then the switch of eth1 fails.
        weight: 1
        do:
          - reboot: node1
          - wait: 90
          - reboot: node2
          - wait: 90
          - unplug: node1 eth1
          - unplug: node2 eth1
        expect:
          - within: 20
            servedAt:
              address: http://192.168.90.200/
              from: host
            text:
              ko: 웹 사이트가 응답합니다.
              en: The website answers.
          - within: 20
            takesOver:
              resource: apache
              on: all
            text:
              ko: 어느 노드든 서비스를 넘겨받을 수 있습니다.
              en: Either node can take over.
      - id: reboot-eth2
        title:
          ko: 두 노드를 재부팅한 뒤 eth2의 스위치가 고장 납니다.
          en: Both nodes reboot, and then the switch of eth2 fails.
        weight: 1
        do:
          - reboot: node1
          - wait: 90
          - reboot: node2
          - wait: 90
          - unplug: node1 eth2
          - unplug: node2 eth2
        expect:
          - within: 20
            servedAt:
              address: http://192.168.90.200/
              from: host
            text:
              ko: 웹 사이트가 응답합니다.
              en: The website answers.
          - within: 20
            takesOver:
              resource: apache
              on: all
            text:
              ko: 어느 노드든 서비스를 넘겨받을 수 있습니다.
              en: Either node can take over.
    lab/promises: null
