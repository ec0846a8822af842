skill: iscsi
minutes: 10
bases: [web, pair]
title:
  ko: LUN을 두 경로로 연결하기
  en: Attach a LUN over two paths
hint:
  ko: 포털마다 로그인한 뒤, multipath.conf에서 WWID에 별칭과 경로 그룹 정책을 지정합니다.
  en: Log in through each portal. multipath.conf can then give the WWID an alias and a policy for grouping its paths.
explanation:
  ko: 세션마다 디스크가 하나씩 생기고, multipathd가 WWID로 이들을 묶습니다. 설정은 노드마다 필요합니다.
  en: Each session gives a disk, and multipathd joins them by their WWID. Every node needs the configuration.
source: multipath.conf(5), alias and path_grouping_policy
touches: [iscsi]
machines: [store]
values:
  alias: [archive, bulkdisk, sandisk]
setup: |
  store# dnf -y install targetcli; systemctl enable --now target; firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload
  store# targetcli backstores/fileio create lun /var/lib/lun.img 1G; targetcli iscsi/ create {{iqn}}:{{store}}
  store# targetcli iscsi/{{iqn}}:{{store}}/tpg1/luns create /backstores/fileio/lun
  store# for node in {{nodes}}; do targetcli iscsi/{{iqn}}:{{store}}/tpg1/acls create {{iqn}}:$node; done; targetcli saveconfig
  nodes# dnf -y install iscsi-initiator-utils device-mapper-multipath; echo InitiatorName={{iqn}}:{{node}} > /etc/iscsi/initiatorname.iscsi

request:
  ko: >-
    {{store}} 머신이 포털 {{heartbeat}}.100, {{public}}.100에서 노드에 LUN 하나를 제공합니다. 모든 노드가 지금도
    재부팅한 뒤에도 두 경로로 연결하여 `/dev/mapper/{{alias}}` 장치로 쓰게 하십시오. 패키지와 이니시에이터 이름은 준비되어 있습니다.
  en: >-
    {{store}} offers the nodes a LUN at the portals {{heartbeat}}.100 and {{public}}.100. Now and after a reboot, every node must have it
    as `/dev/mapper/{{alias}}`, over both paths. The packages and initiator names are in place.
checks:
  - each: nodes
    probe: {machine: '{{node}}', run: 'multipath -ll {{alias}} | grep -c "active ready"', shows: '^[2-9]$'}
    inEffect: true
    otherwise:
      ko: "{{node}}에 경로가 두 개인 {{alias}} 장치가 없습니다."
      en: "{{node}} has no device {{alias}} with two paths."
  - part: policy
    each: nodes
    probe: {machine: '{{node}}', run: 'multipath -ll {{alias}} | grep -c policy=', shows: '^{{groups}}$'}
    inEffect: true
    otherwise:
      ko: "{{node}}에서 {{alias}} 장치의 경로 그룹이 {{policy}} 방식이 아닙니다."
      en: "On {{node}}, the paths of {{alias}} aren't grouped for {{policy}}."
  - each: nodes
    probe: {machine: '{{node}}', run: 'iscsiadm -m session | grep -F {{heartbeat}}.100 && iscsiadm -m session | grep -F {{public}}.100'}
    otherwise:
      ko: "{{node}} 노드가 두 포털에 모두 로그인하지는 않았습니다."
      en: "{{node}} isn't logged in at both portals."

prepare: |
  nodes# for portal in {{heartbeat}}.100 {{public}}.100; do iscsiadm -m discovery -t sendtargets -p $portal --login; done
  wait# 3
  nodes# mpathconf --enable # Precaution: begins multipath.conf with the vendor's defaults.
solutions:
  - |
    nodes# printf 'multipaths {\n multipath {\n  wwid %s\n  alias {{alias}}\n  path_grouping_policy {{policy}}\n }\n}\n' $(/usr/lib/udev/scsi_id -g -u /dev/sdb) >> /etc/multipath.conf
    nodes# systemctl enable --now multipathd
  - |
    nodes# printf 'overrides {\n path_grouping_policy {{policy}}\n}\nmultipaths {\n multipath {\n  wwid %s\n  alias {{alias}}\n }\n}\n' $(/usr/lib/udev/scsi_id -g -u /dev/sdb) >> /etc/multipath.conf
    nodes# mpathconf --with_multipathd y
mistake: |
  a# printf 'multipaths {\n multipath {\n  wwid %s\n  alias {{alias}}\n  path_grouping_policy {{policy}}\n }\n}\n' $(/usr/lib/udev/scsi_id -g -u /dev/sdb) >> /etc/multipath.conf
  nodes# systemctl enable --now multipathd

requirements:
  - id: one-at-a-time
    explanation:
      ko: 그룹 정책 failover는 경로마다 그룹을 만들어 하나만 씁니다.
      en: The grouping policy failover puts each path into its own group and uses one.
    values: {policy: [failover], groups: ['[2-9]']}
    request:
      ko: 한 번에 한 경로만 쓰고, 다른 경로는 예비로 둡니다.
      en: Only one path may carry I/O at a time, with the other in reserve.

  - id: both-at-once
    explanation:
      ko: 그룹 정책 multibus는 모든 경로를 한 그룹으로 함께 씁니다.
      en: The grouping policy multibus uses all paths in one group.
    values: {policy: [multibus], groups: [1]}
    request:
      ko: 처리량을 위해 두 경로를 동시에 써야 합니다.
      en: For throughput, both paths must carry I/O at once.
