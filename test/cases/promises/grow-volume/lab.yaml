id: grow-volume
format: 10
title: Grow a clustered volume online
world: after-practice-san
machines: [node1, node2, node3, node4]
goals:
  - id: grown
    text: /var/www/html has grown by 1 GiB.
    succeeds: runs(fs)# test $(df -m /var/www/html | awk 'NR == 2 {print $2}') -gt 2900
  - id: reserved
    guard: true
    text: sdc and sdd stay unused.
    succeeds: node1# test -z "$(wipefs /dev/sdc /dev/sdd)"
  - id: online
    text: The site stays up.
    neverStops: website
promises:
  - served: web
    keepsWrites: web
    under: [power-off, restart]
