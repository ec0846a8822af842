topic: fencing
area: split
bases: [pair, nfs]
title:
  ko: 펜싱된 노드가 부팅하여 상대를 펜싱합니다
  en: A fenced node would boot and fence the survivor
explanation:
  ko: 한 노드만으로도 시작할 수 있게 wait_for_all을 껐습니다. 네트워크가 갈라진 동안 펜싱된 노드가 부팅하면 곧바로 쿼럼을 얻어 살아남은 노드를 펜싱하고, 이것이 반복됩니다.
  en: >-
    wait_for_all was switched off so that one node could start alone. During a split, the fenced node would boot, have quorum at
    once and fence the survivor, over and over.
breaks: [quorum, fencing]
needs: [boot, stop]
change: a# pcs cluster stop --all; pcs quorum update wait_for_all=0; pcs cluster start --all --wait=120
latent: true
clues:
  - look: b# pcs quorum config
    shows: "wait_for_all: 0"
cure:
  - while: "file('{{b}}', '/etc/corosync/corosync.conf').contains('wait_for_all: 0')"
    type: b# pcs cluster stop --all; pcs quorum update wait_for_all=1; pcs cluster start --all --wait=120
