topic: quorum
area: quorum
bases: [pair, nfs]
title:
  ko: 두 노드 클러스터에 two_node가 없습니다
  en: A cluster of two lacks two_node
explanation:
  ko: corosync.conf를 손으로 고치면서 two_node가 빠졌습니다. 두 표의 과반수는 두 표이므로, 한 노드만 없어져도 남은 노드가 쿼럼을 잃습니다.
  en: >-
    two_node was lost when corosync.conf was edited by hand. The majority of two votes is two, so the loss of either node costs
    the other its quorum.
breaks: [quorum]
needs: [boot, stop]
change: >-
  a# pcs cluster stop --all; sed -i /two_node/d /etc/corosync/corosync.conf; pcs cluster sync; pcs cluster start --all --wait=120
latent: true
clues:
  - look: b# corosync-quorumtool -s
    shows: "Quorum: +2"
cure:
  - while: "!file('{{b}}', '/etc/corosync/corosync.conf').contains('two_node')"
    type: >-
      b# pcs cluster stop --all; sed -i '/provider: corosync_votequorum/a\    two_node: 1' /etc/corosync/corosync.conf; pcs
      cluster sync; pcs cluster start --all --wait=120
