# The skills map, in learning order. Every chapter belongs to one skill, and brings its questions and labs with it.
#   labs:       labs of other chapters that practise the skill too
#   topic:      the drills that count
#   causes:     drill causes of other topics that count too
#   prediction: the question about an injected fault that counts
- id: membership
  title: {ko: 클러스터 구축과 멤버십, en: Setup and membership}
  chapters: [net, hosts-ssh, first-cluster, nodes, token, links]
  topic: membership
- id: resources
  title: {ko: 리소스와 에이전트, en: Resources and agents}
  chapters: [intro, resource, stack, nines, own-agent]
  labs: [first-cluster, apache, mysql, break-restart]
  topic: agents
- id: quorum
  title: {ko: 쿼럼, en: Quorum}
  chapters: [quorum, qdevice, split]
  labs: [lone-survivor]
  topic: quorum
  prediction: quorate
- id: fencing
  title: {ko: 펜싱, en: Fencing}
  chapters: [spof, stonith, fence-loop, fencing, sbd, fence-levels, ipmi]
  topic: fencing
  prediction: fenced
- id: placement
  title: {ko: 제약 조건과 배치, en: Constraints and placement}
  chapters: [constraint, score, move, cluster]
  labs: [lost-uplink]
  topic: constraints
  prediction: place
- id: operation
  title: {ko: 운영과 유지보수, en: Operation and maintenance}
  chapters: [status, property, maintenance, logs, config, gui, acl, alert, outages, checklist, versions, debian]
  causes: [maintenance-mode, fail-count, enabled-outside, not-enabled, shutdown-lock]
- id: keepalived
  title: {ko: keepalived와 VRRP, en: keepalived and VRRP}
  chapters: [keepalived]
  topic: keepalived
- id: iscsi
  title: {ko: iSCSI와 멀티패스, en: iSCSI and multipath}
  chapters: [iscsi-server, iscsi-client, multipath, ha-target]
  labs: [multipath]
  topic: iscsi
- id: lvm
  title: {ko: HA-LVM, en: HA-LVM}
  chapters: [lvm, storage-changes]
  topic: lvm
- id: gfs2
  title: {ko: GFS2, en: GFS2}
  chapters: [gfs2]
  topic: gfs2
- id: drbd
  title: {ko: DRBD, en: DRBD}
  chapters: [drbd, drbd-cluster]
  topic: drbd
- id: services
  title: {ko: "웹, NFS, 데이터베이스", en: "Web, NFS and databases"}
  chapters: [apache, nfs, databases, final]
  topic: nfs
  causes: [apache-config-path, status-page-missing, http-port-closed, moved-page-label, fcontext-rule]
- id: postgresql
  title: {ko: PostgreSQL 복제, en: PostgreSQL replication}
  chapters: [replication]
  topic: postgresql
- id: guests
  title: {ko: 고가용성 가상 머신, en: Highly available virtual machines}
  chapters: [guests]
  topic: guests
- id: sites
  title: {ko: 여러 사이트, en: Multiple sites}
  chapters: [dr, booth]
- id: hypervisor
  title: {ko: 하이퍼바이저와 가상 머신, en: Hypervisor and virtual machines}
  chapters: [hypervisor, snapshot]
