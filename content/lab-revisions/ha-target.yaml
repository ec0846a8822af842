# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 4fbe3735ea0c15d9
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: ha-target
    format: 12
    title:
      ko: 고가용성 iSCSI 타깃
      en: A highly available iSCSI target
    world: after-storage-pair
    machines:
      - node1
      - node2
      - node3
      - host
    goals:
      - id: prepare
        text:
          ko: 두 서버 모두 타깃을 실행하고 접속을 받을 준비가 되었습니다.
          en: Both servers are ready to run a target and accept connections.
        checks:
          - each:
              - node1
              - node2
            holds: "'targetcli' in machines.$node.packages"
            otherwise:
              ko: $node에 targetcli가 설치되어 있지 않습니다.
              en: targetcli is not installed on $node.
          - each:
              - node1
              - node2
            admits:
              machine: $node
              from: 192.168.90.130
              port: 3260
      - id: export
        text:
          ko: 클러스터가 192.168.90.200에서 node3에만 미러를 제공합니다.
          en: The cluster exports the mirror at 192.168.90.200, to node3 alone.
        settling: "!idle"
        checks:
          - running: IPaddr2 ip=192.168.90.200
          - running: iSCSITarget iqn=iqn.2023-02.com.example:ha
          - running: iSCSILogicalUnit
          - holds: "['node1', 'node2'].exists(n, machines[n].listening.exists(socket, socket in ['192.168.90.200:3260', '*:3260']))"
            otherwise:
              ko: 타깃이 192.168.90.200의 3260번 포트에서 접속을 받지 않습니다.
              en: The target doesn't listen on port 3260 of 192.168.90.200.
          - holds: "['iSCSITarget', 'iSCSILogicalUnit'].all(agent, parameter(agent, 'allowed_initiators') in ['', machines.node3.initiator.name]) && parameter('iSCSITarget', 'allowed_initiators') != ''"
            otherwise:
              ko: 타깃이 node3의 이니시에이터만 허용해야 합니다.
              en: The target must admit node3's initiator, and no other.
          - holds: follows('iSCSILogicalUnit', 'mirror') && cib('node1', "//rsc_colocation[.//@*[.='Promoted' or .='Master']]")
            otherwise:
              ko: LUN을 미러가 승격된 노드에 묶는 제약 조건이 없습니다.
              en: Nothing keeps the LUN on the node where the mirror is promoted.
          - holds: waitsFor('iSCSILogicalUnit', 'mirror') && cib('node1', "//rsc_order[.//@*[.='promote']]")
            otherwise:
              ko: LUN이 미러의 승격을 기다리지 않습니다.
              en: The LUN doesn't wait for the mirror's promotion.
          - each:
              - node1
              - node2
            mayRun:
              resource: iSCSILogicalUnit
              on: $node
      - id: client
        text:
          ko: node3이 이 디스크를 /srv에 마운트해서 기존 주문을 읽습니다.
          en: node3 has the disk mounted on /srv, and reads the existing orders.
        checks:
          - probe:
              machine: node3
              run: lsblk -no MOUNTPOINT /dev/disk/by-path/ip-192.168.90.200:* | grep -x /srv && grep chairs /srv/orders
              limit: 30
            otherwise:
              ko: node3이 가상 IP를 통해 /srv/orders를 읽지 못합니다.
              en: node3 can't read /srv/orders through the virtual IP.
      - id: seamless
        text:
          ko: 타깃이 옮겨 가도 이니시에이터에 I/O 오류가 나지 않습니다.
          en: An initiator gets no I/O error when the target moves.
        settling: "!idle"
        checks:
          - running: iSCSILogicalUnit
          - probe:
              machine: node3
              run: lsblk -no MOUNTPOINT /dev/disk/by-path/ip-192.168.90.200:* | grep -x /srv && grep chairs /srv/orders
              limit: 30
            otherwise:
              ko: node3이 가상 IP를 통해 /srv/orders를 읽지 못합니다.
              en: node3 can't read /srv/orders through the virtual IP.
          - probe:
              machine: node3
              limit: 90
              run: |
                promoted() { ssh node1.example.com pcs resource status mirror-clone | awk '/ Promoted:/ {print $4}'; }
                active=$(promoted)
                ssh $active 'pcs node standby && sleep 20' &
                for number in $(seq 100); do echo "order $number" >> /srv/orders && sync /srv/orders || exit; sleep 0.1; done
                wait $! && test "$(promoted)" != "$active"
            otherwise:
              ko: 복사본에서 타깃이 옮겨 가지 않았거나 옮기는 동안 쓰기가 실패했습니다. try-switchover로 확인합니다.
              en: In a copy, the target didn't move, or a write failed during the move. Run try-switchover.
    promises:
      - id: power
        weight: 3
        served: 192.168.90.200
        oneHolder: 192.168.90.200
        keepsWrites: 192.168.90.200
        under:
          - power-off
          - split
          - standby
        within: 90
      - id: blackout
        served: 192.168.90.200
        keepsGoals:
          - export
        under:
          - restart
    files:
      - from: files/try-switchover
        machine: node3
        to: /usr/local/bin/try-switchover
        mode: "755"
  files:
    before.sh: |
      # try-switchover gives its commands to the servers over ssh.
      node3# dnf -y install sshpass; test -f .ssh/id_rsa || ssh-keygen -N '' -f /root/.ssh/id_rsa
      node3# for node in node1 node2; do sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no $node.example.com; done
      # Node fencing doesn't notice broken replication, so a failover could promote a stale copy.
      node1-2# sed -i '/^resource/a\  net { fencing resource-and-stonith; }\n  handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }' /etc/drbd.d/r0.res; drbdadm adjust r0
    files/try-switchover: |
      #!/bin/bash
      # Writes orders to /srv while the active storage server goes into standby and comes back.
      if ! mountpoint -q /srv; then echo 'Mount the disk on /srv first.' >&2; exit 1; fi
      active=$(ssh node1.example.com pcs resource status mirror-clone | awk '/ Promoted:/ {print $4}')
      if [ -z "$active" ]; then echo 'node1 reports no promoted mirror.' >&2; exit 1; fi

      echo "$active goes into standby."
      ssh $active 'pcs node standby; sleep 20; role=$(drbdadm role r0 2>&1); pcs node unstandby; sleep 20; test "$role" != Primary' &
      trap wait EXIT

      longest=0
      for number in $(seq 100); do
        began=$SECONDS
        if ! { echo "order $number" >> /srv/orders && sync /srv/orders; }; then
          echo "Order $number failed."
          exit 1
        fi
        waited=$((SECONDS - began))
        if [ $waited -gt $longest ]; then longest=$waited; fi
        sleep 0.1
      done
      if ! wait $!; then echo "The target didn't leave $active." >&2; exit 1; fi
      echo "All orders were written. Longest wait: $longest s"
- revision: e9770f9c63aee0ce
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 462c4d00e6d956b8
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    files/before.sh: |
      # try-switchover gives its commands to the servers over ssh.
      node3# dnf -y install sshpass; test -f .ssh/id_rsa || ssh-keygen -N '' -f /root/.ssh/id_rsa
      node3# for node in node1 node2; do sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no $node.example.com; done
