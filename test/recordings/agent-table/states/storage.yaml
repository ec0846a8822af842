heartbeat:Filesystem:
  kernel: true
  timeout: 20
  parameters: { device: /dev/vdb, directory: /data, fstype: ext4 }
  setup: mkfs.ext4 -q /dev/vdb; mkfs.xfs -q /dev/vdc; mkdir /data /other
  left: awk '$2 ~ /^\/(data|other)/ { print $2, $3 }' /proc/mounts; pgrep -x tail > /dev/null && echo bystander
  reset: pkill -9 -x tail; sleep 0.3; umount /data/sub /data /data /other; rm -rf /data; mkdir /data
  states:
    stopped: {}
    running: { started: true }
    device missing: { parameters: { device: /dev/vdz } }
    label missing: { parameters: { device: LABEL=none } }
    mount point is a file: { run: rmdir /data; touch /data }
    mount point missing: { run: rmdir /data }
    mount point taken: { run: mount /dev/vdc /data }
    mounted elsewhere: { run: mount /dev/vdb /other }
    mount below it: { started: true, run: mkdir -p /data/sub; mount /dev/vdc /data/sub }
    mount below it, stopped: { run: mkdir -p /data/sub; mount /dev/vdc /data/sub }
    busy: { started: true, run: 'cd /data; nohup tail -f /dev/null 2>&1 & cd /' }
    busy, without force: { started: true, run: 'cd /data; nohup tail -f /dev/null 2>&1 & cd /', changed: { force_unmount: false, fast_stop: yes } }
    read-only, level 20: { started: true, run: 'mount -o remount,ro /data', changed: { OCF_CHECK_LEVEL: 20 } }
    program missing: { hide: [/usr/bin/mount] }
    wrong type: { parameters: { fstype: xfs } }
    unknown type: { parameters: { fstype: nosuchfs } }
    unknown option: { parameters: { options: fast } }
    no device: { parameters: { device: null } }
    no directory: { parameters: { directory: null } }
    cloned: { parameters: { CRM_meta_clone: 0, CRM_meta_clone_max: 2 } }
    mounted by hand: { run: mount /dev/vdb /data }
    mounted by hand, read-only:
      run: mount -o ro /dev/vdb /data
      left: &options awk '$2 == "/data" { print $4 }' /proc/mounts | grep -oE '^r[ow]|noatime'
    mounted by hand without the options: { run: mount /dev/vdb /data, parameters: { options: noatime }, left: *options }
    mounted twice: { run: mount /dev/vdb /data; mount --bind /data /data }
    bound elsewhere too: { started: true, run: mount --bind /data /other }
    listed in fstab with other options:
      run: echo '/dev/vdb /data ext4 ro,noauto 0 0' >> /etc/fstab
      left: *options
      undo: sed -i /vdb/d /etc/fstab
    mount point is a link: { run: rmdir /data; ln -s /other /data }
    mounted by hand through a link: { run: rmdir /data; ln -s /other /data; mount /dev/vdb /data }

heartbeat:LVM-activate:
  kernel: true
  cluster: true
  timeout: 40
  parameters: { vgname: vg, vg_access_mode: system_id }
  setup: |
    sed -i 's/# system_id_source = "none"/system_id_source = "uname"/' /etc/lvm/lvm.conf
    vgcreate vg /dev/vdb; lvcreate -y -n lv -L 32M vg; mkfs.ext4 -q /dev/vg/lv; vgchange -an vg; mkdir /data
  left: ls /dev/mapper | grep ^vg-
  reset: umount /data; vgchange -an vg
  states:
    stopped: {}
    running: { started: true }
    volume in use: { started: true, run: mount /dev/vg/lv /data }
    group missing: { parameters: { vgname: none } }
    volume missing: { parameters: { lvname: none } }
    group without volumes: { run: vgcreate empty /dev/vdc, parameters: { vgname: empty }, undo: vgremove empty }
    no system id:
      run: sed -i 's/system_id_source = "uname"/system_id_source = "none"/' /etc/lvm/lvm.conf
      undo: sed -i 's/^\(\s*\)system_id_source = "none"/\1system_id_source = "uname"/' /etc/lvm/lvm.conf
    no source of a system id:
      run: sed -i 's/system_id_source = "uname"/# &/' /etc/lvm/lvm.conf
      undo: sed -i 's/# \(system_id_source = "uname"\)/\1/' /etc/lvm/lvm.conf
    group of another node:
      run: vgchange -y --systemid node2.example.com vg
      undo: vgchange -y --config 'local/extra_system_ids=["node2.example.com"]' --systemid node1.example.com vg
    disk missing:
      run: vgextend vg /dev/vdc; wipefs -a /dev/vdc
      undo: vgchange -an vg; vgreduce --removemissing vg
    group not shared: { parameters: { vg_access_mode: lvmlockd } }
    no volume list: { parameters: { vg_access_mode: tagging } }
    program missing: { hide: [/usr/sbin/lvm] }
    no group: { parameters: { vgname: null } }
    wrong access mode: { parameters: { vg_access_mode: any } }
    wrong activation mode: { parameters: { activation_mode: any } }
    activated by hand: { run: vgchange -ay vg }
    one of two volumes active:
      run: lvcreate -y -n second -L 8M vg
      undo: lvremove -y vg/second
    volume skips activation: { run: lvchange -ky vg/lv, undo: lvchange -kn vg/lv }
    group without a system id:
      run: vgchange -y --systemid '' vg
      undo: vgchange -y --systemid node1.example.com vg

