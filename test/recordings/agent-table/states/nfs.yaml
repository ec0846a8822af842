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
    no threads: { started: true, run: rpc.nfsd 0 }
    rpc.statd dead: { started: true, run: pkill -9 -x rpc.statd; sleep 1 }
    rpc.mountd dead: { started: true, run: pkill -9 -x rpc.mountd; sleep 1 }
    directory missing: { run: rmdir /srv/info }
    wrong retry time: { parameters: { nfs_smnotify_retry_time: soon } }
    cloned: { parameters: { CRM_meta_clone: 0, CRM_meta_clone_max: 2 } }
    started by systemd: { run: systemctl start nfs-server }
    unit masked: { run: systemctl mask nfs-server, undo: systemctl unmask nfs-server }

heartbeat:exportfs:
  kernel: true
  timeout: 30
  parameters: { clientspec: 192.168.90.0/24, directory: /srv/share, fsid: 1, options: rw }
  setup: mkdir /srv/share; systemctl unmask rpcbind.socket; systemctl start rpcbind nfs-server
  left: exportfs | tr -s ' \t\n' ' '; systemctl is-active nfs-server
  reset: exportfs -ua; rm -rf /srv/share /srv/link; mkdir /srv/share
  states:
    stopped: {}
    running: { started: true }
    export removed: { started: true, run: exportfs -ua }
    directory missing: { run: rmdir /srv/share }
    directory removed: { started: true, run: rm -r /srv/share }
    exported to another client: { run: 'exportfs -o fsid=1 10.0.0.0/24:/srv/share' }
    program missing: { hide: [/usr/sbin/exportfs] }
    unknown option: { parameters: { options: fast } }
    unknown client: { parameters: { clientspec: nosuchhost } }
    no fsid: { parameters: { fsid: null } }
    no client: { parameters: { clientspec: null } }
    no directory: { parameters: { directory: null } }
    server stopped: { started: true, run: systemctl stop nfs-server, undo: systemctl reset-failed; systemctl start nfs-server }
    exported by hand:
      run: exportfs -o rw,fsid=1 192.168.90.0/24:/srv/share
      left: &options exportfs -v | grep -oE '[0-9.]+/[0-9]+|world|fsid=[0-9]+|\br[ow]\b'
    exported by hand with other options: { run: 'exportfs -o ro 192.168.90.0/24:/srv/share', left: *options }
    listed in /etc/exports:
      run: echo '/srv/share 192.168.90.0/24(ro)' > /etc/exports; exportfs -r
      left: *options
      undo: ': > /etc/exports'
    exported to everyone: { run: "exportfs -o ro '*:/srv/share'", left: *options }
    options changed by hand: { started: true, run: 'exportfs -o ro 192.168.90.0/24:/srv/share', left: *options }
    exports reloaded: { started: true, run: exportfs -r, left: *options }
    client with a dotted netmask: { parameters: { clientspec: 192.168.90.0/255.255.255.0 } }

heartbeat:nfsnotify:
  kernel: true
  timeout: 30
  parameters: { source_host: 192.168.90.110 }
  setup: systemctl unmask rpcbind.socket; systemctl start rpcbind rpc-statd
  reset: rm -rf /run/resource-agents/nfsnotify*
  states:
    stopped: {}
    running: { started: true }
    rpc.statd stopped: { run: systemctl stop rpc-statd, undo: systemctl start rpc-statd }
    rpc.statd restarted: { started: true, run: systemctl restart rpc-statd }
    program missing: { hide: [/usr/sbin/sm-notify] }
    no source: { parameters: { source_host: null } }
