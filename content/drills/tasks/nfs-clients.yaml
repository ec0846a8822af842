skill: services
minutes: 6
bases: [nfs]
title:
  ko: NFS 클라이언트 제한하기
  en: Restrict the NFS clients
hint:
  ko: 이 내보내기는 /etc/exports가 아니라 클러스터의 리소스입니다.
  en: This export is a resource of the cluster, and not in /etc/exports.
explanation:
  ko: >-
    clientspec에 주소만 쓰면 머신 한 대를, /24를 붙이면 그 네트워크 전체를 뜻합니다. 직접 실행한 exportfs의 효과는 재시작이나
    페일오버 뒤에 사라집니다.
  en: >-
    In clientspec, an address alone means one machine, and with /24 its whole network. What is exported by hand is lost in the
    next restart or failover.
source: ocf_heartbeat_exportfs(7)
machines: [spare]
setup: spare# dnf -y install nfs-utils
mayChange: ['resource {{export}}', 'after {{export}}', 'follows {{export}}']

request:
  ko: >-
    지금은 {{public}}.0/24의 모든 머신이 NFS 공유에 쓸 수 있습니다. {{client}}({{public}}.5)의 권한은 그대로 두십시오.
    서비스가 잠시 중단되어도 됩니다.
  en: >-
    Today every machine in {{public}}.0/24 can write to the NFS share. {{client}} ({{public}}.5) must keep its access. A short
    outage is acceptable.

requirements:
  - id: nobody-else
    values: {access: [none], readers: [nobody]}
    request:
      ko: "{{spare}} 같은 다른 머신은 마운트할 수 없어야 합니다."
      en: No other machine, such as {{spare}}, may mount it.
    checks:
      - each: nodes
        after: &move |
          a# pcs node standby --all; pcs node unstandby {{node}}
          wait# 150
        probe: &access
          machine: '{{spare}}'
          run: >-
            umount /mnt; mount -o soft,retry=0 {{address}}:/ /mnt || { echo none; exit; }; touch /mnt/test 2>&1 | grep -q Read-only &&
            grep -q {{record}} /mnt/records.txt && echo read
          shows: ^{{access}}$
          limit: 120
        otherwise:
          ko: 서비스가 {{node}}에 있을 때 {{spare}} 머신이 여전히 마운트할 수 있었습니다.
          en: With the service on {{node}}, {{spare}} could still mount the share.
      - after: &neighbour spare# ip addr flush dev eth2; ip addr add {{public}}.4/24 dev eth2
        probe: *access
        otherwise:
          ko: "{{public}}.4 주소를 쓰는 머신이 여전히 마운트할 수 있었습니다."
          en: "A machine at {{public}}.4 could still mount the share."
      - &each-export
        each: nodes
        after: *move
        probe: &exports
          machine: runs({{server}})
          run: exportfs -s | grep -vE '^{{directory}}/? +({{public}}.5(/32)?|{{client}}[a-z.]*)\(' | grep -vE '^{{directory}}/? +{{readers}}\((.*,)?ro[,)]'
          status: 1
        otherwise: &unasked
          ko: "exportfs -s에 요청에 없는 접근 권한이 나옵니다. 쓰기는 {{directory}}에 {{client}} 머신만 할 수 있어야 합니다."
          en: "exportfs -s lists access that the task doesn't allow. Only {{client}} may write, and only to {{directory}}."
      - &present-exports
        beforeRestart: true
        probe: *exports
        otherwise: *unasked
      - &trusted
        part: trusted-client
        probe:
          machine: '{{client}}'
          run: mkdir /tmp/{{record}} && cd /tmp && mount {{address}}:/ {{record}} && touch {{record}}/new && stat -c %u {{record}}/new
          shows: ^0$
          limit: 150
        otherwise:
          ko: "{{client}} 머신이 더는 root 권한으로 공유에 쓸 수 없습니다."
          en: "{{client}} can no longer write to the share as root."
    solutions:
      - a# pcs resource update {{export}} clientspec={{public}}.5
      - a# crm_resource -r {{export}} -p clientspec -v {{public}}.5/32
    mistake: a# exportfs -o rw,no_root_squash,fsid=0 {{public}}.5:{{directory}}; exportfs -u {{public}}.0/24:{{directory}}

  - id: others-read
    explanation:
      ko: exportfs 리소스 하나에는 클라이언트 지정과 옵션이 한 벌 있습니다. 권한이 다른 클라이언트에는 리소스가 하나 더 필요합니다.
      en: An exportfs resource has one set of options for its clients, so clients with other rights need a second resource.
    values: {access: [read], readers: ['{{public}}.0/(24|255.255.255.0)']}
    request:
      ko: "{{spare}} 등 그 네트워크의 다른 머신에는 읽기 전용으로 제공해야 합니다."
      en: For the rest of that network, such as {{spare}}, the share must be read-only.
    checks:
      - each: nodes
        after: *move
        probe: *access
        otherwise:
          ko: "서비스가 {{node}}에 있을 때 {{spare}} 머신에 공유가 읽기 전용으로 제공되지 않았습니다."
          en: "With the service on {{node}}, {{spare}} didn't get the share read-only."
      - after: *neighbour
        probe: *access
        otherwise:
          ko: "{{public}}.4 주소를 쓰는 머신에 공유가 읽기 전용으로 제공되지 않았습니다."
          en: "A machine at {{public}}.4 didn't get the share read-only."
      - *each-export
      - *present-exports
      - *trusted
    solutions:
      - |
        a# pcs resource update {{export}} clientspec={{public}}.5
        a# pcs resource create readers exportfs clientspec={{public}}.0/24 options=ro directory={{directory}} fsid=0 --group {{group}} --after {{export}}
      - |
        a# pcs resource update {{export}} options=ro
        a# pcs resource create writer exportfs clientspec={{public}}.5 options=rw,sync,no_root_squash directory={{directory}} fsid=0 --group {{group}} --before {{export}}
    mistake: a# pcs resource update {{export}} options=ro