heartbeat:iSCSITarget:
  kernel: true
  timeout: 60
  parameters: { iqn: 'iqn.2026-01.com.example:san', implementation: lio-t }
  setup: targetcli ls
  left: targetcli ls /iscsi | grep -oE 'iqn[^ ]*|disabled|[0-9.]+:3260'
  reset: targetcli clearconfig confirm=true
  states:
    stopped: {}
    running: { started: true }
    target disabled: { started: true, run: 'targetcli /iscsi/iqn.2026-01.com.example:san/tpg1 disable' }
    portal address missing: { parameters: { portals: '10.8.0.5:3260' } }
    program missing: { hide: [/usr/bin/targetcli] }
    other implementation: { parameters: { implementation: tgt } }
    no name: { parameters: { iqn: null } }
    wrong name: { parameters: { iqn: san } }
    created by hand: { run: 'targetcli /iscsi create iqn.2026-01.com.example:san' }
    another target has the portal:
      run: targetcli set global auto_add_default_portal=true; targetcli /iscsi create iqn.2026-01.com.example:other

heartbeat:iSCSILogicalUnit:
  kernel: true
  timeout: 60
  parameters: { target_iqn: 'iqn.2026-01.com.example:san', lun: 1, path: /dev/vdb, implementation: lio-t }
  setup: targetcli /iscsi create iqn.2026-01.com.example:san; mkfs.ext4 -q /dev/vdc; mkdir /data; mount /dev/vdc /data
  left: targetcli ls | grep -oE 'o- (r|lun[0-9]) '
  reset: targetcli /backstores/block delete r
  states:
    stopped: {}
    running: { started: true }
    unit deleted: { started: true, run: 'targetcli /iscsi/iqn.2026-01.com.example:san/tpg1/luns delete 1' }
    target missing: { parameters: { target_iqn: 'iqn.2026-01.com.example:none' } }
    device missing: { parameters: { path: /dev/vdz } }
    device in use: { parameters: { path: /dev/vdc } }
    program missing: { hide: [/usr/bin/targetcli] }
    no number: { parameters: { lun: null } }

heartbeat:iscsi:
  kernel: true
  retries: true
  timeout: 30
  parameters: { portal: '192.168.90.110:3260', target: 'iqn.2026-01.com.example:san' }
  setup: |
    echo InitiatorName=iqn.2026-01.com.example:node1 > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid
    printf '%s\n' '/backstores/block create disk /dev/vdb' '/iscsi create iqn.2026-01.com.example:san' \
      'cd /iscsi/iqn.2026-01.com.example:san/tpg1' 'luns/ create /backstores/block/disk' \
      'acls/ create iqn.2026-01.com.example:node1' exit | targetcli
  left: iscsiadm -m session | grep -c example
  reset: systemctl start iscsid; iscsiadm -m node -u; iscsiadm -m node -o delete
  states:
    stopped: {}
    running: { started: true }
    daemon stopped: { run: systemctl mask iscsid.socket; systemctl stop iscsid.socket iscsid }
    daemon stopped while logged in:
      started: true
      run: systemctl mask iscsid.socket; systemctl stop iscsid.socket iscsid
      undo: systemctl start iscsid; sleep 8
    portal closed: { parameters: { portal: '192.168.90.110:3261' } }
    target missing: { parameters: { target: 'iqn.2026-01.com.example:none' } }
    program missing: { parameters: { iscsiadm: /usr/sbin/none } }
    no portal: { parameters: { portal: null } }
    no target: { parameters: { target: null } }
    logged in by hand: { run: 'iscsiadm -m discovery -t st -p 192.168.90.110; iscsiadm -m node -l' }
    initiator not allowed:
      run: echo InitiatorName=iqn.2026-01.com.example:other > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid
      undo: echo InitiatorName=iqn.2026-01.com.example:node1 > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid

