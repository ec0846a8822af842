topics:
  basics: {ko: 고가용성의 기본, en: High availability basics}
  machines: {ko: 머신과 네트워크, en: Machines and networks}
  quorum: {ko: 멤버십과 쿼럼, en: Membership and quorum}
  fencing: {ko: 펜싱, en: Fencing}
  placement: {ko: 리소스 배치, en: Placing resources}
  operation: {ko: 클러스터 운영, en: Operating a cluster}
  storage: {ko: 공유 스토리지, en: Shared storage}
  services: {ko: 서비스, en: Services}
# The learning order: a chapter relies only on those before it. A part ends in its `tasks`, in the `disasters` of the
# learner's own shop (labs/keep-shop-open), and in a drill with one of the causes in `ticket`. A part without disasters
# repeats some tasks instead, the last of which is from an earlier part.
parts:
  - title: {ko: 클러스터의 기본, en: Cluster basics}
    ticket: [wrong-interface]
    disasters: [web-crash]
    newChapters: [spof]
    chapters:
      - id: intro
        title: {ko: Pacemaker가 하는 일, en: What Pacemaker does}
        topic: basics
        minutes: 10
        difficulty: beginner
        keywords: [high availability, failover, cluster, node, active/passive, migration-threshold, 고가용성, 페일오버, 클러스터, 노드]
        explainers: [restart]
        questions: [intro-failover]
        newQuestions: [intro-restarted, intro-threshold]
      - id: status
        title: {ko: pcs status 읽기, en: Reading pcs status}
        topic: operation
        minutes: 10
        difficulty: beginner
        requires: [intro]
        keywords: [pcs status, crm_mon, UNCLEAN, OFFLINE, Failed Resource Actions, 상태 확인, 실패 기록]
        questions: [status-disabled, status-unclean]
        newQuestions: [status-minority]
      - id: spof
        title: {ko: 단일 장애점과 스플릿 브레인, en: Single points of failure and split brain}
        topic: fencing
        minutes: 15
        difficulty: beginner
        requires: [status]
        keywords: [split brain, SPOF, partition, fencing, 스플릿 브레인, 파티션, 펜싱]
        explainers: [split-brain]
        optionalExplainers: [silence]
        questions: [spof-twice]
        newQuestions: [spof-waiting, spof-storage]
      - id: resource
        title: {ko: 리소스와 그룹, en: Resources and groups}
        topic: placement
        minutes: 15
        difficulty: beginner
        requires: [status]
        keywords: [pcs resource create, resource agent, OCF, LSB, service, IPaddr2, virtual IP, group, 리소스 에이전트, 가상 IP, 그룹]
        slides: [resource, stonith-class, status]
        explainers: [group]
        questions: [resource-vip]
        newQuestions: [resource-chain, resource-stop]
      - id: stack
        title: {ko: Pacemaker의 구조와 클론, en: Architecture and clones}
        topic: placement
        minutes: 12
        difficulty: beginner
        requires: [resource]
        keywords: [CIB, DC, Corosync, scheduler, daemons, rgmanager, clone, promotable, 스케줄러, 데몬, 클론, 승격]
        explainers: [promotion]
        questions: [stack-clone]
        newQuestions: [stack-roles, stack-dc]
      - id: nines
        title: {ko: 가용성과 중단 시간, en: Availability and downtime}
        topic: basics
        minutes: 10
        difficulty: beginner
        requires: [resource]
        keywords: [nines, SLA, downtime, monitor interval, RTO, RPO, 가용성, 중단 시간, 모니터 주기]
        explainers: [nines]
        questions: [nines-interval]
        newQuestions: [nines-worst-case, nines-unmonitored]
  - title: {ko: 클러스터 구축, en: Building a cluster}
    ticket: [not-enabled, missing-authkey]
    disasters: [web-hang]
    chapters:
      - id: net
        title: {ko: "주소, 호스트 이름, 시간", en: "Addresses, host names and time"}
        topic: machines
        minutes: 10
        difficulty: beginner
        keywords: [nmcli, hostnamectl, chrony, NTP, static address, 고정 주소, 시간 동기화]
        slides: [net, ntp]
        explainers: [address]
        questions: [net-hostname]
        newQuestions: [net-prefix, net-address]
      - id: hosts-ssh
        title: {ko: 노드 준비, en: Preparing the nodes}
        topic: machines
        minutes: 12
        difficulty: beginner
        requires: [net]
        keywords: [/etc/hosts, ssh, dnf, firewall-cmd, pcsd, hacluster, 방화벽, 패키지, 이름 해석]
        slides: [hosts-ssh]
        explainers: [firewall]
        questions: [hosts-ssh-unreachable]
        newQuestions: [hosts-ssh-password, hosts-ssh-firewall]
      - id: first-cluster
        title: {ko: 클러스터 구성, en: Setting up a cluster}
        topic: quorum
        minutes: 15
        difficulty: beginner
        requires: [resource, hosts-ssh]
        keywords: [pcs host auth, pcs cluster setup, pcs cluster start, corosync.conf, 인증, 클러스터 생성]
        slides: [first-cluster]
        explainers: [forming]
        questions: [first-cluster-enable]
        newQuestions: [first-cluster-no-fencing, first-cluster-names]
        labs: [first-cluster, cluster-lab]
  - title: {ko: 쿼럼과 펜싱, en: Quorum and fencing}
    ticket: [fence-password, fence-host-map]
    tasks: [quorum-loss, fence-login, several-copies]
    chapters:
      - id: quorum
        title: {ko: 쿼럼, en: Quorum}
        topic: quorum
        minutes: 12
        difficulty: beginner
        requires: [spof, first-cluster]
        keywords: [pcs quorum status, votes, majority, two_node, 과반수, 투표]
        slides: [quorum]
        explainers: [votes]
        questions: [quorum-blocked]
        newQuestions: [quorum-alone, quorum-margin]
      - id: nodes
        title: {ko: 노드 추가와 제거, en: Adding and removing nodes}
        topic: quorum
        minutes: 10
        difficulty: beginner
        requires: [quorum]
        keywords: [pcs cluster node add, pcs cluster node remove, expected votes, 노드 교체]
        slides: [add-vm, node-add, node-remove]
        explainers: [leaving]
        questions: [nodes-remove]
        newQuestions: [nodes-not-started, nodes-add]
        labs: [node-add-remove]
      - id: token
        title: {ko: 토큰과 멤버십, en: The token and membership}
        topic: quorum
        minutes: 12
        difficulty: intermediate
        requires: [quorum]
        keywords: [token timeout, consensus, totem, knet, corosync-cfgtool, 토큰 타임아웃, 장애 감지]
        slides: [ha-firewall, ha-rebuild]
        explainers: [token, pause]
        optionalExplainers: [false-alarm]
        questions: [token-raise]
        newQuestions: [token-link, token-detection]
      - id: property
        title: {ko: 클러스터 속성, en: Cluster properties}
        topic: operation
        minutes: 10
        difficulty: intermediate
        requires: [quorum]
        keywords: [pcs property, no-quorum-policy, stonith-enabled, node attribute, 노드 속성]
        slides: [host, node-cmd, property]
        explainers: [policy]
        questions: [property-fencing]
        newQuestions: [property-ignore, property-opt-in]
      - id: stonith
        title: {ko: 전원 펜싱과 SBD, en: Power fencing and SBD}
        topic: fencing
        minutes: 20
        difficulty: intermediate
        requires: [nodes, property]
        keywords: [fencing, STONITH, pcs stonith, fence_ipmilan, fence_virsh, fence race, watchdog, 펜스 장치, 펜스 레이스, 워치독]
        slides: [stonith]
        explainers: [reasons]
        optionalExplainers: [race]
        questions: [stonith-delay]
        newQuestions: [stonith-uncovered, stonith-winner]
        labs: [fence-race, broken-fence, self-fencing]
  - title: {ko: 리소스 배치, en: Placing resources}
    ticket: [anti-colocation, fail-count]
    tasks: [home-node]
    disasters: [db-crash]
    chapters:
      - id: constraint
        title: {ko: "제약 조건: 위치, 코로케이션, 순서", en: "Constraints: location, colocation, order"}
        topic: placement
        minutes: 15
        difficulty: intermediate
        requires: [first-cluster]
        keywords: [pcs constraint, prefers, avoids, 배치, 의존 관계]
        slides: [constraint]
        explainers: [colocation, order]
        questions: [constraint-follow]
        newQuestions: [constraint-apart, constraint-separate]
      - id: score
        title: {ko: 점수와 스티키니스, en: Scores and stickiness}
        topic: placement
        minutes: 15
        difficulty: intermediate
        requires: [constraint]
        keywords: [INFINITY, resource-stickiness, failback, priority, crm_simulate, 페일백, 우선순위]
        explainers: [arithmetic, stickiness]
        questions: [score-stay]
        newQuestions: [score-next, score-negative]
        labs: [score]
      - id: move
        title: {ko: "리소스 이동, 금지, 정리", en: "Move, ban and cleanup"}
        topic: placement
        minutes: 15
        difficulty: intermediate
        requires: [score]
        keywords: [pcs resource move, pcs resource ban, pcs resource clear, pcs resource cleanup, fail count, 실패 횟수, 수동 전환]
        questions: [move-cleanup, move-forgotten]
        newQuestions: [move-failed-before]
  - title: {ko: 클러스터 운영, en: Operating a cluster}
    ticket: [maintenance-mode, no-capacity, opt-in-cluster]
    tasks: [planned-work, access-rights, keep-apart]
    chapters:
      - id: maintenance
        title: {ko: 스탠바이와 유지보수 모드, en: Standby and maintenance mode}
        topic: operation
        minutes: 12
        difficulty: intermediate
        requires: [first-cluster]
        keywords: [pcs node standby, maintenance-mode, unmanage, rolling update, 점검, 롤링 업데이트]
        explainers: [standby]
        questions: [maintenance-empty]
        newQuestions: [maintenance-forgotten, maintenance-hands-off]
      - id: logs
        title: {ko: 로그 읽기, en: Reading logs}
        topic: operation
        minutes: 15
        difficulty: intermediate
        requires: [stonith]
        keywords: [journalctl, pacemaker.log, troubleshooting, debug-start, exit code, 문제 해결, 종료 코드]
        questions: [logs-restart]
        newQuestions: [logs-bad-address, logs-lost-node]
        labs: [cluster-logging]
      - id: config
        title: {ko: 설정 백업과 복원, en: Backing up and restoring the configuration}
        topic: operation
        minutes: 10
        difficulty: intermediate
        requires: [first-cluster]
        keywords: [pcs config, checkpoint, backup, restore, cib-push, 체크포인트]
        slides: [config]
        explainers: [copy]
        questions: [config-backup]
      - id: cluster
        title: {ko: 노드 용량과 사용량, en: Node capacity and utilization}
        topic: operation
        minutes: 10
        difficulty: intermediate
        requires: [score]
        keywords: [utilization, placement-strategy, pcs cluster, local-auth, 배치 전략]
        slides: [client, cluster, cluster-cmd]
        explainers: [capacity]
        questions: [cluster-full]
      - id: gui
        title: {ko: pcsd와 웹 UI, en: pcsd and the web UI}
        topic: operation
        minutes: 8
        difficulty: beginner
        requires: [first-cluster]
        keywords: [GUI, port 2224, browser, 브라우저]
        slides: [gui]
        explainers: [pcsd]
        questions: [gui-offline]
      - id: acl
        title: {ko: 접근 제어 목록(ACL), en: Access control lists}
        topic: operation
        minutes: 10
        difficulty: intermediate
        requires: [first-cluster]
        keywords: [ACL, pcs acl, role, haclient, permission, 역할, 권한]
        slides: [acl]
        explainers: [roles]
        questions: [acl-enable]
        labs: [acl]
      - id: alert
        title: {ko: 알림, en: Alerts}
        topic: operation
        minutes: 10
        difficulty: intermediate
        requires: [first-cluster]
        keywords: [pcs alert, alert agent, recipient, SMTP, mail, 메일, 수신자]
        slides: [alert]
        explainers: [alerts]
        questions: [alert-recipient]
        labs: [alert-smtp, alerts-2025]
  - title: {ko: 동수 분할 대비, en: Breaking ties}
    ticket: [waiting-for-all, fence-loop]
    tasks: [quorum-device, cold-start, failure-detection]
    chapters:
      - id: qdevice
        title: {ko: 쿼럼 장치, en: Quorum devices}
        topic: quorum
        minutes: 12
        difficulty: intermediate
        requires: [stonith]
        keywords: [qdevice, qnetd, ffsplit, lms, pcs quorum device, 2노드]
        slides: [qdevice]
        explainers: [device]
        optionalExplainers: [third-vote]
        questions: [qdevice-lost]
        newQuestions: [qdevice-other-half, qdevice-pair]
        labs: [third-vote]
      - id: split
        title: {ko: 쿼럼 옵션, en: Quorum options}
        topic: quorum
        minutes: 12
        difficulty: advanced
        requires: [stonith]
        keywords: [auto_tie_breaker, last_man_standing, wait_for_all, pcs quorum update, 타이브레이커]
        slides: [split]
        explainers: [tie, last-man]
        questions: [split-running]
        newQuestions: [split-wrong-half, split-cold-start]
        labs: [tie-breaker, last-man]
      - id: fence-loop
        title: {ko: 펜스 루프, en: Fence loops}
        topic: fencing
        minutes: 10
        difficulty: intermediate
        requires: [split]
        keywords: [wait_for_all, stonith-action, reboot loop, death match, 재부팅 반복]
        explainers: [loop]
        questions: [fence-loop-waiting, fence-loop-stay-off]
        labs: [fence-loop]
  - title: {ko: 스토리지, en: Storage}
    ticket: [portal-group-disabled, volume-renamed, never-promoted]
    tasks: [split-mirror]
    disasters: [power-cut, freeze, dead-disk, stale-copy]
    chapters:
      - id: iscsi-server
        title: {ko: iSCSI 타깃, en: The iSCSI target}
        topic: storage
        minutes: 12
        difficulty: intermediate
        requires: [hosts-ssh]
        keywords: [targetcli, LUN, backstore, IQN, CHAP, SAN, 공유 스토리지]
        slides: [iscsi-server, iscsi-acl, iscsi-chap]
        explainers: [initiator]
        questions: [iscsi-server-acl]
      - id: iscsi-client
        title: {ko: iSCSI 이니시에이터, en: iSCSI initiators}
        topic: storage
        minutes: 10
        difficulty: intermediate
        requires: [iscsi-server]
        keywords: [iscsiadm, discovery, login, partprobe, WWN, 로그인]
        slides: [iscsid-error, iscsi-client]
        explainers: [stale]
        questions: [iscsi-client-refused]
        labs: [iscsi]
      - id: multipath
        title: {ko: 멀티패스, en: Multipath}
        topic: storage
        minutes: 10
        difficulty: intermediate
        requires: [iscsi-client]
        keywords: [mpathconf, multipathd, WWID, alias, portal, 다중 경로, 별칭]
        optionalExplainers: [paths]
        questions: [multipath-twice]
      - id: fencing
        title: {ko: "스토리지 펜싱: fence_scsi", en: Storage fencing with fence_scsi}
        topic: fencing
        minutes: 15
        difficulty: intermediate
        requires: [stonith, iscsi-client]
        keywords: [unfencing, SCSI reservation, sg_persist, 언펜싱, 예약]
        slides: [fencing, fence-recover]
        explainers: [fence-first, keys]
        questions: [fencing-refused]
        newQuestions: [fencing-unlisted, fencing-test]
        labs: [pcs-lab, pcs-lab-2025]
      - id: sbd
        title: {ko: SBD의 디스크와 타임아웃, en: "SBD: disks and timeouts"}
        topic: fencing
        minutes: 15
        difficulty: advanced
        requires: [qdevice, iscsi-client]
        keywords: [fence_sbd, poison pill, msgwait, diskless, sync_timeout, SBD_DELAY_START, watchdog, 워치독, 공유 디스크]
        explainers: [sbd-disk]
        optionalExplainers: [watchdog]
        questions: [sbd-timeouts, sbd-header]
        labs: [sbd, break-sbd]
      - id: lvm
        title: {ko: HA-LVM과 시스템 ID, en: HA-LVM and system IDs}
        topic: storage
        minutes: 18
        difficulty: intermediate
        requires: [constraint, fencing]
        keywords: [LVM-activate, Filesystem, volume group, XFS, xfs_repair, 볼륨 그룹, 파일 시스템]
        slides: [lvm]
        explainers: [system-id]
        optionalExplainers: [two-writers]
        questions: [lvm-device]
        newQuestions: [lvm-foreign, lvm-unprepared]
        labs: [lvm, lvm-2025, torn-disk, multipath]
      - id: storage-changes
        title: {ko: 스토리지 증설과 교체, en: Growing and replacing storage}
        topic: storage
        minutes: 12
        difficulty: intermediate
        requires: [lvm]
        keywords: [vgextend, lvextend, xfs_growfs, pvmove, rescan, lvmdevices, 온라인 확장, 데이터 이전]
        questions: [storage-changes-partial]
        labs: [grow-volume, replace-array]
      - id: gfs2
        title: {ko: GFS2와 DLM, en: GFS2 and the DLM}
        topic: storage
        minutes: 20
        difficulty: advanced
        requires: [stack, lvm]
        keywords: [active/active, lvmlockd, journal, cluster file system, 클러스터 파일 시스템, 저널, 잠금]
        slides: [gfs2, dlm]
        explainers: [locks, journals]
        questions: [gfs2-hang]
        labs: [gfs2, gfs2-2025]
      - id: drbd
        title: {ko: DRBD로 디스크 복제, en: Replicating disks with DRBD}
        topic: storage
        minutes: 15
        difficulty: advanced
        requires: [hosts-ssh]
        keywords: [drbdadm, replication, mirror, primary, secondary, 복제, 미러]
        slides: [drbd]
        explainers: [mirror]
        optionalExplainers: [lag]
        questions: [drbd-alone]
        labs: [drbd-by-hand]
      - id: drbd-cluster
        title: {ko: 클러스터의 DRBD와 스플릿 브레인, en: "DRBD in a cluster, and its split brain"}
        topic: storage
        minutes: 15
        difficulty: advanced
        requires: [stack, stonith, constraint, drbd]
        keywords: [promotable, StandAlone, discard-my-data, fence-peer, crm-fence-peer, DRBD quorum, 승격, 복제]
        explainers: [fence-peer]
        questions: [drbd-cluster-standalone, drbd-cluster-discard]
        labs: [drbd, drbd-split-brain, break-mirror]
      - id: ha-target
        title: {ko: iSCSI 타깃 이중화, en: An iSCSI target that fails over}
        topic: storage
        minutes: 12
        difficulty: advanced
        requires: [iscsi-client, drbd-cluster]
        keywords: [iSCSITarget, iSCSILogicalUnit, portblock, replacement_timeout, resource-and-stonith, fast_io_fail_tmo, 스토리지 이중화]
        questions: [ha-target-order]
        labs: [ha-target]
  - title: {ko: 장애에서 살아남기, en: Surviving failures}
    ticket: [fence-level, ping-attribute, shutdown-lock]
    tasks: [fence-fallback]
    disasters: [dead-bmc, cut-cable, dark-room]
    chapters:
      - id: fence-levels
        title: {ko: 펜싱 레벨과 우선순위, en: Fencing levels and priorities}
        topic: fencing
        minutes: 15
        difficulty: intermediate
        requires: [score, qdevice]
        keywords: [pcs stonith level, PDU, BMC, fence_apc, priority-fencing-delay, 전원 분배 장치, 이중 전원]
        explainers: [priority-race]
        questions: [fence-levels-second, fence-levels-survived]
        labs: [fence-levels, priority-fencing, break-fencing, break-startup]
      - id: links
        title: {ko: 두 번째 링크와 업링크, en: A second link and the uplink}
        topic: quorum
        minutes: 15
        difficulty: intermediate
        requires: [token, stonith, score]
        keywords: [pcs cluster link, knet, ring, "ocf:pacemaker:ping", pingd, rule, gateway, bond, miimon, 게이트웨이, 네트워크 이중화, 본딩]
        explainers: [uplink]
        questions: [links-add, links-silent]
        labs: [second-link, lost-uplink, bonded-link]
      - id: keepalived
        title: {ko: keepalived와 VRRP, en: keepalived and VRRP}
        topic: services
        minutes: 8
        difficulty: intermediate
        requires: [hosts-ssh]
        keywords: [HAProxy, load balancer, virtual_router_id, track_script, ip_nonlocal_bind, 로드 밸런서]
        questions: [keepalived-firewall]
        labs: [keepalived]
      - id: outages
        title: {ko: 사이트 장애와 롤링 유지보수, en: Site failures and rolling maintenance}
        topic: operation
        minutes: 15
        difficulty: advanced
        requires: [move, maintenance, qdevice, split]
        keywords: [pcs stonith confirm, pcs quorum unblock, wait_for_all, rolling update, 수동 펜싱, 롤링 업데이트]
        explainers: [second-node]
        questions: [outages-unblock, outages-refused]
        labs: [lone-survivor, rolling-maintenance, break-restart, break-reboot]
  - title: {ko: 서비스, en: Services}
    ticket: [status-page-missing, export-clientspec, export-read-only]
    tasks: [web-port, nfs-clients, second-address]
    newChapters: [own-agent]
    chapters:
      - id: apache
        title: {ko: Apache 웹 서버, en: An Apache web server}
        topic: services
        minutes: 15
        difficulty: intermediate
        requires: [lvm]
        keywords: [httpd, server-status, website, 웹 사이트]
        slides: [apache-prep, apache]
        explainers: [forgotten]
        questions: [apache-unreachable, apache-forbidden, apache-relabel]
        labs: [apache, apache-2025, tomcat]
      - id: nfs
        title: {ko: NFS 서버, en: An NFS server}
        topic: services
        minutes: 15
        difficulty: advanced
        requires: [lvm]
        keywords: [nfsserver, exportfs, fsid, nfsnotify, 파일 서버]
        slides: [nfs]
        explainers: [export]
        questions: [nfs-local]
        labs: [nfs-vdo, nfs-2025]
      - id: databases
        title: {ko: 데이터베이스와 Tomcat, en: Databases and Tomcat}
        topic: services
        minutes: 15
        difficulty: advanced
        requires: [stonith, constraint]
        keywords: [MariaDB, MySQL, PostgreSQL, pgsql, datadir, 데이터 디렉터리]
        slides: [pgsql]
        explainers: [datadir]
        questions: [databases-first, databases-denied, databases-rule]
        labs: [mysql, pgsql-drbd, mariadb-drbd, two-node]
      - id: replication
        title: {ko: PostgreSQL 복제, en: Replicating PostgreSQL}
        topic: services
        minutes: 15
        difficulty: advanced
        requires: [stack, score, databases]
        keywords: [pgsql, rep_mode, WAL, pg_basebackup, pg_rewind, PGSQL.lock, timeline, 동기 복제, 대기 서버]
        explainers: [two-primaries]
        questions: [replication-stale]
        labs: [pg-replication, pg-lost-orders, pg-two-primaries]
      - id: guests
        title: {ko: 고가용성 가상 머신, en: Highly available virtual machines}
        topic: services
        minutes: 12
        difficulty: advanced
        requires: [stonith, maintenance, iscsi-client]
        keywords: [VirtualDomain, allow-migrate, live migration, libvirt, KVM, guest, 게스트, 라이브 마이그레이션]
        questions: [guests-rebooted]
        labs: [ha-guest, guest-twice]
      - id: own-agent
        title: {ko: 내 애플리케이션, en: Your own application}
        topic: services
        minutes: 8
        difficulty: advanced
        requires: [resource, stonith, logs]
        keywords: [OCF, ocf-tester, ocf-shellfuncs, exit code, custom agent, systemd, 종료 코드, 에이전트 작성]
        explainers: [exit-code]
        questions: [own-agent-hang]
        labs: [own-agent]
  - title: {ko: 여러 사이트, en: Multiple sites}
    ticket: [blocked-port, old-config-version]
    tasks: [quorum-device]
    chapters:
      - id: dr
        title: {ko: 재해 복구 사이트, en: A disaster recovery site}
        topic: basics
        minutes: 10
        difficulty: advanced
        requires: [first-cluster]
        keywords: [DR, pcs dr, recovery site, 재해 복구]
        slides: [dr]
        explainers: [disaster]
        questions: [dr-switch]
        labs: [dr, dr-2025]
      - id: booth
        title: {ko: 티켓과 Booth, en: Tickets and Booth}
        topic: quorum
        minutes: 18
        difficulty: advanced
        requires: [constraint, qdevice]
        keywords: [pcs booth, arbitrator, geo cluster, loss-policy, crm_ticket, 중재자]
        explainers: [ticket, arbitrator]
        questions: [booth-constraint]
        labs: [booth, booth-2025]
  - title: {ko: 내 VM에 구축하기, en: Building on your own VMs}
    ticket: [fence-address, fence-wrong-plug]
    tasks: [fence-login]
    chapters:
      - id: hypervisor
        title: {ko: 하이퍼바이저와 가상 머신, en: The hypervisor and virtual machines}
        topic: machines
        minutes: 12
        difficulty: beginner
        keywords: [libvirt, KVM, virsh, virt-install, virt-builder, my own VMs, 내 VM, 가상 네트워크]
        slides: [vm-prepare, vm-network, vm-image]
        explainers: [networks]
        questions: [hypervisor-autostart]
        labs: [building]
      - id: snapshot
        title: {ko: 스냅샷, en: Snapshots}
        topic: machines
        minutes: 6
        difficulty: beginner
        requires: [hypervisor]
        keywords: [virsh snapshot-create-as, revert, 되돌리기]
        slides: [snapshot]
        explainers: [revert]
        questions: [snapshot-create]
      - id: ipmi
        title: {ko: IPMI와 BMC, en: IPMI and the BMC}
        topic: machines
        minutes: 8
        difficulty: intermediate
        requires: [stonith, hypervisor]
        keywords: [ipmitool, VirtualBMC, vbmc, power, 전원 제어]
        slides: [ipmi]
        explainers: [bmc]
        questions: [ipmi-off]
        labs: [ipmi-fencing]
  - title: {ko: 마무리, en: Putting it together}
    ticket: [config-drift, group-order, http-port-closed]
    tasks: [failover-volume]
    chapters:
      - id: final
        title: {ko: "종합 실습: WordPress", en: "The final lab: WordPress"}
        topic: services
        minutes: 15
        difficulty: advanced
        requires: [apache, databases]
        keywords: [PHP, MariaDB, project, 종합]
        explainers: [blog]
        questions: [final-chain]
        labs: [wordpress, wordpress-2025]
      - id: checklist
        title: {ko: 클러스터 검증, en: Verifying a cluster}
        topic: operation
        minutes: 10
        difficulty: advanced
        requires: [logs, final]
        keywords: [checklist, failover test, exam, crm_verify, 점검표, 모의시험]
        questions: [checklist-hidden]
        labs: [mock-exam]
      - id: versions
        title: {ko: 최신 시스템에서 달라지는 것, en: What changes on a current system}
        topic: operation
        minutes: 10
        difficulty: intermediate
        requires: [first-cluster]
        keywords: [pcs 0.12, Pacemaker 3, Deprecation Warning, --future, --yes, pcs status wait, 버전, 사용 중단]
        questions: [versions-warning, versions-defaults, versions-too-new]
      - id: debian
        title: {ko: Debian과 crm 셸, en: Debian and the crm shell}
        topic: operation
        minutes: 15
        difficulty: intermediate
        requires: [stonith, move]
        keywords: [crmsh, crm configure, apt, Ubuntu, SUSE, corosync-keygen, 데비안, 우분투]
        questions: [debian-alone, debian-stop]
        labs: [debian-crm]
