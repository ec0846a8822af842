topic: gfs2
area: gfs2
bases: [gfs2]
title:
  ko: GFS2의 저널이 노드 수보다 적습니다
  en: GFS2 has fewer journals than nodes
explanation:
  ko: 파일 시스템을 다시 만들고 백업을 복원할 때 저널을 두 개만 만들었습니다. 마운트하는 노드마다 저널이 하나씩 필요하므로 세 번째 노드는 마운트하지 못합니다.
  en: >-
    The file system was re-created with only two journals, and restored from a backup. Each node that mounts it needs a journal,
    so the third node can't.
breaks: [storage]
incident:
  symptom: degraded
  needs: [stop, takeover]
  do: >
    a# cp {{directory}}/records.txt /tmp; pcs resource disable {{fs}} --wait; mkfs.gfs2 -O -j2 -p lock_dlm -t {{cluster}}:{{lv}}
    {{device}}

    a# mount {{device}} /mnt; mv /tmp/records.txt /mnt; chcon -R -t httpd_sys_content_t /mnt; umount /mnt; pcs resource enable {{fs}}
  log: no free journals|Too many|Couldn't mount|Unexpected result
clues:
  - look: b# pcs status
    shows: Couldn't mount
  - look: >-
      b# for node in {{nodes}}; do sshpass -p centos ssh -o StrictHostKeyChecking=no $node gfs2_edit -p jindex {{device}}
      2>/dev/null && break; done
    shows: journal\d
    lacks: journal2
cure:
  - while: cib('{{b}}', "//nvpair[@name='fail-count-{{fs}}#start_0']")
    type: >-
      b# for node in {{nodes}}; do sshpass -p centos ssh -o StrictHostKeyChecking=no $node gfs2_jadd -j1 {{directory}} && break;
      done; pcs resource cleanup