linbit:drbd:
  kernel: true
  cluster: true
  promotable: true
  retries: true
  timeout: 25
  parameters:
    drbd_resource: r0
    wfc_timeout: 1
    CRM_meta_clone: 0
    CRM_meta_clone_max: 2
    CRM_meta_clone_node_max: 1
    CRM_meta_master_max: 1
    CRM_meta_master_node_max: 1
    CRM_meta_promoted_max: 1
    CRM_meta_promoted_node_max: 1
    CRM_meta_notify: true
    CRM_meta_notify_start_uname: node1.example.com
  setup: |
    printf '%s\n' 'resource r0 {' 'device /dev/drbd0;' 'disk /dev/vdb;' 'meta-disk internal;' \
      'on node1.example.com { address 192.168.90.110:7789; }' \
      'on node2.example.com { address 192.168.90.120:7789; }' '}' > /etc/drbd.d/r0.res
    sed -i 's/usage-count yes/usage-count no/' /etc/drbd.d/global_common.conf
    modprobe drbd; drbdadm create-md --force r0; drbdadm up r0; drbdadm primary --force r0
    mkfs.ext4 -q /dev/drbd0; mkdir /data; drbdadm down r0
  left: drbdadm role r0 | grep -oE '^(Primary|Secondary)'
  reset: umount /data; drbdadm down r0
  states:
    stopped: {}
    running: { started: true }
    promoted: { started: true, run: drbdadm primary r0 }
    device in use: { started: true, run: drbdadm primary r0; mount /dev/drbd0 /data }
    disk missing: { run: sed -i s/vdb/vdz/ /etc/drbd.d/r0.res, undo: sed -i s/vdz/vdb/ /etc/drbd.d/r0.res }
    program missing: { hide: [/usr/sbin/drbdadm] }
    unknown resource: { parameters: { drbd_resource: none } }
    no notifications: { parameters: { CRM_meta_notify: false, CRM_meta_notify_start_uname: null } }
    brought up by hand: { run: drbdadm up r0 }

pacemaker:controld:
  kernel: true
  retries: true
  cluster: true
  timeout: 30
  parameters: { CRM_meta_globally_unique: false }
  left: pgrep -x dlm_controld > /dev/null && echo server
  reset: pkill -9 -x dlm_controld; sleep 1
  states:
    stopped: {}
    # A stop in the daemon's first moments was seen to hang.
    running: { started: true, run: sleep 5 }
    dead: { started: true, run: pkill -9 -x dlm_controld; sleep 1 }
    program missing: { hide: [/usr/sbin/dlm_controld] }
    unique clone: { parameters: { CRM_meta_globally_unique: true } }
    fencing disabled: { run: crm_attribute -n stonith-enabled -v false, undo: crm_attribute -n stonith-enabled -D }
    started by systemd: { run: systemctl start dlm; sleep 5, undo: systemctl stop dlm }

heartbeat:lvmlockd:
  kernel: true
  cluster: true
  timeout: 30
  setup: systemctl start dlm
  left: pgrep -x lvmlockd > /dev/null && echo server
  reset: pkill -9 -x lvmlockd; rm -f /run/lvmlockd.pid; sleep 1
  states:
    stopped: {}
    running: { started: true }
    dead: { started: true, run: pkill -9 -x lvmlockd; sleep 1 }
    pid file removed: { started: true, run: rm /run/lvmlockd.pid }
    program missing: { hide: [/usr/sbin/lvmlockd] }
    started by systemd: { run: systemctl start lvmlockd, undo: systemctl stop lvmlockd }
