- says: remove the cause
  from: wrong/confirm.sh
  fails: device

- says: Have node3 back in the cluster
  append: |
    wait# 150
    node3# pcs cluster stop
  fails: fenced

- says: and web running
  append: node1# pcs resource disable web
  fails: service

- says: A workaround for this one failure is not enough
  from: wrong/until-reboot.sh
  fails: reboot
