topic: fencing
area: fence-path
bases: [pair, san, drbd]
title:
  ko: 한 노드가 펜싱 네트워크에 닿지 못합니다
  en: A node can't reach the fencing network
explanation:
  ko: 쓰지 않는 인터페이스로 보고 {{b}}의 eth0을 내렸습니다. 펜스 장치의 주소 192.168.122.1에는 eth0으로만 닿을 수 있으므로 {{b}} 노드는 아무도 펜싱할 수 없습니다.
  en: >-
    eth0 of {{b}} was taken down because it seemed unused. It is the only way to the fence devices' address, 192.168.122.1,
    so {{b}} can't fence anybody.
breaks: [fencing, repository]
change: b# nmcli connection modify eth0 connection.autoconnect no; nmcli connection down eth0
latent: true
incident:
  symptom: down
  bases: [pair]
  needs: [quorum, boot, takeover, storage]
  do: 'fault# {kind: power, machine: "{{a}}", action: freeze}'
  clues:
    - look: b# pcs status
      shows: "{{a}}: UNCLEAN"
  log: will be fenced|Operation .* targeting|giving up|No fence device|Unable to connect
clues:
  - look: b# ping -c1 -W1 192.168.122.1
    shows: unreachable|100% packet loss
  - look: b# nmcli device
    shows: eth0.*disconnected
cure:
  - while: machines.{{b}}.running && size(machines.{{b}}.addresses.eth0) == 0
    type: >-
      b# nmcli connection modify eth0 connection.autoconnect yes; nmcli connection up eth0; pcs resource cleanup
