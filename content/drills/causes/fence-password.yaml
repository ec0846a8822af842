topic: fencing
area: fence-devices
bases: [web, pair, san, nfs, gfs2, drbd]
title:
  ko: 펜스 장치의 암호가 옛것입니다
  en: The fence devices have an old password
explanation:
  ko: >-
    하이퍼바이저의 root 암호가 바뀌었지만 펜스 장치에는 옛 암호가 남았습니다. 펜싱이 성공하기 전에는 응답 없는 노드의 리소스를 옮기지 않습니다. 새 암호는 {{client}}의 /root/passwords에 있습니다.
  en: >-
    The hypervisor's root password was changed, and the fence devices kept the old one. The resources of a silent node aren't
    recovered until it has been fenced. The new password is in /root/passwords on {{client}}.
breaks: [fencing]
change: |
  host# echo root:{{newPassword}} | chpasswd
  client# sed -i s/{{password}}/{{newPassword}}/ /root/passwords
latent: true
incident:
  symptom: down
  bases: [web, pair]
  needs: [quorum, boot, takeover, storage]
  do: 'fault# {kind: power, machine: "{{a}}", action: freeze}'
  clues:
    - look: b# pcs status
      shows: "{{a}}: UNCLEAN"
  log: will be fenced|Operation .* targeting|giving up|No fence device|Unable to connect
clues:
  - look: b# fence_virsh -a 192.168.122.1 -l root -p {{password}} -o list
    shows: Unable to connect/login
  - look: client# cat /root/passwords
    shows: "{{newPassword}}"
cure:
  - while: resources('fence_virsh password={{password}}').size() > 0
    type: b# for node in {{nodes}}; do pcs stonith update fence-$node password={{newPassword}}; done
wrong:
  confirm: b# pcs stonith confirm {{a}} --force; sleep 90
