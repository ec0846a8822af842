# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: d854d804652d85aa
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: mariadb-drbd
    format: 13
    title:
      ko: "MariaDB: DRBD에서 LVM으로"
      en: "MariaDB: from DRBD to LVM"
    tools: course
    world: ready
    topology:
      machines:
        - name: node1
          number: 110
        - name: node2
          number: 120
        - name: node3
          number: 130
        - name: node4
          number: 140
      disks:
        - name: sdb
          size: 2G
        - name: sdc
          size: 2G
        - name: sdd
          size: 2G
          machines:
            - node1
        - name: sdd
          size: 2G
          machines:
            - node2
        - name: sdd
          size: 2G
          machines:
            - node3
        - name: sdd
          size: 2G
          machines:
            - node4
    machines:
      - node1
      - node2
      - node3
      - node4
      - host
    enforcesLabels: false
    tolerated:
      - firewall-off
      - selinux-not-enforcing
      - volume-autoactivation
      - drbd-unprotected
      - drbd-disconnected
    goals:
      - id: mirror
        text:
          ko: DRBD 미러가 연결되어 있고 모든 사본이 UpToDate 상태입니다.
          en: A DRBD mirror is connected, and all its copies are UpToDate.
        latched: true
        checks:
          - holds: size(machines.filter(m, size(machines[m].drbd.replicating) > 0)) >= 2
            otherwise:
              ko: 연결과 동기화가 끝난 DRBD 리소스가 없습니다.
              en: No DRBD resource is connected and in sync.
          - each:
              - node1
              - node2
              - node3
              - node4
            probe:
              machine: $node
              run: "! lsblk -rno NAME /dev/sdb /dev/sdc | grep ^drbd[0-9]"
            otherwise:
              ko: $node의 사본이 /dev/sdd가 아닌 공유 디스크에 있습니다.
              en: $node's copy is on a shared disk, not on /dev/sdd.
      - id: service
        text:
          ko: 클러스터가 가상 IP로 MariaDB를 제공합니다.
          en: The cluster serves MariaDB at a virtual IP.
        settling: "!idle"
        checks:
          - state:
              node1-4:
                package mariadb-server: true
          - running: systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql
          - reachable: systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql
          - works: systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql
      - id: volume
        text:
          ko: MariaDB의 /var/lib/mysql이 클러스터가 관리하는 LVM 볼륨에 있습니다.
          en: MariaDB's /var/lib/mysql is on an LVM volume that the cluster manages.
        settling: "!idle"
        checks:
          - running: Filesystem directory=/var/lib/mysql
          - holds: file(runs('Filesystem directory=/var/lib/mysql'), '/proc/mounts').matches('/dev/mapper/[^ ]+ /var/lib/mysql ')
            otherwise:
              ko: /var/lib/mysql에 마운트된 장치가 논리 볼륨이 아닙니다.
              en: The device on /var/lib/mysql is not a logical volume.
          - startsBefore:
              - LVM-activate
              - Filesystem directory=/var/lib/mysql
              - systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql
      - id: safe
        text:
          ko: 펜싱과 쿼럼이 계속 데이터를 보호합니다.
          en: Fencing and quorum still protect the data.
        guard: true
        checks:
          - reviewed:
              - fencing-disabled
              - quorum-ignored
              - no-fence-device
      - id: review
        text:
          ko: 설정에서 약점이 발견되지 않습니다.
          en: No weakness is found in the configuration.
        settling: "!idle"
        level: extended
        guard: true
        checks:
          - reviewed: all
    promises:
      - id: power
        title:
          ko: 어느 노드의 전원이 꺼져도 MariaDB가 데이터와 함께 복구됩니다.
          en: MariaDB returns with its data whichever node loses power.
        served: systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql
        keepsWrites: systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql
        under:
          - power-off
  files:
    before.sh: |
      # Four nodes with fencing, and what the chapters on DRBD and LVM have prepared.
      node1-4# dnf -y --enablerepo=highavailability install pcs-0.11.7 resource-agents-4.13.0 fence-agents-virsh
      node1-4# dnf -y install elrepo-release; dnf -y install kmod-drbd9x drbd9x-utils
      node1-4# firewall-cmd --permanent --add-port=6996-7800/tcp --add-service={mysql,postgresql}; firewall-cmd --reload
      node1-4# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
      node1# ssh-keygen -q -N '' -f ~/.ssh/id_rsa; echo StrictHostKeyChecking=no > ~/.ssh/config
      node1# for n in node{1..4}; do sshpass -p centos ssh-copy-id $n; done
      node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
      node1# pcs cluster setup ha_cluster_lab node{1..4}.example.com quorum auto_tie_breaker=1 --enable --start --wait=120
      node1# pcs resource defaults update resource-stickiness=100
      node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos 'pcmk_host_map=node1.example.com:node1;node2.example.com:node2;node3.example.com:node3;node4.example.com:node4' --wait
- revision: 417394c20f722aa9
  releases:
    - 1.1.0
  changes:
    lab/format: 12
    lab/goals/mirror/checks/1..2: []
    lab/goals/service/checks/2..3:
      - holds: resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql').exists(server, resources('IPaddr2').exists(vip, follows(server.id, vip.id) || follows(vip.id, server.id)))
        otherwise:
          ko: 그룹이나 코로케이션으로 MariaDB와 묶인 가상 IP가 없습니다.
          en: No virtual IP is grouped or colocated with MariaDB.
    lab/goals/review/text/ko: 설정 검토에서 약점이 발견되지 않습니다.
    lab/goals/review/text/en: The configuration review finds no weakness.
