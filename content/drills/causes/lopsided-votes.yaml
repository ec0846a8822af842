topic: quorum
area: quorum
bases: [web]
title:
  ko: 한 노드가 과반수의 표를 가집니다
  en: One node has most of the votes
explanation:
  ko: "{{a}} 노드의 quorum_votes가 3이어서 다섯 표 가운데 세 표를 가집니다. 이 노드가 없어지면 나머지 두 노드는 쿼럼이 없어 펜싱도 페일오버도 하지 못합니다."
  en: >-
    With quorum_votes 3, {{a}} has three of five votes. Without it the other two nodes lack quorum, and can neither fence it nor
    take over.
breaks: [quorum]
needs: [boot, stop]
change: >-
  a# pcs cluster stop --all; sed -i '/name: {{a}}$/a\        quorum_votes: 3' /etc/corosync/corosync.conf; pcs cluster sync; pcs
  cluster start --all --wait=120
latent: true
clues:
  - look: b# corosync-quorumtool -s
    shows: "Expected votes: +5"
cure:
  - while: "file('{{b}}', '/etc/corosync/corosync.conf').contains('quorum_votes: 3')"
    type: >-
      b# pcs cluster stop --all; sed -i /quorum_votes/d /etc/corosync/corosync.conf; pcs cluster sync; pcs cluster start --all
      --wait=120
