tern1-2# cat > /etc/systemd/system/ticker.service <<'EOF'
[Unit]
Description=Ticker

[Service]
ExecStart=/usr/bin/sleep infinity
EOF
tern1# pcs cluster cib work.xml
tern1# pcs -f work.xml resource defaults update resource-stickiness=20
tern1# pcs -f work.xml resource create ticker systemd:ticker op monitor interval=10s meta migration-threshold=2 failure-timeout=10min
tern1# pcs -f work.xml constraint location ticker prefers tern1=50
tern1# pcs cluster cib-push work.xml --config
wait# 5
tern1# systemctl kill -s KILL ticker
wait# 40
tern1# pcs resource cleanup ticker
