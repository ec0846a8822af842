skill: fencing
minutes: 5
bases: [web, pair]
title:
  ko: 운영 중에 펜스 장치의 로그인 바꾸기
  en: Change the fence devices' login in service
hint:
  ko: 펜스 에이전트의 파라미터 설명을 읽어 보십시오. 장치는 어느 노드에서든 실행될 수 있습니다.
  en: Read the fence agent's list of parameters. Any node may have to run a device.
explanation:
  ko: 펜스 장치는 서비스에 영향 없이 바꿀 수 있지만, 빠뜨린 장치는 펜싱할 때에야 드러납니다.
  en: Fence devices can be changed without touching the service, but one that was missed shows only when it has to fence.
source: fence_virsh(8)
touches: [fence-devices]
mayChange: [fence-* parameter passw*, fence-* parameter identity_file, fence-* parameter ssh*, fence-* parameter *_timeout]
checks:
  - fenceable: all
  - each: nodes
    after: |
      a# pcs node standby --all; pcs node unstandby {{node}}
      wait# 40
    running: stonith
    otherwise:
      ko: "{{node}}에서 시작되지 않는 펜스 장치가 있습니다."
      en: A fence device didn't start on {{node}}.
  - holds: size(resources('stonith')) <= size(machines.{{a}}.cluster.nodes)
    otherwise:
      ko: "요청에 필요 없는 펜스 장치가 있습니다."
      en: "There are more fence devices than the request needs."

requirements:
  - id: new-address
    mayChange: [fence-* parameter ip*]
    request:
      ko: 하이퍼바이저의 관리 주소 192.168.122.1은 곧 없어집니다. 모든 펜스 장치가 {{public}}.1 주소를 쓰게 하십시오. 모든 노드가 계속 모든 장치를 실행할 수 있어야 합니다.
      en: The hypervisor's address 192.168.122.1 is being retired. Make all fence devices use {{public}}.1 instead. Every node must still be able to run every device.
    live: &moved size(resources('stonith')) > 0 && resources('stonith').all(r, same(parameter(r.id, 'ip'), '{{public}}.1'))
    checks:
      - holds: *moved
        otherwise:
          ko: "{{public}}.1 주소를 쓰지 않는 펜스 장치가 있습니다."
          en: A fence device doesn't use {{public}}.1.
      - fenceable: {node: all, despite: {kind: link, network: default, from: host, cut: true}}
        otherwise:
          ko: 192.168.122.1 경로를 끊자 펜싱이 실패했습니다.
          en: Fencing failed with the path to 192.168.122.1 cut.
    solutions:
      - a# for node in {{nodes}}; do pcs stonith update fence-$node ip={{public}}.1; done
      - nodes# crm_resource -r fence-{{node}} -p ip -v {{public}}.1
    mistake: a# pcs stonith update fence-{{a}} ip={{public}}.1

  - id: hidden-password
    explanation:
      ko: password_script나 SSH 키를 쓰면 암호가 CIB에 남지 않으며, 그 파일은 모든 노드에 있어야 합니다.
      en: password_script or an SSH key keeps the password out of the CIB, and every node then needs that file.
    request:
      ko: >-
        감사에서 하이퍼바이저의 암호가 클러스터 설정에 그대로 보인다는 지적을 받았습니다. 펜스 장치의 파라미터에서 암호를 없애십시오. 모든 노드가 계속 모든
        장치를 쓸 수 있어야 합니다.
      en: >-
        An audit found the hypervisor's password in the cluster's configuration. Take it out of the fence devices' parameters. Every
        node must still be able to use every device.
    live: &hidden size(resources('stonith')) > 0 && resources('stonith').all(r, r.parameters.all(name, !r.parameters[name].contains('{{password}}')))
    checks:
      - holds: *hidden
        otherwise:
          ko: 펜스 장치의 파라미터에 아직 암호가 있습니다.
          en: The password is still in a fence device's parameters.
      - holds: >-
          !cib('{{a}}', "//configuration//*[contains(@value, '{{password}}') or contains(@description, '{{password}}')]")
        otherwise:
          ko: "클러스터 설정의 다른 곳에 암호가 있습니다."
          en: "The password is elsewhere in the cluster's configuration."
    solutions:
      - |
        nodes# install -m 700 /dev/null /root/fence-password
        nodes# printf '#!/bin/sh\necho {{password}}\n' > /root/fence-password
        a# for node in {{nodes}}; do pcs stonith update fence-$node password= password_script=/root/fence-password; done
      - |
        nodes# dnf -y install sshpass
        nodes# ssh-keygen -q -t ed25519 -N '' -f /root/.ssh/id_ed25519
        nodes# sshpass -p {{password}} ssh-copy-id -o StrictHostKeyChecking=no 192.168.122.1
        a# for node in {{nodes}}; do pcs stonith update fence-$node password= identity_file=/root/.ssh/id_ed25519; done
    mistake: |
      a# printf '#!/bin/sh\necho {{password}}\n' > /root/fence-password; chmod 700 /root/fence-password
      a# for node in {{nodes}}; do pcs stonith update fence-$node password= password_script=/root/fence-password; done
