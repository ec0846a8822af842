id: kdump-first
format: 10
title: Let the crashed node finish its dump
world: after-practice-trio
machines: [node1, node2, node3]
goals:
  - id: kdump
    text: kdump runs on every node.
    succeeds: node1-3# systemctl is-active kdump
promises:
  - served: web
    fencedBy: fence_kdump
    under: [panic]
  - served: web
    fencedBy: kvm
    under: [freeze]
    within: 180
