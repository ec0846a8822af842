# Typed on each running node, real or simulated, at each checkpoint.
corosync-quorumtool -s | grep -E '^(Nodes|Quorate|Expected votes|Total votes|Flags):'
corosync-cfgtool -s | grep -c disconnected | sed -n 's/^[1-9]/links down: &/p'
crm_mon -1 --inactive --exclude=all --include=nodes,resources | grep -F '*'
crm_mon --output-as=xml --include=fencing | grep 'fence_event.*status="success"' | grep -o 'target="[^"]*"' | sed 's/target=/fenced /' | sort -u
ip -o -4 addr | grep -oE '192\.168\.[0-9]+\.2[0-9][0-9]/[0-9]+' | grep -v '^192\.168\.122\.' | sort
