heartbeat:nfsserver:
  kernel: true
  timeout: 40
  parameters: { nfs_shared_infodir: /srv/info }
  setup: mkdir /srv/info; systemctl unmask rpcbind.socket; systemctl start rpcbind; systemctl stop nfsdcld
  left: >-
    ps -e -o comm= | grep -xE 'nfsd|rpc.mountd|rpc.statd|nfsdcld' | sort -u; grep -o ' /var/lib/nfs ' /proc/mounts
  reset: |
    systemctl stop nfs-server nfsdcld rpc_pipefs.target var-lib-nfs-rpc_pipefs.mount; pkill rpc.statd
    umount -R /var/lib/nfs; systemctl reset-failed; rm -rf /srv/info; mkdir /srv/info
  states:
    stopped: {}
    running: { started: true }
