id: file-server
format: 10
title: A floating file server
world: after-trio
machines: [node1, node2, node3, host]
goals:
  - id: page
    text: Port 8080 of 192.168.90.210 serves motd.txt.
    succeeds: host# curl -fsSm 3 http://192.168.90.210:8080/motd.txt | grep Welcome
  - id: home
    text: The service runs on node2.
    succeeds: node2# ip a | grep 192.168.90.210
  - id: never
    text: It never runs on node3.
    succeeds: node3# pcs node standby node1 node2; sleep 20; ! ip a | grep 192.168.90.210
promises:
  - served: 192.168.90.210
    oneHolder: 192.168.90.210
    succeeds: host# curl -fsSm 3 http://192.168.90.210:8080/motd.txt | grep Welcome
    under: [power-off, kill]
  - keepsGoals: all
    under: [reboot, restart]
tolerated: [{weakness: takeover-forbidden, on: [node3]}]
