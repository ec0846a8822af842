topic: iscsi
area: target
bases: [san]
title:
  ko: 타깃이 부팅할 때 설정을 읽지 않습니다
  en: The target doesn't restore its configuration at boot
explanation:
  ko: "{{store}}에서 target.service가 부팅할 때 시작되지 않습니다. 재부팅하면 설정이 저장되어 있어도 타깃과 LUN이 하나도 없습니다."
  en: >-
    target.service isn't enabled on {{store}}. After a reboot it has no targets and no LUNs, although their configuration is saved.
breaks: [storage]
change: store# systemctl disable target
latent: true
incident:
  symptom: down
  needs: [quorum, boot, takeover]
  do: |
    fault# {kind: power, machine: "{{store}}", action: reset}
    fault# {kind: power, machine: "{{a}}", action: reset}
    fault# {kind: power, machine: "{{b}}", action: reset}
  undo: nodes# iscsiadm -m node --login; sleep 5; pcs resource cleanup
  clues:
    - look: b# iscsiadm -m session
      shows: No active sessions
    - look: store# targetcli ls /iscsi
      shows: "Targets: 0"
  log: >-
    Result of start operation.*: (?!ok|OK)|Unexpected result|Preventing|Connection refused|cannot make a connection
clues:
  - look: store# systemctl is-enabled target
    shows: disabled
cure:
  - while: "!machines.{{store}}.units.target.enabled"
    type: store# systemctl enable --now target
