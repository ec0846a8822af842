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
