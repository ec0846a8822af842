topic: drbd
area: replication
bases: [drbd]
title:
  ko: DRBD가 스플릿 브레인으로 끊어져 있습니다
  en: DRBD is disconnected after a split brain
explanation:
  ko: >-
    백업을 시험하느라 {{b}}에서 복제를 끊고 사본을 마운트하여 썼습니다. 양쪽이 따로 바뀌었으므로 DRBD는 다시 연결하지 않습니다. 서비스의 데이터는 {{a}}에 있으므로 {{b}}의 변경을 버려야 합니다.
  en: >-
    To test a backup, replication was cut on {{b}}, and its copy was mounted and written to. Both sides have changed, so DRBD
    refuses to reconnect. The service's data is on {{a}}: the changes of {{b}} must be discarded.
breaks: [storage, takeover]
change: >
  a# pcs resource unmanage mirror-clone --monitor

  b# drbdadm disconnect {{lv}}; drbdadm primary --force {{lv}}; mount {{device}} /mnt; echo restored > /mnt/records.txt; umount
  /mnt; drbdadm secondary {{lv}}

  a# date > {{directory}}/updated.txt; sync

  b# drbdadm connect {{lv}}; sleep 15; pcs resource manage mirror-clone --monitor
latent: true
clues:
  - look: b# drbdadm status
    shows: StandAlone
  - look: b# dmesg | grep -i split
    shows: Split-Brain detected
cure:
  - while: size(machines.{{b}}.drbd.standAlone) > 0
    type: b# drbdadm connect --discard-my-data {{lv}}
  - while: size(machines.{{a}}.drbd.standAlone) > 0
    type: a# drbdadm connect {{lv}}
wrong:
  wrong-side: >
    a# pcs resource disable {{group}} --wait; pcs resource unmanage mirror-clone --monitor; drbdadm secondary {{lv}}; drbdadm
    connect --discard-my-data {{lv}}

    b# drbdadm connect {{lv}}; sleep 30; pcs resource manage mirror-clone --monitor; pcs resource enable {{group}}
