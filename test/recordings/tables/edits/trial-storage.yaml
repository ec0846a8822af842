# node1 has a volume group on vdb and sbd on vdd, node2 serves its vdb as a LUN, and DRBD mirrors vdc.
# Each row undoes only its own subject, since one reset for all six would be slow.
about: An administrator's edits of the files of LVM, the iSCSI initiator, multipath, NFS, DRBD and sbd.
nodes: [node1, node2]
kernels: true
files:
  /root/log: |
    journalctl -o cat -n 120 -t edit "$@" | tac | sed '/^EDIT/,$d' | tac
  /root/lvm.conf: |
    devices {
      dir = "/dev"
    }
    global {
      system_id_source = "uname"
    }
    activation {
      udev_sync = 1
    }
  /root/initiatorname.iscsi: |
    InitiatorName=iqn.2026-01.com.example:node1
  /root/iscsid.conf: |
    node.startup = manual
    node.session.timeo.replacement_timeout = 120
    node.session.initial_login_retry_max = 1
    node.conn[0].timeo.noop_out_timeout = 60
  /root/target: |
    /backstores/block create orders /dev/vdb
    /iscsi create iqn.2026-01.com.example:san
    cd /iscsi/iqn.2026-01.com.example:san/tpg1
    luns/ create /backstores/block/orders
    acls/ create iqn.2026-01.com.example:node1
    exit
  /root/multipath.conf: |
    defaults {
        user_friendly_names yes
        find_multipaths yes
    }
    devices {
        device {
            vendor LIO-ORG
            product .*
            hardware_handler 0
            prio const
            detect_prio no
            path_checker tur
            path_grouping_policy multibus
            no_path_retry 12
        }
    }
  /root/r0.res: |
    resource r0 {
      device /dev/drbd0;
      disk /dev/vdc;
      meta-disk internal;
      net {
        protocol C;
      }
      on node1.example.com {
        address 192.168.90.110:7789;
      }
      on node2.example.com {
        address 192.168.90.120:7789;
      }
    }
  /etc/corosync/corosync.conf: |
    totem {
      version: 2
      cluster_name: billing
    }
    quorum {
      provider: corosync_votequorum
    }
    nodelist {
      node {
        name: node1.example.com
        ring0_addr: 192.168.90.110
        nodeid: 1
      }
    }
  /root/sbd: |
    SBD_DEVICE="/dev/vdd"
    SBD_PACEMAKER=yes
    SBD_STARTMODE=always
    SBD_DELAY_START=no
    SBD_WATCHDOG_DEV=/dev/watchdog
    SBD_WATCHDOG_TIMEOUT=30
    SBD_TIMEOUT_ACTION=flush,reboot
    SBD_OPTS=
  /root/connect-paths: |
    for portal in 192.168.90.120 10.0.0.120; do iscsiadm -m discovery -t st -p $portal --login; done
    sleep 2
    udevadm settle
  /root/undo-lvm: |
    cp /root/lvm.conf /etc/lvm/lvm.conf
    : > /etc/lvm/lvmlocal.conf
    vgchange -an data
  /root/undo-iscsi: |
    iscsiadm -m node -u
    rm -rf /etc/iscsi/nodes/* /etc/iscsi/send_targets/*
    cp /root/initiatorname.iscsi /root/iscsid.conf /etc/iscsi
    systemctl reset-failed
    systemctl restart iscsid
  /root/undo-multipath: |
    systemctl stop multipathd.socket multipathd
    cp /root/multipath.conf /etc/multipath.conf
    multipath -F
    rm -f /etc/multipath/wwids /etc/multipath/bindings
    bash /root/undo-iscsi
  /root/undo-exports: |
    : > /etc/exports
    exportfs -ra
    exportfs -f
    rm -rf /srv/share/new
setup: |
  node2[300]$ targetcli < /root/target
  node1$ cp /root/lvm.conf /etc/lvm/lvm.conf; : > /etc/lvm/lvmlocal.conf
  node1$ vgcreate data /dev/vdb && lvcreate -y -L 16M -n www data && vgchange -an data
  node1$ cp /root/initiatorname.iscsi /root/iscsid.conf /etc/iscsi; systemctl restart iscsid
  node1$ systemctl stop multipathd.socket multipathd; cp /root/multipath.conf /etc/multipath.conf; modprobe dm_multipath
  real: node1,node2$ systemctl unmask rpcbind.socket; systemctl start rpcbind rpc-statd; printf '[nfsd]\ngrace-time=10\nlease-time=10\n' > /etc/nfs.conf.d/grace.conf
  node1$ mkdir -p /srv/share; : > /etc/exports; systemctl start nfs-server
  node1,node2$ modprobe drbd; echo 'global { usage-count no; } common { net { ping-timeout 50; } }' > /etc/drbd.d/global_common.conf; cp /root/r0.res /etc/drbd.d/r0.res
  node1,node2$ drbdadm create-md --force r0; drbdadm up r0
  !waitfor node1 60 drbdadm cstate r0 | grep -q Connected
  node1$ drbdadm -- --clear-bitmap new-current-uuid r0/0; sleep 2
  node1,node2$ drbdadm down r0
  node1$ modprobe softdog; sbd -d /dev/vdd -1 30 -4 60 create; cp /root/sbd /etc/default/sbd; systemctl enable sbd
  node1$ mkdir /etc/systemd/system/sbd.service.d; printf '[Service]\nTimeoutStartSec=15\nRestart=no\n' > /etc/systemd/system/sbd.service.d/short.conf; systemctl daemon-reload
before: |
  node1,node2$ logger -t edit EDIT
reset: |
  node1$ systemctl reset-failed
looks:
  groups:
    on: node1
    run: vgs --noheadings -o vg_name,systemid
    read:
      status: {status: true}
      listed: {has: '^ +data\b'}
      parse: {match: 'Parse error.*'}
  autoactivate:
    on: node1
    run: vgchange -aay; ls /dev/data
    read:
      active: {has: '^www'}
  activate:
    on: node1
    run: lvchange -ay data/www
    read:
      status: {status: true}
      message: {match: '^ *(\S.*)'}
  volume:
    on: node1
    run: test -e /dev/data/www
    read:
      status: {status: true}
  iscsid:
    on: node1
    run: systemctl restart iscsid
    read:
      status: {status: true}
  discover:
    on: node1
    limit: 20
    run: iscsiadm -m discovery -t st -p 192.168.90.120
    read:
      status: {status: true}
      target: {has: 'iqn.2026-01.com.example:san'}
  login:
    on: node1
    limit: 20
    run: iscsiadm -m node -T iqn.2026-01.com.example:san -l
    read:
      status: {status: true}
      error: {match: 'initiator reported error.*|No records found'}
  session:
    on: node1
    wait: 1
    run: iscsiadm -m session -P 3 | grep -E 'Initiatorname|Recovery Timeout|Attached scsi disk'
    read:
      name: {match: 'Initiatorname: (.*)'}
      timeout: {match: 'Recovery Timeout: (.*)'}
      lun: {has: Attached scsi disk}
  multipath-check:
    on: node1
    run: multipath -t 2>&1 > /dev/null | sed 's/^.* | //'
    read:
      complaints: {match: '.*(?:line \d+|invalid|missing).*'}
  multipathd:
    on: node1
    run: systemctl start multipathd
    read:
      status: {status: true}
  maps:
    on: node1
    wait: 3
    run: multipath -ll 2> /dev/null
    read:
      name: {match: '^([a-z]\w*) \(\w+\) dm-\d+'}
      exists: {has: 'dm-\d+'}
      queues: {has: queue_if_no_path}
      groups: {match: 'status=(\w+)'}
  exportfs:
    on: node1
    run: exportfs -ra
    read:
      status: {status: true}
      message: {match: '^exportfs: .*'}
  exported:
    on: node1
    run: exportfs -v
    read:
      clients: {match: '(\S+)\('}
      access: {match: '[(,](r[ow]|no_root_squash|root_squash)(?=[,)])'}
  client:
    on: node2
    limit: 20
    run: mount -t nfs 192.168.90.110:/srv/share /mnt && mkdir /mnt/new && echo written
    read:
      status: {status: true}
      outcome: {match: 'written|access denied|Permission denied|Read-only file system|No such file or directory'}
  drbd-up:
    on: node1,node2
    run: drbdadm up r0
    read:
      status: {status: true}
      message: {match: '.*(?:Parse error|not defined|[Mm]issing section|no resources).*'}
  drbd-state:
    on: node1,node2
    wait: 5
    run: cat /proc/drbd
    read:
      connected: {has: 'cs:Connected'}
      disk: {match: 'ds:(\w+)'}
  drbd-log:
    on: node1
    run: bash /root/log -t kernel | grep -iE 'authentic|incompatible' | head -6
    read:
      authentication: {has: Authentication of peer failed}
  corosync:
    on: node1
    run: systemctl start corosync
    read:
      status: {status: true}
  sbd-unit:
    on: node1
    wait: 1
    run: systemctl show sbd -p ActiveState -p Result | sort
  sbd-log:
    on: node1
    run: bash /root/log -t sbd | uniq | head -20
    read:
      watchdog: {has: 'Cannot open watchdog device'}
      disk: {has: 'Opening device \S+ failed'}
rows:
  lvm-volume-list-names-only-the-system-group:
    looks: [groups, activate, volume]
    steps: |
      node1$ sed -i 's/udev_sync = 1/&\n  volume_list = [ "rootvg" ]/' /etc/lvm/lvm.conf
    undo: |
      node1$ bash /root/undo-lvm
  lvm-autoactivation-off-for-the-cluster:
    looks: [autoactivate, activate, volume]
    steps: |
      node1$ sed -i 's/udev_sync = 1/&\n  auto_activation_volume_list = []/' /etc/lvm/lvm.conf
    undo: |
      node1$ bash /root/undo-lvm
  lvm-filter-copied-from-a-san-host:
    looks: [groups, activate, volume]
    steps: |
      node1$ sed -i 's#dir = "/dev"#&\n  global_filter = [ "a|^/dev/mapper/mpath|", "a|^/dev/sda|", "r|.*|" ]#' /etc/lvm/lvm.conf
    undo: |
      node1$ bash /root/undo-lvm
  lvm-list-without-a-comma:
    looks: [groups, activate, volume]
    steps: |
      node1$ sed -i 's/udev_sync = 1/&\n  volume_list = [ "rootvg" "data" ]/' /etc/lvm/lvm.conf
    undo: |
      node1$ bash /root/undo-lvm
  lvm-system-id-becomes-the-short-name:
    looks: [groups, activate, volume]
    steps: |
      node1$ sed -i 's/"uname"/"lvmlocal"/' /etc/lvm/lvm.conf; printf 'local {\n  system_id = "node1"\n}\n' > /etc/lvm/lvmlocal.conf
    undo: |
      node1$ bash /root/undo-lvm
  iscsi-name-has-the-wrong-month:
    looks: [iscsid, discover, login, session]
    steps: |
      node1$ sed -i 's/2026-01/2026-10/' /etc/iscsi/initiatorname.iscsi
    undo: |
      node1$ bash /root/undo-iscsi
  iscsi-name-pasted-without-its-key:
    looks: [iscsid, discover, session]
    steps: |
      node1$ echo iqn.2026-01.com.example:node1 > /etc/iscsi/initiatorname.iscsi
    undo: |
      node1$ bash /root/undo-iscsi
  iscsi-timeout-lowered-after-discovery:
    looks: [iscsid, login, session]
    steps: |
      node1$ iscsiadm -m discovery -t st -p 192.168.90.120
      node1$ sed -i 's/replacement_timeout = 120/replacement_timeout = 15/' /etc/iscsi/iscsid.conf
    undo: |
      node1$ bash /root/undo-iscsi
  iscsi-chap-left-from-another-array:
    looks: [iscsid, discover, login, session]
    steps: |
      node1$ printf '%s\n' 'node.session.auth.authmethod = CHAP' 'node.session.auth.username = billing' 'node.session.auth.password = oldarray12345' >> /etc/iscsi/iscsid.conf
    undo: |
      node1$ bash /root/undo-iscsi
  multipath-blacklist-for-local-disks-takes-all:
    looks: [multipath-check, multipathd, maps]
    steps: |
      node1$ bash /root/connect-paths
      node1$ printf '%s\n' 'blacklist {' '    devnode "^sd[a-z]"' '}' >> /etc/multipath.conf
    undo: |
      node1$ bash /root/undo-multipath
  multipath-fail-in-defaults-loses-to-the-device:
    looks: [multipath-check, multipathd, maps]
    steps: |
      node1$ bash /root/connect-paths
      node1$ sed -i 's/find_multipaths yes/&\n    no_path_retry fail/' /etc/multipath.conf
    undo: |
      node1$ bash /root/undo-multipath
  multipath-alias-without-the-outer-section:
    looks: [multipath-check, multipathd, maps]
    steps: |
      node1$ bash /root/connect-paths
      node1$ printf '%s\n' 'multipath {' "    wwid $(/lib/udev/scsi_id -g -u /dev/sda)" '    alias orders' '}' >> /etc/multipath.conf
    undo: |
      node1$ bash /root/undo-multipath
  multipath-keyword-in-the-singular:
    looks: [multipath-check, multipathd, maps]
    steps: |
      node1$ bash /root/connect-paths
      node1$ sed -i 's/user_friendly_names/user_friendly_name/' /etc/multipath.conf
    undo: |
      node1$ bash /root/undo-multipath
  exports-space-before-the-options:
    looks: [exportfs, exported, client]
    steps: |
      node1$ echo '/srv/share 192.168.90.0/24 (rw,sync,no_root_squash,no_subtree_check)' > /etc/exports
    undo: |
      node2$ umount /mnt
      node1$ bash /root/undo-exports
  exports-option-misspelt:
    looks: [exportfs, exported, client]
    steps: |
      node1$ echo '/srv/share 192.168.90.0/24(rw,sync,no_rootsquash,no_subtree_check)' > /etc/exports
    undo: |
      node2$ umount /mnt
      node1$ bash /root/undo-exports
  exports-only-rw-and-sync:
    looks: [exportfs, exported, client]
    steps: |
      node1$ echo '/srv/share node2.example.com(rw,sync)' > /etc/exports
    undo: |
      node2$ umount /mnt
      node1$ bash /root/undo-exports
  exports-names-the-management-network:
    looks: [exportfs, exported, client]
    steps: |
      node1$ echo '/srv/share 10.0.0.0/255.255.255.0(rw,sync,no_root_squash,no_subtree_check)' > /etc/exports
    undo: |
      node2$ umount /mnt
      node1$ bash /root/undo-exports
  drbd-secret-rotated-on-one-node:
    looks: [drbd-up, drbd-state, drbd-log]
    steps: |
      node1$ sed -i 's/protocol C;/& cram-hmac-alg sha256; shared-secret "autumn";/' /etc/drbd.d/r0.res
      node2$ sed -i 's/protocol C;/& cram-hmac-alg sha256; shared-secret "spring";/' /etc/drbd.d/r0.res
    undo: |
      node1,node2$ drbdsetup down r0; cp /root/r0.res /etc/drbd.d/r0.res
  drbd-hosts-named-as-in-the-guide:
    looks: [drbd-up, drbd-state]
    steps: |
      node1,node2$ sed -i -e 's/node1.example.com/alice/' -e 's/node2.example.com/bob/' /etc/drbd.d/r0.res
    undo: |
      node1,node2$ drbdsetup down r0; cp /root/r0.res /etc/drbd.d/r0.res
  drbd-split-brain-policy-without-semicolon:
    looks: [drbd-up, drbd-state]
    steps: |
      node1$ sed -i 's/protocol C;/&\n    after-sb-0pri discard-zero-changes\n    after-sb-1pri discard-secondary;/' /etc/drbd.d/r0.res
    undo: |
      node1,node2$ drbdsetup down r0; cp /root/r0.res /etc/drbd.d/r0.res
  drbd-port-changed-on-one-node:
    looks: [drbd-up, drbd-state]
    steps: |
      node2$ sed -i 's/7789/7790/' /etc/drbd.d/r0.res
    undo: |
      node1,node2$ drbdsetup down r0; cp /root/r0.res /etc/drbd.d/r0.res
  sbd-delay-longer-than-the-start-timeout:
    looks: [corosync, sbd-unit]
    steps: |
      node1$ sed -i 's/SBD_DELAY_START=no/SBD_DELAY_START=yes/' /etc/default/sbd
    undo: |
      node1$ systemctl stop corosync; cp /root/sbd /etc/default/sbd
  sbd-watchdog-of-other-hardware:
    looks: [corosync, sbd-unit, sbd-log]
    steps: |
      node1$ sed -i 's|/dev/watchdog|/dev/watchdog1|' /etc/default/sbd
    undo: |
      node1$ systemctl stop corosync; cp /root/sbd /etc/default/sbd
  sbd-device-of-another-cluster:
    looks: [corosync, sbd-unit, sbd-log]
    steps: |
      node1$ sed -i 's|/dev/vdd|/dev/disk/by-id/scsi-36001405a1b2c3d4e5f60718293a4b5c6|' /etc/default/sbd
    undo: |
      node1$ systemctl stop corosync; cp /root/sbd /etc/default/sbd
