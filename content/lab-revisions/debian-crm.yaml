# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 92df69e94326e743
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: debian-crm
    format: 13
    title:
      ko: Debian에서 crm으로 클러스터 구축하기
      en: A cluster on Debian with crm
    world: after-debian
    tools: course
    machines:
      - node1
      - node2
      - host
    goals:
      - id: software
        text:
          ko: 두 노드에 Pacemaker와 crmsh가 설치되어 있습니다.
          en: Pacemaker and crmsh are installed on both nodes.
        checks:
          - state:
              node1-2:
                package pacemaker: true
                package crmsh: true
      - id: cluster
        text:
          ko: node1과 node2가 하나의 클러스터를 이룹니다. 이 클러스터는 통신을 암호화하고 부팅할 때 시작됩니다.
          en: node1 and node2 form one cluster, which encrypts its traffic and starts at boot.
        settling: "!idle"
        checks:
          - each:
              - node1
              - node2
            holds: machines.$node.cluster.quorate && size(machines.$node.cluster.online) == 2
            otherwise:
              ko: $node에서 Online인 노드가 두 대가 아닙니다.
              en: $node doesn't see two nodes online.
          - probe:
              machine: node1
              run: corosync-cmapctl totem.crypto_cipher
              shows: = aes
            otherwise:
              ko: Corosync가 통신을 암호화하지 않습니다.
              en: Corosync doesn't encrypt its traffic.
          - state:
              node1-2:
                service pacemaker enabled: true
      - id: fencing
        text:
          ko: 두 노드가 서로를 펜싱할 수 있고, 펜스 레이스에서는 node1이 이깁니다.
          en: Each node can fence the other, and node1 wins a fence race.
        settling: "!idle"
        checks:
          - fenceable: all
          - fenceable:
              node: node1
              notBefore: 2
              within: 30
          - fenceable:
              node: node2
              within: 1.5
      - id: apache
        text:
          ko: 두 노드에 Apache가 설치되어 있고, 부팅할 때 스스로 시작되지 않습니다.
          en: Apache is installed on both nodes, and doesn't start by itself at boot.
        checks:
          - state:
              node1-2:
                package apache2: true
                service apache2 enabled: false
      - id: site
        text:
          ko: 클러스터가 Apache와 가상 IP 192.168.90.200을 한 노드에서 실행하고 둘 다 모니터링합니다.
          en: The cluster runs Apache and the virtual IP 192.168.90.200 on one node, and monitors both.
        settling: "!idle"
        checks:
          - running: ocf ip=192.168.90.200
          - reachable: apache2|apache
          - state:
              resource ocf ip=192.168.90.200:
                op monitor interval: "> 0"
              resource apache2|apache:
                op monitor interval: "> 0"
                with ocf ip=192.168.90.200: true
    promises:
      - id: failover
        served: 192.168.90.200
        oneHolder: 192.168.90.200
        under:
          - power-off
          - split
  files: {}
