# The exercise on page 300 of the 2025 edition.
id: tomcat
title:
  ko: Tomcat 서비스
  en: A Tomcat service
duration: 25
subject: cluster
difficulty: intermediate
tools: course
world: after-volume-2025
machines: [node1, node2, node3, node4]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}

goals:
  - id: service
    text:
      ko: 클러스터가 Tomcat과 가상 IP 192.168.90.220을 같은 노드에서 실행합니다.
      en: The cluster runs Tomcat and the virtual IP 192.168.90.220 on the same node.
    settling: '!idle'
    checks:
      - running: IPaddr2 ip=192.168.90.220
      - running: heartbeat:tomcat|systemd:tomcat|service:tomcat|tomcat.service
      - holds: >-
          resources('heartbeat:tomcat|systemd:tomcat|service:tomcat|tomcat.service').exists(server,
          follows(server.id, 'IPaddr2 ip=192.168.90.220') || follows('IPaddr2 ip=192.168.90.220', server.id))
        otherwise:
          ko: Tomcat과 가상 IP를 묶는 그룹이나 코로케이션이 없습니다.
          en: No group or colocation keeps Tomcat with the virtual IP.

  - id: application
    text:
      ko: 192.168.90.220의 8080 포트에서 블로그가 열립니다.
      en: The blog answers on port 8080 of 192.168.90.220.
    settling: '!idle'
    succeeds: &blog node4# curl -fsSm 3 192.168.90.220:8080/ | grep 'Cluster blog'

  - id: colocated
    text:
      ko: Tomcat의 가상 IP와 ha_lvm_group이 함께 움직입니다.
      en: Tomcat's virtual IP and ha_lvm_group move together.
    settling: '!idle'
    level: extended
    checks:
      - holds: follows('IPaddr2 ip=192.168.90.220', 'lvm_ha_iscsi') || follows('lvm_ha_mount', 'IPaddr2 ip=192.168.90.220')
        otherwise:
          ko: 둘을 묶는 코로케이션이 없습니다.
          en: No colocation joins them.

  - id: existing
    text:
      ko: 기존 볼륨이 데이터와 함께 /home/lvm_directory에 마운트되어 있습니다.
      en: The existing volume is mounted on /home/lvm_directory, with its data.
    settling: '!idle'
    guard: true
    checks:
      - running: Filesystem directory=/home/lvm_directory
      - holds: file(runs('Filesystem directory=/home/lvm_directory'), '/home/lvm_directory/notes.txt') != ''
        otherwise:
          ko: 기존 볼륨의 notes.txt가 사라졌습니다.
          en: notes.txt is gone from the existing volume.

  - id: safe
    text:
      ko: 펜싱과 쿼럼이 계속 데이터를 보호합니다.
      en: Fencing and quorum still protect the data.
    guard: true
    checks:
      - reviewed: [fencing-disabled, quorum-ignored, no-fence-device]

  - id: review
    text:
      ko: 설정에서 약점이 발견되지 않습니다.
      en: No weakness is found in the configuration.
    settling: '!idle'
    level: extended
    guard: true
    checks:
      - reviewed: all

promises:
  - id: power
    served: 192.168.90.220
    oneHolder: 192.168.90.220
    succeeds: *blog
    under: [power-off]
