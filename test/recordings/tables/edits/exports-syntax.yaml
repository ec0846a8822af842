about: "`/etc/exports`, as `exportfs` reads it."
nodes: [node1]
kernels: true
files:
  /root/good: |
    /srv/share 192.168.90.0/24(rw,sync,no_root_squash,no_subtree_check)
setup: |
  node1$ mkdir -p /srv/share /srv/other
before: |
  node1$ cp /root/good /etc/exports; : > /var/lib/nfs/etab; rm -rf /etc/exports.d
looks:
  apply: {on: node1, run: exportfs -ra}
  table: {on: node1, run: exportfs -v}
rows:
  space-before-options:
    steps: |
      node1$ sed -i 's/(/ (/' /etc/exports
  space-in-options:
    steps: |
      node1$ sed -i 's/,sync/, sync/' /etc/exports
  no-space-after-path:
    steps: |
      node1$ sed -i 's/ //' /etc/exports
  no-options:
    steps: |
      node1$ sed -i 's/(.*//' /etc/exports
  empty-options:
    steps: |
      node1$ sed -i 's/(.*/()/' /etc/exports
  no-client:
    steps: |
      node1$ sed -i 's/192.*(/(/' /etc/exports
  only-path:
    steps: |
      node1$ sed -i 's/ .*//' /etc/exports
  open-bracket:
    steps: |
      node1$ sed -i 's/)//' /etc/exports
  square-brackets:
    steps: |
      node1$ sed -i 's/(/[/; s/)/]/' /etc/exports
  no-brackets:
    steps: |
      node1$ sed -i 's/(/ /; s/)//' /etc/exports
  trailing-comma:
    steps: |
      node1$ sed -i 's/)/,)/' /etc/exports
  semicolons:
    steps: |
      node1$ sed -i 's/,/;/g' /etc/exports
  trailing-semicolon:
    steps: |
      node1$ sed -i 's/$/;/' /etc/exports
  crlf:
    steps: |
      node1$ sed -i 's/$/\r/' /etc/exports
  option-misspelt:
    steps: |
      node1$ sed -i 's/no_root_squash/no_root_sqash/' /etc/exports
  option-capitals:
    steps: |
      node1$ sed -i 's/rw/RW/' /etc/exports
  option-of-client:
    steps: |
      node1$ sed -i 's/sync/sync,hard/' /etc/exports
  option-contradicts:
    steps: |
      node1$ sed -i 's/rw/rw,ro/' /etc/exports
  root-squashed:
    steps: |
      node1$ sed -i 's/no_root_squash,//' /etc/exports
  subtree-check-unset:
    steps: |
      node1$ sed -i 's/,no_subtree_check//' /etc/exports
  fsid-zero:
    steps: |
      node1$ sed -i 's/sync/sync,fsid=0/' /etc/exports
  fsid-word:
    steps: |
      node1$ sed -i 's/sync/sync,fsid=share/' /etc/exports
  anonuid-name:
    steps: |
      node1$ sed -i 's/sync/sync,anonuid=nobody/' /etc/exports
  path-missing:
    steps: |
      node1$ sed -i 's/share/shares/' /etc/exports
  path-relative:
    steps: |
      node1$ sed -i 's/^.//' /etc/exports
  path-trailing-slash:
    steps: |
      node1$ sed -i 's/share/share\//' /etc/exports
  other-network:
    steps: |
      node1$ sed -i 's/90.0/91.0/' /etc/exports
  network-without-prefix:
    steps: |
      node1$ sed -i 's/.24//' /etc/exports
  network-with-mask:
    steps: |
      node1$ sed -i 's/24/255.255.255.0/' /etc/exports
  network-bad-prefix:
    steps: |
      node1$ sed -i 's/24/33/' /etc/exports
  network-wildcard:
    steps: |
      node1$ sed -i 's/0.24/*/' /etc/exports
  client-by-name:
    steps: |
      node1$ sed -i 's/192.*24/node2/' /etc/exports
  client-unknown:
    steps: |
      node1$ sed -i 's/192.*24/nodeb/' /etc/exports
  clients-with-comma:
    steps: |
      node1$ sed -i 's/192.*24/node2,node3/' /etc/exports
  clients-share-options:
    steps: |
      node1$ sed -i 's/192.*24/node2 node3/' /etc/exports
  line-twice:
    steps: |
      node1$ sed s/rw/ro/ /root/good >> /etc/exports
  bad-line-first:
    steps: |
      node1$ sed -i '1i /srv/other *(rx)' /etc/exports
  line-broken:
    steps: |
      node1$ sed -i 's/ /\n/' /etc/exports
  wrong-suffix:
    steps: |
      node1$ mkdir /etc/exports.d; mv /etc/exports /etc/exports.d/share.conf; touch /etc/exports
