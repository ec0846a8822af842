start:
  - on: node1
    run: mv /root/nfs-server.service /lib/systemd/system; systemctl daemon-reload
