id: chap-archive
format: 10
title: A locked LUN for the archive
world: after-shared
machines: [node1, node2, node3, node4]
