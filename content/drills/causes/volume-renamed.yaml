topic: lvm
area: parameters
bases: [san, nfs]
title:
  ko: 논리 볼륨의 이름이 바뀌었습니다
  en: The logical volume was renamed
explanation:
  ko: >-
    {{fs}} 리소스를 잠시 중지하고 논리 볼륨의 이름을 {{lv}}_v2로 바꾸었지만 리소스는 옛 경로를 가리킵니다. 그 장치가 없으므로 어느 노드에서도 다시 시작하지 못합니다.
  en: >-
    While {{fs}} was stopped, the logical volume was renamed to {{lv}}_v2. The resource still has the old path, so it can't start
    again on any node.
breaks: [storage]
incident:
  symptom: down
  needs: [stop, takeover]
  do: a# pcs resource disable {{fs}} --wait; lvrename {{vg}} {{lv}} {{lv}}_v2; pcs resource enable {{fs}}
  log: "Result of start operation.*: (?!ok|OK)|Unexpected result|Preventing|Couldn't find device"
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
