skill: iscsi
minutes: 9
bases: [web, pair]
title:
  ko: 노드에 LUN 제공하기
  en: Offer the nodes a LUN
hint:
  ko: 타깃에는 백스토어, LUN, 이니시에이터별 ACL이 필요합니다. 방화벽과 재부팅도 생각하십시오.
  en: A target needs a backstore, a LUN and an ACL for each initiator. Remember the firewall, and the next boot.
explanation:
  ko: >-
    ACL은 이니시에이터 이름별로 LUN을 매핑하며, 매핑마다 쓰기를 금지할 수 있습니다. 저장한 설정은 target 서비스를 활성화해야 부팅할 때
    복원됩니다. write_back=false를 쓰면 서버의 전원이 나가도 완료한 쓰기를 잃지 않습니다.
  en: >-
    An ACL maps LUNs for one initiator name, and each mapping can be write-protected. The saved configuration is restored at
    boot only if the target service is enabled. With write_back=false, a power cut on the server loses no confirmed write.
source: RHEL 9, Managing storage devices, Creating a fileio storage object; targetcli(8)
touches: [iscsi]
machines: [store]
values:
  target: ['{{iqn}}:archive', '{{iqn}}:scratch']
  size: [1, 2]
setup: |
  store# dnf -y install targetcli
  nodes# dnf -y install iscsi-initiator-utils; echo InitiatorName={{iqn}}:{{node}} > /etc/iscsi/initiatorname.iscsi
tolerated: [single-path, manual-login]

request:
  ko: >-
    {{store}}({{public}}.100)에 iSCSI 타깃 `{{target}}` 하나를 만들고, 파일 기반의 {{size}} GiB LUN을
    제공하십시오. 클러스터의 노드만 지금의 이니시에이터 이름으로 접속할 수 있어야 합니다. 로그인은 아직 하지 않아도 됩니다.
  en: >-
    On {{store}} ({{public}}.100), create the iSCSI target `{{target}}` with one file-backed LUN of {{size}} GiB. Only the
    cluster's nodes may use it, under the initiator names that they have. They needn't log in yet.
checks:
  - holds: >-
      machines.{{store}}.target.backstores.exists(b, b.exported && b.gib == {{size}} && !b.path.matches('^(/dev/|/run/|/tmp/|$)')) && size(machines.{{store}}.target.acls) ==
      size(machines.{{a}}.cluster.nodes)
    otherwise:
      ko: 재시작한 뒤 {{store}} 머신이 파일 기반의 {{size}} GiB LUN을 정확히 노드들에게만 제공하고 있지 않습니다.
      en: After the restart, {{store}} doesn't offer a file-backed LUN of {{size}} GiB to exactly the nodes.
  - each: nodes
    after: nodes# iscsiadm -m discovery -t sendtargets -p {{public}}.100 --login; sleep 3
    holds: size(machines.{{node}}.initiator.disks) == 1 && '{{target}}' in machines.{{node}}.initiator.targets
    inEffect: true
    otherwise:
      ko: "{{node}}에서 로그인해 보았지만 그 타깃의 디스크를 얻지 못했습니다."
      en: "{{node}} tried to log in, but didn't get that target's disk."
  - part: rights
    each: nodes
    holds: "machines.{{store}}.target.writable['{{iqn}}:{{node}}'] == ('{{node}}' == '{{reader}}' ? 0 : 1)"
    inEffect: true
    otherwise:
      ko: "{{node}}의 ACL에서 쓸 수 있는 LUN의 수가 맞지 않습니다."
      en: The ACL of {{node}} has the wrong number of writable LUNs.
  - part: only-nodes
    after: |
      a# iscsiadm -m node -u; echo InitiatorName={{iqn}}:{{record}} > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid
      a# iscsiadm -m discovery -t sendtargets -p {{public}}.100 --login; sleep 3
    holds: size(machines.{{a}}.initiator.disks) == 0
    inEffect: true
    otherwise:
      ko: "노드의 것이 아닌 이니시에이터 이름으로도 디스크를 얻었습니다."
      en: "An initiator name that belongs to no node got the disk too."
  - part: only-nodes
    holds: >-
      size(machines.{{store}}.target.names) == 1 && size(machines.{{store}}.target.backstores.filter(b, b.exported)) == 1 &&
      size(machines.{{store}}.target.acls) == size(machines.{{a}}.cluster.nodes) &&
      !file('{{store}}', '/etc/target/saveconfig.json').matches('generate_node_acls[": ]+1')
    inEffect: true
    otherwise:
      ko: "{{store}}에 요청하지 않은 타깃, LUN 또는 접근 권한이 있습니다."
      en: "{{store}} has a target, a LUN or access that wasn't asked for."

prepare: |
  store# targetcli backstores/fileio create lun /var/lib/lun.img {{size}}G write_back=false
  store# targetcli iscsi/ create {{target}}
  store# targetcli iscsi/{{target}}/tpg1/luns create /backstores/fileio/lun
  store# for node in {{nodes}}; do targetcli iscsi/{{target}}/tpg1/acls create {{iqn}}:$node; done
solutions:
  - |
    store# targetcli saveconfig # Precaution: automatic saving may be off.
    store# systemctl enable target
    store# firewall-cmd --permanent --add-service=iscsi-target
    store# firewall-cmd --reload
  - |
    store# targetcli saveconfig # Precaution: automatic saving may be off.
    store# systemctl enable --now target
    store# firewall-cmd --permanent --add-port=3260/tcp
    store# firewall-cmd --reload
mistake: store# targetcli saveconfig; systemctl enable target; firewall-cmd --add-service=iscsi-target

requirements:
  - id: all-write
    values: {reader: [none]}
    request:
      ko: 모든 노드가 읽고 쓸 수 있어야 합니다.
      en: Every node must be able to read and write.

  - id: one-reads
    values: {reader: ['{{a}}', '{{b}}']}
    request:
      ko: 백업을 맡은 {{reader}} 노드는 읽기만 하고, 나머지는 쓸 수도 있어야 합니다.
      en: "{{reader}} takes the backups and may only read. Any other node must be able to write."
    prepare: |
      store# targetcli iscsi/{{target}}/tpg1/acls/{{iqn}}:{{reader}} delete 0
      store# targetcli iscsi/{{target}}/tpg1/acls/{{iqn}}:{{reader}} create 0 0 write_protect=1
