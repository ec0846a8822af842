- common: mount-only-colocated
  explains: [mounted]
  attempts:
    - without: constraint order

- when: >-
    [resources('Filesystem').filter(r, 'httpd_group' in r.parents)].exists(mounts, size(mounts) > 0
    && [httpd(runs('httpd_group'), parameter('heartbeat:apache', 'configfile')).documentRoots].exists(roots,
    size(roots) > 0 && roots.all(root, mounts.all(r, !inside(root, r.parameters.directory)))))
  ko: >-
    그룹이 볼륨을 마운트하면 페이지도 그룹과 함께 옮겨질 것 같습니다.
    그러나 Apache는 문서 루트에서 페이지를 읽는데, 문서 루트가 그 볼륨에 있지 않습니다.
    볼륨을 문서 루트에 마운트하고 페이지를 그곳에 두십시오.
  en: >-
    With a volume in the group, the pages seem to move with it.
    But Apache reads them from its document root, which isn't on that volume.
    Mount the volume on the document root, and put the page there.
  explains: [page]
  attempts:
    - from: wrong/local-page.sh

- common: unlabelled-pages
  explains: [page]
  attempts:
    - without: restorecon

- when: >-
    !same(option('symmetric-cluster'), 'false') && ['node1', 'node3'].all(n, preference(n, 'httpd_group') > 0)
    && ['httpd_group', 'ha_lvm_group'].all(group, preference('node2', group) >= 0)
  ko: >-
    node1과 node3을 선호하게 하면 node2는 제외될 것 같습니다.
    그러나 선호는 노드의 순위만 정하므로, node2만 남으면 클러스터는 그곳을 사용합니다.
    그룹을 node2에서 금지하십시오.
  en: >-
    Preferring node1 and node3 seems to rule out node2.
    But a preference only ranks the nodes, so the cluster uses node2 when it is the last.
    Ban the group from node2.
  explains: [nodes, review]
  attempts:
    - replace:
        avoids node2.example.com: prefers node1.example.com=100 node3.example.com=50
        apache statusurl=http://127.0.0.1/server-status: systemd:httpd
      append: |
        node2# dnf -y install httpd
        node2# pcs resource refresh
