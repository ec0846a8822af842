- when: machines.node1.cluster.name in ['PRsite', 'DRsite'] && machines.node1.cluster.nodes.exists(name, name.startsWith('node3'))
  ko: >-
    두 사이트를 한 클러스터로 묶으면 페일오버가 저절로 될 것 같습니다.
    그러나 한 사이트를 잃으면 남은 쪽은 표가 절반뿐이어서 쿼럼이 없습니다.
    사이트마다 클러스터를 따로 만드십시오.
  en: >-
    One cluster over both sites seems to give failover for free.
    But when a site is lost, the other has only half of the votes, and no quorum.
    Make each site a cluster of its own.
  explains: [clusters]
  attempts:
    - from: wrong/one-cluster.sh

- common: sites-swapped
  explains: [roles]
  attempts:
    - from: wrong/swapped.sh
