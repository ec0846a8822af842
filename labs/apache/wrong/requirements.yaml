- says: without disturbing the first
  append: node1# pcs resource restart ha_httpd
  fails: existing

- says: the status page that the resource agent monitors
  from: wrong/unread-status-page.sh
  fails: prepared

- says: Only the cluster may start the server
  append: node1# systemctl enable httpd
  fails: prepared

- says: with an XFS volume
  replace:
    xfs: ext4
  fails: service

- says: that says Hello ApACHE
  append: node1# echo Hello Apache > /var/www/html/index.html
  fails: service

- says: run it on node1.example.com
  append: node1# pcs resource ban web_group node1.example.com --wait
  fails: service

- says: the two groups never run on the same node
  replace:
    -INFINITY: '-1000'
  fails: service

- says: SELinux must stay enforcing
  append: node2# setenforce 0
  fails: selinux
