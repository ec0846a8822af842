skill: fencing
minutes: 6
bases: [web]
title:
  ko: 모든 노드에 펜싱 구성하기
  en: Complete the fencing
hint:
  ko: 남아 있는 펜스 장치의 설정과, 펜싱의 동작을 정하는 클러스터 속성을 확인하십시오.
  en: Look at the fence device that exists, and at the cluster property that says what fencing does.
explanation:
  ko: >-
    노드마다 그 노드를 올바른 가상 머신에 대응시키는 장치가 있어야 합니다. 펜싱된 노드가 재부팅될지 꺼져 있을지는 stonith-action이나 장치의
    pcmk_reboot_action이 정합니다. 새 장치는 노드를 실제로 펜싱해서 시험합니다.
    토큰 타임아웃이 지나기 전에 부팅을 마친 노드는 오프라인으로 남을 수 있으므로, 다음 노드를 시험하기 전에 그 노드의 클러스터를 시작합니다.
  en: >-
    Every node needs a device that maps it to the right virtual machine. Whether a fenced node reboots or stays off is set by
    stonith-action, or by a device's pcmk_reboot_action. Test each new device by fencing its node.
    A node that boots within the token timeout can stay offline, so start its cluster before you test the next one.
source: Pacemaker Explained, Configuring Fencing
touches: [fence-devices, fenced-nodes]
values:
  login: ['ip=192.168.122.1 username=root password={{password}}']
setup: a# pcs stonith delete fence-{{b}}; pcs stonith delete fence-{{c}}
mayChange: [resource fence-*, property stonith-action, property stonith-timeout]

request:
  ko: 전임자가 펜싱을 구성하다 말았습니다. 클러스터가 하이퍼바이저를 통해 모든 노드를 펜싱할 수 있게 하십시오. 가상 머신의 이름은 노드의 이름과 같습니다.
  en: >-
    Your predecessor left the fencing half done. The cluster must be able to fence every node through the hypervisor, where the
    virtual machines have the nodes' names.
checks:
  - fenceable: all
  - holds: size(resources('stonith')) <= size(machines.{{a}}.cluster.nodes)
    otherwise:
      ko: "요청에 필요 없는 펜스 장치가 있습니다."
      en: "There are more fence devices than the request needs."
  - running: stonith

requirements:
  - id: come-back
    setup: a# pcs property set stonith-action=off
    request:
      ko: 밤에는 근무자가 없으므로, 멈춘 노드는 펜싱된 뒤 저절로 다시 합류해야 합니다.
      en: Nobody is on duty at night, so a node that hangs must rejoin by itself once it has been fenced.
    checks:
      - part: action
        each: nodes
        after: &hang |
          fault# {kind: power, machine: "{{node}}", action: freeze}
          wait# 150
        holds: machines.{{node}}.running && size(machines.{{node}}.cluster.online) == 3
        otherwise:
          ko: "{{node}} 노드가 멈추고 150초가 지나도 다시 합류하지 않았습니다."
          en: 150 s after {{node}} hung, it hadn't rejoined.
    solutions:
      - |
        a# for node in {{b}} {{c}}; do pcs stonith create fence-$node fence_virsh {{login}} pcmk_host_map=$node:$node; done
        a# pcs property set stonith-action=reboot
        others# sync # Precaution: the tests reset these nodes.
        a# pcs stonith fence {{b}} # Precaution: tests the new device.
        wait# 90
        a# pcs cluster start {{b}} --wait=120 # Precaution: a node that boots within the token timeout stays offline.
        a# pcs stonith fence {{c}} # Precaution: tests the new device.
        wait# 90
        a# pcs cluster start {{c}} --wait=120 # Precaution: a node that boots within the token timeout stays offline.
      - |
        a# pcs stonith create rest fence_virsh {{login}} pcmk_host_list={{b}},{{c}}
        a# pcs property set stonith-action=
    mistake: a# pcs stonith create rest fence_virsh {{login}} 'pcmk_host_map={{b}}:{{c}};{{c}}:{{b}}'; pcs property set stonith-action=

  - id: stay-off
    request:
      ko: 펜싱된 노드는 누군가 점검할 때까지 꺼져 있어야 합니다.
      en: A fenced node must stay switched off until somebody has examined it.
    checks:
      - part: action
        each: nodes
        after: *hang
        probe: {machine: host, run: 'virsh domstate {{node}}', shows: shut off}
        otherwise:
          ko: "{{node}} 노드가 멈추고 150초가 지났을 때 꺼져 있지 않았습니다."
          en: 150 s after {{node}} hung, it wasn't switched off.
    solutions:
      - |
        a# for node in {{b}} {{c}}; do pcs stonith create fence-$node fence_virsh {{login}} pcmk_host_map=$node:$node; done
        others# sync # Precaution: the tests reset these nodes.
        a# pcs stonith fence {{b}} # Precaution: tests the new device.
        wait# 90
        a# pcs cluster start {{b}} --wait=120 # Precaution: a node that boots within the token timeout stays offline.
        a# pcs stonith fence {{c}} # Precaution: tests the new device.
        wait# 90
        a# pcs cluster start {{c}} --wait=120 # Precaution: a node that boots within the token timeout stays offline.
        a# pcs property set stonith-action=off
      - a# pcs stonith update fence-{{a}} 'pcmk_host_map={{a}}:{{a}};{{b}}:{{b}};{{c}}:{{c}}' pcmk_reboot_action=off
    mistake: a# pcs stonith create rest fence_virsh {{login}} pcmk_host_list={{b}},{{c}} pcmk_reboot_action=off
