# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 95c11a1f25e0a184
  releases:
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: pgsql-drbd
    format: 13
    title:
      ko: DRBD 위의 PostgreSQL
      en: PostgreSQL on DRBD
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
      - drbd-unprotected
      - takeover-forbidden
      - leftover-ban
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
      - id: mounted
        text:
          ko: 클러스터가 미러를 승격한 뒤 /var/lib/pgsql/data에 마운트합니다.
          en: The cluster promotes the mirror, and then mounts it on /var/lib/pgsql/data.
        settling: "!idle"
        checks:
          - running: linbit:drbd
          - holds: size(machines.filter(m, size(machines[m].drbd.replicating) > 0)) >= 2
            otherwise:
              ko: 연결과 동기화가 끝난 DRBD 리소스가 없습니다.
              en: No DRBD resource is connected and in sync.
          - running: Filesystem directory=/var/lib/pgsql/data
          - holds: file(runs('Filesystem directory=/var/lib/pgsql/data'), '/proc/mounts').matches('/dev/drbd[^ ]+ /var/lib/pgsql/data ')
            otherwise:
              ko: /var/lib/pgsql/data에 마운트된 장치가 DRBD가 아닙니다.
              en: The device on /var/lib/pgsql/data is not DRBD.
          - reviewed:
              - storage-not-ordered
              - storage-not-colocated
      - id: database
        text:
          ko: PostgreSQL이 192.168.90.243에서 접속을 받습니다.
          en: PostgreSQL accepts connections at 192.168.90.243.
        settling: "!idle"
        checks:
          - running: heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service
          - startsBefore:
              - Filesystem directory=/var/lib/pgsql/data
              - heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service
          - servedAt:
              address: 192.168.90.243:5432
              from: host
          - reachable: heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service
          - startsBefore:
              - heartbeat:pgsql|systemd:postgresql|service:postgresql|postgresql.service
              - IPaddr2|IPaddr ip=192.168.90.243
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
        served: 192.168.90.243
        keepsWrites: 192.168.90.243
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
- revision: 811de7d6565a51e4
  releases:
    - 1.1.0
  changes:
    lab/format: 12
    lab/goals/mirror/checks/1..2: []
    lab/goals/database/checks/0..1:
      - running: heartbeat:pgsql|systemd:postgresql|service:postgresql
    lab/goals/database/checks/1/startsBefore/1..2:
      - heartbeat:pgsql|systemd:postgresql|service:postgresql
    lab/goals/database/checks/3..5: []
    lab/goals/review/text/ko: 설정 검토에서 약점이 발견되지 않습니다.
    lab/goals/review/text/en: The configuration review finds no weakness.
