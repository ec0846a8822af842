topic: nfs
area: client-path
bases: [nfs]
title:
  ko: 내보내기가 다른 네트워크만 허용합니다
  en: The export admits the wrong network
explanation:
  ko: >-
    {{export}} 리소스의 clientspec을 클러스터 네트워크({{heartbeat}}.0/24)로 바꾸었습니다. 리소스는 모두 정상이지만 {{public}}.0/24의 클라이언트는 거부됩니다.
  en: >-
    The clientspec of {{export}} was changed to the cluster network, {{heartbeat}}.0/24. All resources run, but the clients in
    {{public}}.0/24 are refused.
incident:
  symptom: down
  needs: [stop]
  do: a# pcs resource update {{export}} clientspec={{heartbeat}}.0/24
  log: "Actions: Restart +{{export}}|exporting"
clues:
  - look: client# mount -o soft,retry=0 {{address}}:/ /mnt
    shows: mount.nfs
  - look: a# exportfs -v
    shows: "{{heartbeat}}.0/24"
cure:
  - while: resources('exportfs clientspec={{heartbeat}}.0/24').size() > 0
    type: b# pcs resource update {{export}} clientspec={{public}}.0/24
