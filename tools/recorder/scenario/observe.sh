# Typed on each running node, real or simulated, at each checkpoint.
corosync-quorumtool -s 2>/dev/null | sed -n -e 's/^Nodes: */members=/p' -e 's/^Quorate: */quorate=/p'
corosync-cfgtool -s 2>/dev/null | grep -c disconnected | sed -n 's/^[1-9]/disconnected=&/p'
crm_mon -1 2>/dev/null | sed -n -e 's/.*Node \(node[0-9]\): UNCLEAN.*/unclean=\1/p' -e 's/.*Node \(node[0-9]\): standby.*/standby=\1/p'
ip -o -4 addr | grep -o '192\.168\.90\.20[0-9]' | sort
