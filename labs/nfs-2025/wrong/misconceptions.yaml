- common: mount-only-colocated
  explains: [mounted]
  attempts:
    - without: constraint order

- common: address-before-export
  when: >-
    size(resources('exportfs')) > 0 && resources('IPaddr2').exists(r, waitsFor('exportfs', r.id))
  explains: [address-last, weaknesses]
  attempts:
    - replace:
        250 --group nfs_group: 250 --group nfs_group --before nfs_exports

- when: >-
    ['node1', 'node2', 'node3'].exists(n, file(n, '/etc/exports').matches(r'(?m)^[ \t]*"?/home/nfs_directory([/"\s]|$)'))
  ko: >-
    단일 서버에서는 `/etc/exports`로 디렉터리를 내보냅니다.
    그러나 이 파일은 노드마다 따로 있고, 클러스터는 여기에 적힌 내보내기를 옮기지도 감시하지도 않습니다.
    그 줄을 지우고 `exportfs` 리소스로만 내보내십시오.
  en: >-
    On a single server, `/etc/exports` says what is shared.
    But each node has its own, and the cluster neither moves nor watches the exports in it.
    Remove the line, and export only with an `exportfs` resource.
  explains: [export]
  attempts:
    - without: nfs_exports
      append: node1# echo '/home/nfs_directory/nfs_data 192.168.90.0/24(rw,sync)' >> /etc/exports
