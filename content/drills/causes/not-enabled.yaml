topic: membership
area: boot
bases: [web, san, nfs, gfs2]
title:
  ko: 부팅할 때 클러스터가 시작되지 않습니다
  en: The cluster doesn't start at boot
explanation:
  ko: "{{c}}에서 corosync와 pacemaker가 부팅할 때 시작되지 않습니다. 재부팅한 노드는 누군가 직접 시작할 때까지 클러스터 밖에 남습니다."
  en: >-
    corosync and pacemaker aren't enabled on {{c}}. After a reboot the node stays outside the cluster until somebody starts them.
breaks: [boot]
change: c# pcs cluster disable
latent: true
incident:
  symptom: degraded
  bases: [web]
  needs: [fencing, quorum, boot]
  do: 'fault# {kind: power, machine: "{{c}}", action: reset}'
  clues:
    - look: a# pcs status nodes
      shows: "Offline: {{c}}"
  log: A processor failed|state is now lost|was terminated
clues:
  - look: c# systemctl is-enabled corosync pacemaker
    shows: disabled
cure:
  - while: "!machines.{{c}}.units.pacemaker.enabled"
    type: c# pcs cluster enable; pcs cluster start --wait=120
