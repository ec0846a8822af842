topic: nfs
area: software
bases: [nfs]
title:
  ko: 예비 노드에 nfs-utils가 없습니다
  en: The spare node lacks nfs-utils
explanation:
  ko: "{{b}}에서 nfs-utils 패키지를 지웠습니다. nfsserver 에이전트는 남아 있지만 시작할 서버가 없습니다."
  en: nfs-utils was removed from {{b}}. The nfsserver agent is still there, but has no server to start.
breaks: [takeover]
needs: [repository]
change: b# dnf -y remove nfs-utils
latent: true
incident:
  symptom: down
  bases: [nfs]
  needs: [stop, storage, fencing, quorum, boot]
  do: b# pcs node standby {{a}}
  undo: b# pcs node unstandby {{a}}
  clues:
    - look: b# pcs status
      shows: "{{server}}.*[Nn]ot installed"
  log: "Result of start operation.*: (?!ok|OK)|Unexpected result|Preventing"
clues:
  - look: b# rpm -q nfs-utils
    shows: "[Nn]ot installed"
cure:
  - while: "!('nfs-utils' in machines.{{b}}.packages)"
    type: b# dnf -y install nfs-utils; pcs resource refresh {{server}}
