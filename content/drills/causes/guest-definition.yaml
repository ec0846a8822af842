topic: guests
area: guests
edition: 5
bases: [guest]
title:
  ko: 예비 노드의 게스트 정의에 없는 디스크가 적혀 있습니다
  en: The spare node's definition of the guest names a missing disk
explanation:
  ko: "{{b}}의 XML 파일에는 게스트의 예전 디스크가 적혀 있습니다. 마이그레이션은 실행 중인 정의를 가져가므로 성공하지만, 그 노드에서 게스트를 부팅할 수는 없습니다."
  en: The XML file on {{b}} names the guest's former disk. A migration works, because it carries the running definition along, but the guest can't boot on that node.
breaks: [takeover]
change: b# sed -i 's,{{disk}},/dev/{{vg}}/old,' /etc/pacemaker/{{group}}.xml
latent: true
incident:
  symptom: down
  needs: [stop, boot]
  do: b# pcs node standby {{a}}; crm_resource --wait; virsh shutdown {{group}}
  undo: b# pcs node unstandby {{a}}
  clues:
    - look: b# pcs status
      shows: Failed to start virtual domain
  log: Failed to start virtual domain|Cannot access storage
clues:
  - look: b# grep 'source dev' /etc/pacemaker/{{group}}.xml
    shows: /dev/{{vg}}/old
cure:
  - while: file('{{b}}', '/etc/pacemaker/{{group}}.xml').contains('/old')
    type: b# scp {{a}}:/etc/pacemaker/{{group}}.xml /etc/pacemaker/; pcs resource cleanup
