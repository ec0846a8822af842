nodes: [node1, node2]
faults: [exam upstream, exam gateway]
references: {runs(vip): node1, spare(vip): node1}
show: [attrd_updater -Q -n pingd]
