- says: the only thing that starts, promotes or mounts r0
  append: node2# systemctl enable drbd
  fails: release

- says: It must notice a failure in either role
  from: wrong/one-monitor.sh
  fails: mirror

- says: on whichever node is Primary
  replace:
    with Promoted: with
  fails: site

- says: Keep the data
  from: wrong/formatted.sh
  fails: data

- says: keep fencing working
  append: node1# pcs property set stonith-enabled=false
  fails: fencing
