topic: lvm
area: parameters
bases: [san, nfs]
title:
  ko: 논리 볼륨의 이름이 바뀌었습니다
  en: The logical volume was renamed
explanation:
  ko: 논리 볼륨의 이름을 {{lv}}_v2로 바꾸었지만 {{fs}} 리소스는 옛 경로를 가리킵니다. 마운트된 동안에는 문제가 없다가 다음 시작에서 실패했습니다.
  en: >-
    The logical volume was renamed to {{lv}}_v2, but {{fs}} still has the old path. That did no harm while it was mounted, and
    failed at the next start.
breaks: [storage]
incident:
  symptom: down
  needs: [stop, takeover]
  do: a# pcs resource disable {{fs}} --wait; lvrename {{vg}} {{lv}} {{lv}}_v2; pcs resource enable {{fs}}
  log: "Result of start operation.*: (?!ok)|Unexpected result|Preventing|Couldn't find device"
clues:
  - look: b# pcs status
    shows: Couldn't find device
  - look: b# lvs --foreign
    shows: "{{lv}}_v2"
cure:
  - while: >-
      resources('Filesystem device={{device}}').size() > 0 && cib('{{b}}', "//nvpair[@name='fail-count-{{fs}}#start_0']")
    type: b# pcs resource update {{fs}} device={{device}}_v2; pcs resource cleanup
wrong:
  new-volume: >-
    b# pcs resource disable {{group}} --wait; vgchange -y --config 'local/extra_system_ids=["{{a}}.example.com"]' --systemid
    {{b}}.example.com {{vg}}; lvremove -y {{vg}}; lvcreate -y -l 100%FREE -n {{lv}} {{vg}}; mkfs.xfs -f {{device}}; vgchange -an
    {{vg}}; pcs resource enable {{group}}; pcs resource cleanup
