topic: iscsi
area: initiator
bases: [san]
title:
  ko: 부팅할 때 타깃에 로그인하지 않습니다
  en: A node doesn't log in to the target at boot
explanation:
  ko: "{{b}}의 iSCSI 노드 레코드가 node.startup=manual입니다. 재부팅하면 세션이 없으므로 그 노드는 볼륨 그룹을 찾지 못합니다."
  en: >-
    The iSCSI node records of {{b}} have node.startup=manual. After a reboot it has no session, and can't find the volume group.
breaks: [storage]
change: b# iscsiadm -m node -o update -n node.startup -v manual
latent: true
clues:
  - look: b# iscsiadm -m node -o show | grep node.startup
    shows: manual
cure:
  - while: machines.{{b}}.running && !machines.{{b}}.initiator.automatic
    type: b# iscsiadm -m node -o update -n node.startup -v automatic
