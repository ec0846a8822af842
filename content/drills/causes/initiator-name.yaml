topic: iscsi
area: initiator
bases: [san]
title:
  ko: 이니시에이터 이름이 ACL과 다릅니다
  en: An initiator's name isn't in the ACL
explanation:
  ko: >-
    {{b}}의 /etc/iscsi/initiatorname.iscsi가 설치 기본값으로 덮어써졌습니다. 지금의 세션은 유지되지만, 다음 부팅부터 타깃이 로그인을 거부하여 노드에 디스크가 없게 됩니다.
  en: >-
    /etc/iscsi/initiatorname.iscsi on {{b}} was overwritten with a default name. Its sessions go on, but from the next boot the
    target refuses its login and the node has no disk.
breaks: [storage]
change: b# echo InitiatorName=iqn.1994-05.com.redhat:5c1f0e7a92b4 > /etc/iscsi/initiatorname.iscsi
latent: true
clues:
  - look: b# cat /etc/iscsi/initiatorname.iscsi
    shows: com\.redhat
cure:
  - while: file('{{b}}', '/etc/iscsi/initiatorname.iscsi').contains('redhat')
    type: b# echo InitiatorName={{iqn}}:{{b}} > /etc/iscsi/initiatorname.iscsi
