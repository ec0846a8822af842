topic: membership
area: cluster-network
bases: [web]
title:
  ko: 클러스터 인터페이스가 부팅할 때 올라오지 않습니다
  en: The cluster interface doesn't come up at boot
explanation:
  ko: "{{c}}의 eth1 연결은 autoconnect가 꺼져 있습니다. 재부팅하면 클러스터 네트워크의 주소가 없어 다른 노드와 통신하지 못합니다."
  en: >-
    The connection eth1 of {{c}} has autoconnect off. After a reboot the node has no address on the cluster network, and can't
    reach the others.
breaks: [boot]
change: c# nmcli connection modify eth1 connection.autoconnect no
latent: true
incident:
  symptom: degraded
  needs: [fencing, quorum, boot]
  do: 'fault# {kind: power, machine: "{{c}}", action: reset}'
  clues:
    - look: a# pcs status nodes
      shows: "Offline: {{c}}"
  log: A processor failed|state is now lost|network interface is down|failed to .*bind
clues:
  - look: c# nmcli -f NAME,AUTOCONNECT connection
    shows: eth1 +no
cure:
  - while: file('{{c}}', '/etc/NetworkManager/system-connections/eth1.nmconnection').contains('autoconnect=false')
    type: >-
      c# nmcli connection modify eth1 connection.autoconnect yes; nmcli connection up eth1; pcs cluster start --wait=120