# The exercises of the slides' first edition.
slideLabs: [building, cluster-lab, node-add-remove, iscsi, pcs-lab, acl, alert-smtp, booth, score, dr, lvm, nfs-vdo, apache, mysql, wordpress]
# Those of the 2025 edition, with their pages in its PDF. That edition doesn't list a lab that is replaced.
exercises2025:
  - {page: 84, lab: cluster-lab}
  - {page: 85, lab: node-add-remove}
  - {page: 100, lab: iscsi}
  - {page: 114, lab: pcs-lab-2025, replaces: pcs-lab}
  - {page: 134, lab: drbd-by-hand}
  - {page: 141, lab: acl}
  - {page: 148, lab: alerts-2025, replaces: alert-smtp}
  - {page: 170, lab: booth-2025, replaces: booth}
  - {page: 195, lab: dr-2025, replaces: dr}
  - {page: 255, lab: lvm-2025, replaces: lvm}
  - {page: 266, lab: nfs-2025, replaces: nfs-vdo}
  - {page: 274, lab: apache-2025, replaces: apache}
  - {page: 292, lab: gfs2-2025, replaces: gfs2}
  - {page: 300, lab: tomcat}
  - {page: 317, lab: pgsql-drbd}
  - {page: 330, lab: mariadb-drbd, replaces: mysql}
  - {page: 343, lab: two-node}
  - {page: 356, lab: wordpress-2025, replaces: wordpress}
