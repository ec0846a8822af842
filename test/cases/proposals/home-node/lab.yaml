id: home-node
format: 10
title: A home node for the website
world: after-practice-trio
machines: [node1, node2, node3]
