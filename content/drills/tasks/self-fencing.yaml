skill: fencing
minutes: 10
bases: [web]
title:
  ko: 하이퍼바이저 없이 펜싱하기
  en: Fence without the hypervisor
hint:
  ko: SBD는 클러스터를 다시 시작해야 동작하고, 그 뒤에 Pacemaker에도 SBD를 쓰도록 알려야 합니다.
  en: SBD starts only with a restart of the cluster. Pacemaker must then be told to rely on it.
explanation:
  ko: SBD_DELAY_START는 리셋된 노드가 너무 일찍 돌아오는 것을 막습니다. 기존 장치는 SBD로 노드를 펜싱해 본 뒤에 삭제합니다.
  en: >-
    SBD_DELAY_START keeps a reset node from returning too early. Delete the old devices only after SBD has fenced a node in a
    test.
source: sbd(8); pcs(8), stonith sbd enable; Pacemaker Explained, stonith-watchdog-timeout
touches: [fence-devices, fenced-nodes, quorum, timing]
disks: [vdb]
setup: nodes# dnf -y --enablerepo=highavailability install sbd fence-agents-sbd
mayChange: [resource fence-*, property *-watchdog-timeout, property stonith-timeout, quorum.auto_tie_breaker]

request:
  ko: >-
    클러스터가 더는 하이퍼바이저에 로그인할 수 없게 됩니다. 지금의 펜스 장치를 없애고 SBD로 바꾸십시오. 패키지와 워치독은 준비되어 있고, 클러스터를
    중지해도 됩니다. 이 머신은 몇 초 만에 부팅되므로, 리셋된 노드는 펜싱이 끝날 때까지 SBD가 시작을 늦춰야 합니다.
  en: >-
    The cluster is losing its account on the hypervisor. Replace its fence devices with SBD. The packages and watchdogs are in
    place, and you may stop the cluster. These machines boot in seconds, so SBD must hold back one that was reset until its
    fencing is complete.
checks:
  - part: old-devices
    holds: size(resources('stonith')) == size(resources('fence_sbd|fence_watchdog'))
    otherwise:
      ko: SBD를 쓰지 않는 펜스 장치가 남아 있습니다.
      en: A fence device that doesn't use SBD remains.
  - fenceable: all
  - part: delay
    each: nodes
    probe:
      machine: '{{node}}'
      run: |
        . /etc/sysconfig/sbd
        seconds() { case $1 in *ms) echo $((${1%ms} / 1000));; *m*) echo $((${1%m*} * 60));; *) echo ${1%s*};; esac; }
        if test -n "$SBD_DEVICE"; then
          usual=$(sbd -d $SBD_DEVICE dump | awk '/msgwait/ {print $NF}'); needed=$usual
        else
          usual=$((2 * ${SBD_WATCHDOG_TIMEOUT:-5})); needed=$(seconds $(crm_attribute -Gq -n stonith-watchdog-timeout -d $usual))
        fi
        [[ ${SBD_DELAY_START,,} =~ ^(yes|y|true|on|1)$ ]] && SBD_DELAY_START=$usual
        test $(seconds ${SBD_DELAY_START:-0}) -ge $((needed > usual ? needed : usual))
    otherwise:
      ko: "{{node}}의 SBD가 펜싱이 끝날 때까지 시작을 늦추지 않습니다."
      en: "SBD on {{node}} doesn't delay its start until the fencing is complete."

mistake: a# for node in {{nodes}}; do pcs stonith delete fence-$node; done

requirements:
  - id: watchdog-only
    explanation:
      ko: SBD를 켜는 것만으로는 펜싱되지 않습니다. 디스크가 없으면 워치독 시간보다 긴 stonith-watchdog-timeout이 필요합니다.
      en: Enabling SBD isn't enough. Without a disk, Pacemaker needs a stonith-watchdog-timeout that is longer than the watchdog's.
    request:
      ko: 펜싱이 어떤 디스크에도 의존해서는 안 됩니다.
      en: Fencing must not depend on any disk.
    checks:
      - each: nodes
        holds: machines.{{node}}.sbd.timeout > 0 && size(machines.{{node}}.sbd.disks) == 0
        inEffect: true
        otherwise:
          ko: "{{node}}에서 SBD가 디스크 없이 실행되고 있지 않습니다."
          en: SBD isn't running without a disk on {{node}}.
    prepare: |
      a# pcs cluster stop --all # Precaution: Pacemaker should start with SBD already running.
      a# pcs stonith sbd enable SBD_DELAY_START=30
      a# pcs cluster start --all --wait=180
    solutions:
      - |
        a# pcs property set stonith-watchdog-timeout=10
        a# pcs stonith disable fence-{{c}} --wait # Precaution: the test must use SBD.
        c# sync # Precaution: the test resets this node.
        a# pcs stonith fence {{c}} # Precaution: tests SBD while the old devices still exist.
        wait# 120
        a# for node in {{nodes}}; do pcs stonith delete fence-$node; done
      - |
        b# crm_attribute -n stonith-watchdog-timeout -v 20s
        a# for node in {{nodes}}; do pcs stonith delete fence-$node; done

  - id: shared-disk
    explanation:
      ko: SBD를 켜는 것만으로는 펜싱되지 않습니다. 디스크가 있으면 메시지를 쓰는 fence_sbd 장치가 필요합니다.
      en: Enabling SBD isn't enough. With a disk, Pacemaker needs a fence_sbd device to write the message.
    values: {sbdDisk: [/dev/disk/by-id/virtio-sbd]}
    # A virtio disk has a stable name only if it has a serial number.
    setup: |
      host# for node in {{nodes}}; do virsh detach-disk $node vdb --persistent; done
      host# for node in {{nodes}}; do virsh attach-disk $node /var/lib/libvirt/images/vdb.img vdb --serial sbd --mode shareable --cache none --persistent; done
    request:
      ko: 노드는 빈 공유 디스크 `/dev/vdb`에 쓴 메시지로 펜싱되어야 합니다.
      en: Nodes must be fenced by a message on the empty shared disk `/dev/vdb`.
    checks:
      - running: fence_sbd
      - each: nodes
        holds: size(machines.{{node}}.sbd.disks) == 1
        inEffect: true
        otherwise:
          ko: "{{node}}의 SBD가 그 디스크를 감시하지 않습니다."
          en: SBD on {{node}} isn't watching the disk.
      - each: nodes
        probe: {machine: '{{a}}', run: 'stonith_admin --list {{node}} | grep -v -e watchdog -e found'}
        otherwise:
          ko: "{{node}} 노드에 메시지를 쓰는 펜스 장치가 없습니다."
          en: "No fence device writes a message for {{node}}."
    prepare: |
      a# pcs stonith sbd device setup device={{sbdDisk}} --force
      a# pcs cluster stop --all # Precaution: Pacemaker should start with SBD already running.
      a# pcs stonith sbd enable device={{sbdDisk}} SBD_DELAY_START=yes
      a# pcs cluster start --all --wait=180
    solutions:
      - |
        a# pcs stonith create poison-pill fence_sbd devices={{sbdDisk}}
        a# pcs stonith disable fence-{{c}} --wait # Precaution: the test must use SBD.
        c# sync # Precaution: the test resets this node.
        a# pcs stonith fence {{c}} # Precaution: tests SBD while the old devices still exist.
        wait# 120
        a# for node in {{nodes}}; do pcs stonith delete fence-$node; done
      - |
        nodes# pcs stonith create sbd-{{node}} fence_sbd devices={{sbdDisk}} pcmk_host_list={{node}}
        a# for node in {{nodes}}; do pcs stonith delete fence-$node; done
