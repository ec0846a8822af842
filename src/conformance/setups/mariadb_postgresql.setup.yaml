# No name server answered, and rpc.statd was still running from the NFS recording (nmcli_modules:32 shows it).
start:
  - on: node4
    run: "> /etc/resolv.conf; systemctl start rpc-statd"
