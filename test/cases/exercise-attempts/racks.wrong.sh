kiln1# pcs node attribute kiln1 rack=old
kiln1# pcs node attribute kiln2 rack=new
kiln1# pcs node attribute kiln3 rack=new
kiln1# pcs resource create dns_a ocf:heartbeat:IPaddr2 ip=10.61.8.53 cidr_netmask=24
kiln1# pcs resource create dns_b ocf:heartbeat:IPaddr2 ip=10.61.8.54 cidr_netmask=24
kiln1# bash <<'EOF'
for r in dns_a dns_b; do
pcs constraint location $r rule score=-INFINITY rack eq old
done
EOF
kiln1# pcs constraint colocation add dns_b with dns_a -INFINITY
wait# 5
