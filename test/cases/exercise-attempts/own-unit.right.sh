tern1-2# cat > /etc/systemd/system/ticker.service <<'EOF'
[Unit]
Description=Ticker

[Service]
ExecStart=/usr/bin/sleep infinity
EOF
tern1# pcs resource create ticker systemd:ticker op monitor interval=10s meta migration-threshold=2 failure-timeout=600s resource-stickiness=200
tern1# pcs constraint location ticker prefers tern1=50
wait# 5
tern1# systemctl kill -s KILL ticker
wait# 40
tern1# pcs resource cleanup ticker
