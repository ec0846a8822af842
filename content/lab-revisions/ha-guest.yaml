# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 35a523532e0a2dc8
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: ha-guest
    format: 12
    title:
      ko: 멈추지 않고 옮겨 가는 게스트
      en: A guest that moves without stopping
    world: after-hypervisors
    machines:
      - node1
      - node2
      - host
    goals:
      - id: path
        text:
          ko: 두 노드 사이에 마이그레이션 경로가 양방향으로 열려 있습니다.
          en: The way for a migration is open in both directions.
        checks:
          - probe:
              machine: node1
              run: ssh -o BatchMode=yes node2 true
            otherwise:
              ko: node1의 root가 입력 없이 node2에 로그인할 수 없습니다.
              en: root on node1 can't log in to node2 without a prompt.
          - probe:
              machine: node2
              run: ssh -o BatchMode=yes node1 true
            otherwise:
              ko: node2의 root가 입력 없이 node1에 로그인할 수 없습니다.
              en: root on node2 can't log in to node1 without a prompt.
          - each:
              - node1
              - node2
            holds: "reached('emptied') || allows('$node', '$node' == 'node1' ? '192.168.90.120' : '192.168.90.110', 49152)"
            otherwise:
              ko: $node의 방화벽이 지금 또는 재부팅 뒤에 마이그레이션 포트를 막습니다.
              en: The firewall of $node blocks the migration ports, now or after a reboot.
      - id: managed
        text:
          ko: 게스트는 클러스터만 시작하며 어느 노드에서나 실행할 수 있습니다.
          en: Only the cluster starts the guest, and either node can run it.
        settling: "!idle"
        checks:
          - running: VirtualDomain
          - servedAt:
              address: http://192.168.90.210/
              from: host
              shows: shop is open
          - each:
              - node1
              - node2
            holds: file('$node', parameter('VirtualDomain', 'config')).contains('<name>shop</name>')
            otherwise:
              ko: $node에 게스트의 XML 파일이 없습니다.
              en: $node doesn't have the guest's XML file.
          - reviewed:
              - guest-autostart
          - each:
              - node1
              - node2
            holds: "![file('$node', '/etc/crontab'), files('$node', '/etc/cron.d'), files('$node', '/var/spool/cron'), files('$node', '/etc/rc.d'), files('$node', '/etc/systemd/system')] .exists(text, text.matches('(^|\\\\n)[^#\\\\n]*virsh .*(create|start) '))"
            otherwise:
              ko: $node의 cron 작업, rc.local 또는 유닛에 게스트를 시작하는 명령이 있습니다.
              en: A cron job, rc.local or a unit on $node has a command that starts a guest.
      - id: emptied
        text:
          ko: node1을 스탠바이로 바꾸면 게스트가 재부팅 없이 node2로 옮겨 갑니다.
          en: With node1 on standby, the guest has moved to node2 without a reboot.
        latched: true
        settling: "!idle"
        checks:
          - holds: "'node1' in machines.node2.cluster.standby && runs('VirtualDomain') == 'node2'"
            otherwise:
              ko: 아직 node1을 라이브 마이그레이션으로 비우지 않았습니다.
              en: node1 has not been emptied by a live migration yet.
          - probe:
              machine: node2
              run: virsh domstate shop --reason
              shows: migrated
            otherwise:
              ko: 게스트가 마이그레이션되지 않고 node2에서 새로 부팅했습니다.
              en: The guest was booted on node2, not migrated.
      - id: back
        text:
          ko: 점검이 끝나 두 노드 모두 다시 게스트를 받을 수 있습니다.
          en: The maintenance is over, and both nodes can take the guest again.
        settling: "!idle"
        checks:
          - holds: reached('emptied')
            otherwise:
              ko: 먼저 node1을 비웁니다.
              en: Empty node1 first.
          - each:
              - node1
              - node2
            takesOver:
              resource: VirtualDomain
              on: $node
      - id: intact
        guard: true
        text:
          ko: 실행 중인 게스트에 고장이 없습니다.
          en: No running guest has failed.
        checks:
          - each:
              - node1
              - node2
            holds: "!('shop' in machines.$node.guests) || machines.$node.guests['shop'] != 'failed'"
            otherwise:
              ko: $node의 게스트가 고장 났습니다. 스토리지를 확인하고 재시작합니다. 두 노드에서 동시에 실행된 적이 있다면 디스크가 손상된 것이므로 실행 취소하거나 실습을 초기화하십시오.
              en: The guest on $node has failed. Check its storage, and restart it. If it ever ran on both nodes at once, its disk is damaged, so undo or reset the lab.
    promises:
      - id: maintenance
        weight: 2
        served: VirtualDomain
        oneHolder: VirtualDomain
        keepsWrites: VirtualDomain
        under:
          - standby
        within: 2
      - id: failure
        weight: 2
        served: VirtualDomain
        oneHolder: VirtualDomain
        keepsWrites: VirtualDomain
        under:
          - power-off
          - kill
        within: 60
  files: {}
- revision: 49ab6f04ca93920a
  releases:
    - 1.1.0
  changes:
    lab/goals/4..5: []
- revision: 437d359fb9f91d67
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 0a8a4b6c4536e5c7
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/goals/path/checks/2/holds: "[49152, 49215].all(port, allows('$node', '$node' == 'node1' ? '192.168.90.120' : '192.168.90.110', port))"
    lab/goals/emptied/text/ko: node1을 스탠바이로 바꾸자 게스트가 재부팅 없이 node2로 옮겨 갔습니다.
