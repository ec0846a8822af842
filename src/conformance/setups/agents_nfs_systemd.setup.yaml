start:
  - on: node1
    run: systemctl stop nfs-server rpcbind rpcbind.socket; rm /etc/init.d/nfs-kernel-server; systemctl daemon-reload
  - on: node1
    run: mount /dev/vg_nfs/lv_nfs /nfs-share; rm -r /nfs-share/nfs_iscsi
before:
  41:
    - on: node1
      run: rm -r /nfs-share/nfs_iscsi; ip addr del 192.168.90.250/24 dev eth1; systemctl stop rpcbind.socket rpcbind
    - on: node1
      run: mv /lib/systemd/system/nfs-server.service /root; systemctl daemon-reload
