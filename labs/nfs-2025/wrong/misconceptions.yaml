- common: mount-only-colocated
  explains: [mounted]
  attempts:
    - without: constraint order

- common: address-before-export
  when: >-
    size(resources('exportfs')) > 0 && resources('IPaddr2').exists(r, waitsFor('exportfs', r.id))
  explains: [address-last]
  attempts:
    - replace:
        250 --group nfs_group: 250 --group nfs_group --before nfs_exports
