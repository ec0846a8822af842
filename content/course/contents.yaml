topics:
  basics: {ko: 고가용성의 원리, en: Ideas of high availability}
  machines: {ko: 머신과 네트워크, en: Machines and networks}
  quorum: {ko: 멤버십과 정족수, en: Membership and quorum}
  fencing: {ko: 펜싱, en: Fencing}
  placement: {ko: 리소스 배치, en: Placing resources}
  operation: {ko: 클러스터 운영, en: Running a cluster}
  storage: {ko: 공유 스토리지, en: Shared storage}
  services: {ko: 서비스, en: Services}
parts:
  - title: {ko: 고가용성이란, en: What high availability is}
    chapters:
      - id: intro
        title: {ko: 페이스메이커가 하는 일, en: What Pacemaker does}
        topic: basics
        explainers: [restart]
      - id: drbd
        title: {ko: "데이터도 따라가야 합니다: DRBD", en: "The data must follow: DRBD"}
        topic: storage
        slides: [drbd]
        explainers: [mirror]
      - id: stack
        title: {ko: 구성 요소와 에이전트, en: The parts and their agents}
        topic: placement
        explainers: [promotion]
      - id: nines
        title: {ko: "숫자 9, 그리고 HA와 DR", en: "The nines, HA and DR"}
        topic: basics
        explainers: [nines]
      - id: spof
        title: {ko: 단일 장애점과 스플릿 브레인, en: Single points of failure and split brain}
        topic: fencing
        explainers: [split-brain]
  - title: {ko: 실습 환경 만들기, en: Building the lab}
    chapters:
      - id: ipmi
        title: {ko: "IPMI: 밖에서 누르는 전원 버튼", en: "IPMI: a power button from outside"}
        topic: machines
        slides: [ipmi]
        explainers: [bmc]
      - id: hypervisor
        title: {ko: "하이퍼바이저, 네트워크, 가상머신", en: "Hypervisor, networks and machines"}
        topic: machines
        slides: [vm-prepare, vm-network, vm-image]
        explainers: [networks]
        labs: [building]
      - id: snapshot
        title: {ko: 스냅샷, en: Snapshots}
        topic: machines
        slides: [snapshot]
        explainers: [revert]
      - id: net
        title: {ko: "주소, 이름, 시각", en: "Addresses, names and time"}
        topic: machines
        slides: [net, ntp]
        explainers: [address]
      - id: hosts-ssh
        title: {ko: "호스트 파일, SSH, 패키지", en: "Hosts file, SSH and packages"}
        topic: machines
        slides: [hosts-ssh]
        explainers: [firewall]
  - title: {ko: 첫 클러스터, en: The first cluster}
    chapters:
      - id: first-cluster
        title: {ko: 클러스터 구성, en: Setting up a cluster}
        topic: quorum
        slides: [first-cluster]
        explainers: [forming]
        labs: [first-cluster, cluster-lab]
      - id: nodes
        title: {ko: 노드 추가와 제거, en: Adding and removing nodes}
        topic: quorum
        slides: [add-vm, node-add, node-remove]
        explainers: [leaving]
        labs: [node-add-remove]
      - id: iscsi-server
        title: {ko: iSCSI 타깃, en: The iSCSI target}
        topic: storage
        slides: [iscsi-server, iscsi-acl, iscsi-chap]
        explainers: [initiator]
      - id: iscsi-client
        title: {ko: iSCSI 이니시에이터, en: iSCSI initiators}
        topic: storage
        slides: [iscsid-error, iscsi-client]
        explainers: [stale]
        labs: [iscsi]
      - id: token
        title: {ko: 네 노드 클러스터와 토큰, en: "The cluster of four, and its token"}
        topic: quorum
        slides: [ha-firewall, ha-rebuild]
        explainers: [token, pause]
      - id: fencing
        title: {ko: 펜싱과 복구, en: Fencing and coming back}
        topic: fencing
        slides: [fencing, fence-recover]
        explainers: [fence-first, keys]
        labs: [pcs-lab]
      - id: gui
        title: {ko: pcsd와 웹 화면, en: pcsd and its web page}
        topic: operation
        slides: [gui]
        explainers: [pcsd]
  - title: {ko: 클러스터 다루기, en: Working with the cluster}
    chapters:
      - id: acl
        title: {ko: "ACL: 누가 무엇을 바꿀 수 있는가", en: "ACLs: who may change what"}
        topic: operation
        slides: [acl]
        explainers: [roles]
        labs: [acl]
      - id: alert
        title: {ko: 알림, en: Alerts}
        topic: operation
        slides: [alert]
        explainers: [alerts]
        labs: [alert-smtp]
      - id: booth
        title: {ko: 티켓과 Booth, en: Tickets and booth}
        topic: quorum
        explainers: [ticket, arbitrator]
        labs: [booth]
      - id: cluster
        title: {ko: "대기, 점검, 용량", en: "Standby, maintenance and capacity"}
        topic: operation
        slides: [client, cluster, cluster-cmd]
        explainers: [standby, capacity]
      - id: config
        title: {ko: 설정의 보관과 복원, en: Keeping and restoring the configuration}
        topic: operation
        slides: [config]
        explainers: [copy]
      - id: constraint
        title: {ko: "제약 조건: 위치, 코로케이션, 순서", en: "Constraints: location, colocation, order"}
        topic: placement
        slides: [constraint]
        explainers: [colocation, order]
      - id: score
        title: {ko: 점수와 INFINITY, en: Scores and INFINITY}
        topic: placement
        explainers: [arithmetic, stickiness]
        labs: [score]
      - id: dr
        title: {ko: 재해 복구 사이트, en: A recovery site}
        topic: basics
        slides: [dr]
        explainers: [disaster]
        labs: [dr]
      - id: property
        title: {ko: "호스트, 노드, 속성", en: "Hosts, nodes and properties"}
        topic: operation
        slides: [host, node-cmd, property]
        explainers: [policy]
      - id: qdevice
        title: {ko: 정족수 장치, en: A quorum device}
        topic: quorum
        slides: [qdevice]
        explainers: [device]
        labs: [third-vote]
      - id: quorum
        title: {ko: 정족수, en: Quorum}
        topic: quorum
        slides: [quorum]
        explainers: [votes]
      - id: resource
        title: {ko: "리소스, 그룹, 상태", en: "Resources, groups and status"}
        topic: placement
        slides: [resource, stonith-class, status]
        explainers: [group]
      - id: stonith
        title: {ko: 전원 펜싱, en: Fencing by power}
        topic: fencing
        slides: [stonith]
        explainers: [reasons]
        labs: [broken-fence, fence-race, self-fencing]
  - title: {ko: 서비스, en: Services}
    chapters:
      - id: lvm
        title: {ko: LVM과 시스템 ID, en: LVM and system IDs}
        topic: storage
        slides: [lvm]
        explainers: [system-id]
        labs: [lvm, torn-disk]
      - id: nfs
        title: {ko: NFS 서버, en: An NFS server}
        topic: services
        slides: [nfs]
        explainers: [export]
        labs: [nfs-vdo]
      - id: apache
        title: {ko: Apache 웹 서버, en: An Apache web server}
        topic: services
        slides: [apache-prep, apache]
        explainers: [forgotten]
        labs: [apache]
      - id: gfs2
        title: {ko: GFS2와 DLM, en: GFS2 and the DLM}
        topic: storage
        slides: [gfs2, dlm]
        explainers: [locks, journals]
        labs: [gfs2]
      - id: split
        title: {ko: 반으로 갈린 클러스터, en: A cluster in halves}
        topic: quorum
        slides: [split]
        explainers: [tie, last-man]
        labs: [tie-breaker, last-man]
      - id: databases
        title: {ko: 데이터베이스와 Tomcat, en: Databases and Tomcat}
        topic: services
        slides: [pgsql]
        explainers: [datadir]
        labs: [mysql]
      - id: final
        title: {ko: "종합 문제: WordPress", en: "The final exercise: WordPress"}
        topic: services
        explainers: [blog]
        labs: [wordpress]
