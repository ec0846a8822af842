topic: gfs2
area: gfs2
bases: [gfs2]
title:
  ko: GFS2가 다른 클러스터의 이름을 가집니다
  en: GFS2 has another cluster's name
explanation:
  ko: 파일 시스템의 잠금 테이블이 staging:{{lv}}로 바뀌었습니다. 콜론 앞의 이름이 클러스터 이름({{cluster}})과 다르면 어느 노드도 마운트할 수 없습니다.
  en: >-
    The file system's lock table was changed to staging:{{lv}}. Unless the part before the colon is the cluster's name,
    {{cluster}}, no node can mount it.
breaks: [storage]
incident:
  symptom: down
  needs: [stop]
  do: >-
    a# pcs resource disable {{fs}} --wait; tunegfs2 -o locktable=staging:{{lv}} {{device}}; pcs resource enable {{fs}}
  log: cluster name|Couldn't mount|Unexpected result
clues:
  - look: b# pcs status
    shows: Couldn't mount
  - look: "b# dmesg | grep -e dlm: -e gfs2:"
    shows: staging
cure:
  - while: cib('{{b}}', "//nvpair[@name='fail-count-{{fs}}#start_0']")
    type: >-
      b# vgchange --lock-start {{vg}}; lvchange -asy {{device}}; tunegfs2 -o locktable={{cluster}}:{{lv}} {{device}}; lvchange -an
      {{device}}; pcs resource cleanup
