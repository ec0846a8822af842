skill: lvm
minutes: 10
bases: [web, pair]
title:
  ko: 볼륨을 클러스터에 맡기기
  en: Put a volume under the cluster's control
hint:
  ko: 볼륨 그룹의 소유자는 시스템 ID로 정합니다. 모든 노드가 디스크를 볼 수 있어야 하고, 활성화와 마운트는 클러스터만 해야 합니다.
  en: A system ID says who owns a volume group. Every node must see the disk, and only the cluster may activate and mount it.
explanation:
  ko: >-
    모든 노드에 시스템 ID와 devices 파일의 항목이 필요합니다. LVM-activate가 소유권을 옮긴 뒤 같은 노드에서 Filesystem이
    마운트합니다. 자동 활성화나 /etc/fstab 항목이 있으면 클러스터 밖에서도 볼륨이 쓰입니다.
  en: >-
    Every node needs a system ID, and the disk in its devices file. LVM-activate moves the ownership, and Filesystem then mounts
    on the same node. Autoactivation or an entry in /etc/fstab would use the volume behind the cluster's back.
source: lvmsystemid(7); lvmdevices(8); ocf_heartbeat_LVM-activate(7)
disks: [vdc]
values:
  name: [uploads, scans, invoices]

request:
  ko: >-
    클러스터가 공유 디스크 `/dev/vdc`의 논리 볼륨(`vg_{{name}}/{{name}}`)을 `/srv/{{name}}`에 마운트하게 하십시오.
    어느 노드든 넘겨받을 수 있어야 합니다. LVM이 두 노드의 동시 사용을 막아야 하고, 부팅할 때 클러스터 밖에서 활성화되거나 마운트되면 안 됩니다.
  en: >-
    Have the cluster mount the logical volume `vg_{{name}}/{{name}}`, of the shared disk `/dev/vdc`, on `/srv/{{name}}`. Any node
    must be able to take it over. LVM must keep two nodes from using it at once, and nothing but the cluster may activate or
    mount it at boot.
checks:
  - running: LVM-activate vgname=vg_{{name}}
  - running: Filesystem directory~/srv/{{name}}
    inEffect: true
  - part: takeover
    each: nodes
    after: |
      a# pcs node standby --all; pcs node unstandby {{node}}
      wait# 40
    holds: file('{{node}}', '/proc/mounts').matches('vg_{{name}}[-/]{{name}} /srv/{{name}} {{type}} rw')
    otherwise:
      ko: "{{node}} 노드만 남았을 때 그 볼륨이 {{type}} 형식으로 마운트되지 않았습니다."
      en: With only {{node}} left, the volume wasn't mounted there as {{type}}.
  - part: exclusive
    each: nodes
    probe:
      machine: '{{node}}'
      run: grep /srv/{{name}} /proc/mounts || { vgchange -ay vg_{{name}}; test ! -e /dev/vg_{{name}}/{{name}}; }
    otherwise:
      ko: "다른 노드가 쓰는 볼륨을 {{node}}에서도 활성화할 수 있었습니다."
      en: "LVM let {{node}} activate the volume while another node was using it."
  - holds: lvm('{{a}}').vgs.vg_{{name}}.pvs.all(pv, pv.startsWith('/dev/vdc'))
    otherwise:
      ko: "볼륨 그룹이 /dev/vdc 이외의 디스크를 씁니다."
      en: "The volume group uses a disk other than /dev/vdc."

prepare: nodes# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
solutions:
  - |
    others# lvmdevices --adddev /dev/vdc # Precaution: needed on any node that has a devices file.
    a# pcs resource create {{name}}-lvm LVM-activate vgname=vg_{{name}} vg_access_mode=system_id --group {{name}}
    a# pcs resource create {{name}}-fs Filesystem device=/dev/vg_{{name}}/{{name}} directory=/srv/{{name}} fstype={{type}} --group {{name}}
  - |
    others# lvmdevices --adddev /dev/vdc # Precaution: needed on any node that has a devices file.
    a# pcs resource create owner LVM-activate vgname=vg_{{name}} vg_access_mode=system_id
    a# pcs resource create mount Filesystem device=/dev/mapper/vg_{{name}}-{{name}} directory=/srv/{{name}} fstype={{type}} --disabled
    a# pcs constraint order owner then mount
    a# pcs constraint colocation add mount with owner
    a# pcs resource enable mount
mistake: a# pcs resource create mount Filesystem device=/dev/vg_{{name}}/{{name}} directory=/srv/{{name}} fstype={{type}}

requirements:
  - id: new
    values: {type: [xfs, ext4], size: [400, 600, 800]}
    request:
      ko: 디스크는 비어 있습니다. 볼륨은 {{size}} MiB, 파일 시스템은 {{type}} 형식으로 만드십시오.
      en: The disk is empty. Make the volume {{size}} MiB, with {{type}}.
    checks:
      - part: size
        holds: lvm('{{a}}').vgs.vg_{{name}}.lvs.{{name}}.mib == {{size}}
        otherwise:
          ko: 볼륨의 크기가 {{size}} MiB가 아닙니다.
          en: The volume's size isn't {{size}} MiB.
    prepare: |
      a# vgcreate --setautoactivation n vg_{{name}} /dev/vdc
      a# lvcreate -L {{size}}M -n {{name}} vg_{{name}}
      a# mkfs.{{type}} /dev/vg_{{name}}/{{name}}
      a# vgchange -an vg_{{name}} # Precaution: only the cluster may activate it.

  - id: existing
    values: {type: [xfs, ext4]}
    setup: |
      a# vgcreate vg_{{name}} /dev/vdc && lvcreate -L 500M -n {{name}} vg_{{name}} && mkfs.{{type}} /dev/vg_{{name}}/{{name}}
      a# mkdir /srv/{{name}}; echo '/dev/vg_{{name}}/{{name}} /srv/{{name}} {{type}} nofail 0 0' >> /etc/fstab
      a# mount /srv/{{name}} && echo {{record}} > /srv/{{name}}/index.txt
    request:
      ko: 지금은 {{a}} 노드가 이 볼륨을 혼자 마운트하고 있습니다. 데이터를 보존하십시오.
      en: Today {{a}} mounts this volume by itself. Keep its data.
    checks:
      - holds: file(runs('Filesystem directory~/srv/{{name}}'), '/srv/{{name}}/index.txt') == '{{record}}\n'
        otherwise:
          ko: 볼륨의 데이터가 없어졌습니다.
          en: The volume's data is gone.
    prepare: |
      a# umount /srv/{{name}} # Precaution: only the cluster may mount it.
      a# sed -i /vg_{{name}}/d /etc/fstab
      a# vgchange -an vg_{{name}} # Precaution: only the cluster may activate it.
      a# vgchange --setautoactivation n vg_{{name}} # Precaution: older agents don't set this themselves.
      a# vgchange -y --systemid $(uname -n) vg_{{name}}
