# An NFS server that moves with its disk and its address, and a client that only waits.
id: nfs-vdo
format: 2
exercise: ex11
title:
  ko: 동영상 NFS 서비스
  en: NFS service for videos
world: san
machines: [node3, node4, node1, node2]

goals:
  - id: volume
    level: required
    text:
      ko: "새 LUN 전체가 ha_lvm_vg_vdo의 ha_lvm_lv_vdo이고 세 노드 모두에 보입니다."
      en: "All of a new LUN is ha_lvm_lv_vdo in ha_lvm_vg_vdo, and all three nodes see it."
    checks:
      - holds: >-
          file('node4', '/etc/target/saveconfig.json').matches('"index": ([3-9]|[1-9][0-9])')
        otherwise:
          ko: "node4의 저장된 설정에 새 LUN이 없습니다."
          en: "node4's saved configuration has no new LUN."
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, file(n, '/proc/partitions').contains('sde'))
        otherwise:
          ko: "/dev/sde가 보이지 않는 노드가 있습니다."
          en: "Not every node has /dev/sde."
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, has(lvm(n).vgs.ha_lvm_vg_vdo)) && lvm('node3').vgs.ha_lvm_vg_vdo.pvs.all(pv, pv.startsWith('/dev/sde'))
        otherwise:
          ko: "/dev/sde의 ha_lvm_vg_vdo가 보이지 않는 노드가 있습니다."
          en: "Not every node finds ha_lvm_vg_vdo on /dev/sde."
      - holds: >-
          has(lvm('node3').vgs.ha_lvm_vg_vdo.lvs.ha_lvm_lv_vdo) && lvm('node3').vgs.ha_lvm_vg_vdo.free == 0
        otherwise:
          ko: "디스크 전체를 쓰는 ha_lvm_lv_vdo가 없습니다."
          en: "No ha_lvm_lv_vdo takes the whole disk."

  - id: group
    level: required
    text:
      ko: "vdo_group이 node3에서 공유 볼륨을 내보내고, 어느 노드든 넘겨받을 수 있습니다."
      en: "vdo_group exports the shared volume from node3, and any node can take over."
    settling: '!idle'
    checks:
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, 'nfs-utils' in machines[n].packages)
        otherwise:
          ko: "nfs-utils가 없는 노드가 있습니다."
          en: "Not every node has nfs-utils."
      - holds: >-
          ['node1', 'node2', 'node3'].all(n, 'nfs' in machines[n].firewall.permanent && 'nfs' in machines[n].firewall.runtime)
        otherwise:
          ko: "방화벽이 지금 또는 재부팅 뒤에 NFS를 막는 노드가 있습니다."
          en: "A node's firewall bars NFS, now or after a reboot."
      - holds: >-
          cib('node1', "//group[@id='vdo_group']/primitive[@id='vdo_lvm']/following-sibling::primitive[@id='vdo_fs']/following-sibling::primitive[@id='vdo_nfsd']/following-sibling::primitive[@id='vdo_export']/following-sibling::primitive[@id='vdo_vip']/following-sibling::primitive[@id='vdo_notify']")
        otherwise:
          ko: "vdo_group에 vdo_lvm, vdo_fs, vdo_nfsd, vdo_export, vdo_vip, vdo_notify가 이 순서로 있어야 합니다."
          en: "vdo_group hasn't vdo_lvm, vdo_fs, vdo_nfsd, vdo_export, vdo_vip, vdo_notify in this order."
      - holds: >-
          cib('node1', "//primitive[@id='vdo_export']//nvpair[@name='directory' and starts-with(@value, '/nfs-vdo/')]") && cib('node1', "//primitive[@id='vdo_fs']//nvpair[@value='/nfs-vdo' or @value='/nfs-vdo/']")
        otherwise:
          ko: "내보내는 디렉터리가 /nfs-vdo의 공유 볼륨에 있지 않습니다."
          en: "The exported directory isn't on the shared volume at /nfs-vdo."
      - holds: >-
          cib('node1', "//rsc_location[@rsc='vdo_group' and @node='node3.example.com']") && has(machines.node1.cluster.resources.vdo_notify) && machines.node1.cluster.resources.vdo_notify.running == ['node3.example.com']
        otherwise:
          ko: "그룹 전체가 node3을 선호하여 그곳에서 실행되어야 합니다."
          en: "The whole group has to prefer node3, and run there."
      - holds: >-
          !cib('node1', "//lrm_rsc_op[@rc-code='5']") && !cib('node1', "//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']")
        otherwise:
          ko: "실패 기록 때문에 넘겨받지 못하는 노드가 있습니다."
          en: "An earlier failure keeps a node from taking over."

  - id: client
    level: required
    text:
      ko: "node4가 192.168.90.250을 통해 /mnt/vdo에 마운트하고 쓸 수 있습니다."
      en: "node4 has mounted it on /mnt/vdo through 192.168.90.250, and can write."
    settling: '!idle'
    checks:
      - holds: >-
          file('node4', '/proc/mounts').matches('192.168.90.250:[^ ]* /mnt/vdo nfs')
        otherwise:
          ko: "node4의 /mnt/vdo가 VIP로 마운트되어 있지 않습니다."
          en: "node4 hasn't mounted /mnt/vdo by the VIP."
      - probe:
          machine: "node4"
          run: "touch /mnt/vdo/.probe"
          limit: 100
        otherwise:
          ko: "node4의 root가 /mnt/vdo에 쓰지 못합니다."
          en: "root of node4 can't write to /mnt/vdo."

hints:
  - goal: volume
    when: &lun-if >-
      !file('node4', '/etc/target/saveconfig.json').matches('"index": ([3-9]|[1-9][0-9])')
    nudge: &lun-look
      ko: "node4에서 targetcli ls를 봅니다."
      en: "Look at targetcli ls on node4."
    diagnosis: &lun-why
      ko: "네 번째 LUN이 없거나 저장되지 않았습니다."
      en: "The fourth LUN is missing, or wasn't saved."
    command: &lun
      machine: node4
      type: >-
        targetcli backstores/fileio create vdo /var/lib/iscsi_disks/vdo.img 2G; targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/vdo; targetcli saveconfig
  - goal: volume
    when: &rescan-if >-
      !['node1', 'node2', 'node3'].all(n, file(n, '/proc/partitions').contains('sde'))
    nudge: &rescan-look
      ko: "각 노드에서 lsblk를 봅니다."
      en: "Look at lsblk on each node."
    diagnosis: &rescan-why
      ko: "새 LUN은 세션을 다시 검색한 노드에만 보입니다."
      en: "A node sees a new LUN only after a rescan."
    command: &rescan
      machine: node3
      type: >-
        for n in node1 node2 node3; do ssh $n 'iscsiadm -m session --rescan'; done
  - goal: volume
    when: &vg-if >-
      !has(lvm('node3').vgs.ha_lvm_vg_vdo)
    nudge: &vg-look
      ko: "node3에서 vgs와 lsblk -f를 봅니다."
      en: "Look at vgs and lsblk -f on node3."
    diagnosis: &vg-why
      ko: "볼륨 그룹이 없습니다."
      en: "There is no volume group."
    command: &vg
      machine: node3
      type: >-
        vgcreate --setautoactivation n ha_lvm_vg_vdo /dev/sde
  - goal: volume
    when: >-
      has(lvm('node3').vgs.ha_lvm_vg_vdo) && !lvm('node3').vgs.ha_lvm_vg_vdo.pvs.all(pv, pv.startsWith('/dev/sde'))
    nudge:
      ko: "node3에서 pvs를 봅니다."
      en: "Look at pvs on node3."
    diagnosis:
      ko: "VG를 새 디스크가 아닌 곳에 만들었습니다."
      en: "The VG was made on another disk than the new one."
    command:
      machine: node3
      type: >-
        vgremove ha_lvm_vg_vdo
  - goal: volume
    when: &lv-if >-
      has(lvm('node3').vgs.ha_lvm_vg_vdo) && !has(lvm('node3').vgs.ha_lvm_vg_vdo.lvs.ha_lvm_lv_vdo)
    nudge: &lv-look
      ko: "node3에서 vgs와 lsblk -f를 봅니다."
      en: "Look at vgs and lsblk -f on node3."
    diagnosis: &lv-why
      ko: "논리 볼륨이 없습니다."
      en: "There is no logical volume."
    command: &lv
      machine: node3
      type: >-
        lvcreate -l 100%FREE -n ha_lvm_lv_vdo ha_lvm_vg_vdo
  - goal: volume
    when: &seen-if >-
      !['node1', 'node2', 'node3'].all(n, has(lvm(n).vgs.ha_lvm_vg_vdo))
    nudge: &seen-look
      ko: "다른 노드에서 vgs --foreign을 봅니다."
      en: "Look at vgs --foreign on the other nodes."
    diagnosis: &seen-why
      ko: "다른 노드가 예전 파티션 테이블이나 devices 파일을 보고 있습니다."
      en: "Another node goes by an old partition table, or by its devices file."
    command: &seen
      machine: node3
      type: >-
        for n in node1 node2 node3; do ssh $n 'partprobe; vgimportdevices --foreign ha_lvm_vg_vdo'; done
  - goal: volume
    nudge:
      ko: "node3에서 vgs를 봅니다."
      en: "Look at vgs on node3."
    diagnosis:
      ko: "VFree가 0이 아닙니다."
      en: "VFree isn't 0."
    command:
      machine: node3
      type: >-
        lvextend -r -l +100%FREE ha_lvm_vg_vdo/ha_lvm_lv_vdo
  - {goal: group, when: *lun-if, nudge: *lun-look, diagnosis: *lun-why, command: *lun}
  - {goal: group, when: *rescan-if, nudge: *rescan-look, diagnosis: *rescan-why, command: *rescan}
  - {goal: group, when: *vg-if, nudge: *vg-look, diagnosis: *vg-why, command: *vg}
  - {goal: group, when: *lv-if, nudge: *lv-look, diagnosis: *lv-why, command: *lv}
  - goal: group
    when: &mkfs-if >-
      has(lvm('node3').vgs.ha_lvm_vg_vdo) && has(lvm('node3').vgs.ha_lvm_vg_vdo.lvs.ha_lvm_lv_vdo) && lvm('node3').vgs.ha_lvm_vg_vdo.lvs.ha_lvm_lv_vdo.filesystem == ''
    nudge: &mkfs-look
      ko: "node3에서 vgs와 lsblk -f를 봅니다."
      en: "Look at vgs and lsblk -f on node3."
    diagnosis: &mkfs-why
      ko: "볼륨에 파일 시스템이 없습니다."
      en: "The volume has no file system."
    command: &mkfs
      machine: node3
      type: >-
        vgchange -ay ha_lvm_vg_vdo; mkfs.xfs /dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo; mount /dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo /mnt && mkdir /mnt/export && umount /mnt; vgchange -an ha_lvm_vg_vdo
  - {goal: group, when: *seen-if, nudge: *seen-look, diagnosis: *seen-why, command: *seen}
  - goal: group
    when: &utils-if >-
      !['node1', 'node2', 'node3'].all(n, 'nfs-utils' in machines[n].packages)
    nudge: &utils-look
      ko: "각 노드에서 rpm -q nfs-utils를 봅니다."
      en: "Look at rpm -q nfs-utils on each node."
    diagnosis: &utils-why
      ko: "서버를 넘겨받을 모든 노드에 패키지가 있어야 합니다."
      en: "Every node that may take over needs the package."
    command: &utils
      machine: node3
      type: >-
        for n in node1 node2 node3; do ssh $n 'dnf install -y nfs-utils'; done
  - goal: group
    when: &firewall-if >-
      !['node1', 'node2', 'node3'].all(n, 'nfs' in machines[n].firewall.permanent && 'nfs' in machines[n].firewall.runtime)
    nudge: &firewall-look
      ko: "각 노드에서 firewall-cmd --list-services를 --permanent와 함께, 또 없이 봅니다."
      en: "On each node, look at firewall-cmd --list-services with and without --permanent."
    diagnosis: &firewall-why
      ko: "방화벽 설정은 그룹을 따라 옮겨 가지 않습니다."
      en: "A firewall's rules don't move with the group."
    command: &firewall
      machine: node3
      type: >-
        for n in node1 node2 node3; do ssh $n 'firewall-cmd --permanent --add-service={nfs,mountd,rpc-bind}; firewall-cmd --reload'; done
  - goal: group
    when: &vdo_lvm-if >-
      !has(machines.node1.cluster.resources.vdo_lvm)
    nudge: &vdo_lvm-look
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis: &vdo_lvm-why
      ko: "볼륨을 활성화하는 리소스가 없으면 그룹은 다른 노드로 옮겨 갈 수 없습니다."
      en: "Without a resource that activates the volume, the group can't move."
    command: &vdo_lvm
      machine: node3
      type: >-
        pcs resource create vdo_lvm ocf:heartbeat:LVM-activate vgname=ha_lvm_vg_vdo vg_access_mode=system_id --group vdo_group
  - goal: group
    when: &vdo_fs-if >-
      !has(machines.node1.cluster.resources.vdo_fs)
    nudge: &vdo_fs-look
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis: &vdo_fs-why
      ko: "볼륨을 마운트하는 리소스가 없습니다."
      en: "No resource mounts the volume."
    command: &vdo_fs
      machine: node3
      type: >-
        pcs resource create vdo_fs ocf:heartbeat:Filesystem device=/dev/ha_lvm_vg_vdo/ha_lvm_lv_vdo directory=/nfs-vdo fstype=xfs --group vdo_group
  - goal: group
    when: &vdo_nfsd-if >-
      !has(machines.node1.cluster.resources.vdo_nfsd)
    nudge: &vdo_nfsd-look
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis: &vdo_nfsd-why
      ko: "NFS 서버 리소스가 없습니다."
      en: "No resource runs the NFS server."
    command: &vdo_nfsd
      machine: node3
      type: >-
        pcs resource create vdo_nfsd ocf:heartbeat:nfsserver nfs_shared_infodir=/nfs-vdo/nfsinfo nfs_no_notify=true --group vdo_group
  - goal: group
    when: &vdo_export-if >-
      !has(machines.node1.cluster.resources.vdo_export)
    nudge: &vdo_export-look
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis: &vdo_export-why
      ko: "디렉터리를 내보내는 리소스가 없습니다."
      en: "No resource exports the directory."
    command: &vdo_export
      machine: node3
      type: >-
        pcs resource create vdo_export ocf:heartbeat:exportfs clientspec=192.168.90.0/24 options=rw,sync,no_root_squash directory=/nfs-vdo/export fsid=0 --group vdo_group
  - goal: group
    when: &vdo_vip-if >-
      !has(machines.node1.cluster.resources.vdo_vip)
    nudge: &vdo_vip-look
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis: &vdo_vip-why
      ko: "서비스를 따라다니는 주소가 없습니다."
      en: "No address follows the service."
    command: &vdo_vip
      machine: node3
      type: >-
        pcs resource create vdo_vip ocf:heartbeat:IPaddr2 ip=192.168.90.250 cidr_netmask=24 --group vdo_group
  - goal: group
    when: &vdo_notify-if >-
      !has(machines.node1.cluster.resources.vdo_notify)
    nudge: &vdo_notify-look
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis: &vdo_notify-why
      ko: "NFSv3 클라이언트에 이동을 알리는 리소스가 없습니다."
      en: "No resource tells NFSv3 clients of a move."
    command: &vdo_notify
      machine: node3
      type: >-
        pcs resource create vdo_notify ocf:heartbeat:nfsnotify source_host=192.168.90.250 --group vdo_group
  - goal: group
    when: &order-if >-
      !cib('node1', "//group[@id='vdo_group']/primitive[@id='vdo_lvm']/following-sibling::primitive[@id='vdo_fs']/following-sibling::primitive[@id='vdo_nfsd']/following-sibling::primitive[@id='vdo_export']/following-sibling::primitive[@id='vdo_vip']/following-sibling::primitive[@id='vdo_notify']")
    nudge: &order-look
      ko: "pcs status를 봅니다."
      en: "Look at pcs status."
    diagnosis: &order-why
      ko: "그룹은 적힌 순서대로 시작합니다. 주소가 export보다 먼저 오면 클라이언트가 Stale file handle을 받습니다."
      en: "A group starts in its order. Where the address comes before the export, clients get Stale file handle."
    command: &order
      machine: node3
      type: >-
        pcs resource group add vdo_group vdo_fs vdo_nfsd vdo_export vdo_vip vdo_notify --after vdo_lvm
  - goal: group
    when: &local-if >-
      !(cib('node1', "//primitive[@id='vdo_export']//nvpair[@name='directory' and starts-with(@value, '/nfs-vdo/')]") && cib('node1', "//primitive[@id='vdo_fs']//nvpair[@value='/nfs-vdo' or @value='/nfs-vdo/']"))
    nudge: &local-look
      ko: "pcs resource config vdo_group을 봅니다."
      en: "Look at pcs resource config vdo_group."
    diagnosis: &local-why
      ko: "노드 자신의 디스크에 있는 디렉터리는 다른 노드로 따라가지 않습니다."
      en: "A directory on a node's own disk stays behind when the group moves."
    command: &local
      machine: node3
      type: >-
        pcs resource update vdo_fs directory=/nfs-vdo; pcs resource update vdo_export directory=/nfs-vdo/export
  - goal: group
    when: &prefer-if >-
      !cib('node1', "//rsc_location[@rsc='vdo_group' and @node='node3.example.com']")
    nudge: &prefer-look
      ko: "pcs constraint를 봅니다."
      en: "Look at pcs constraint."
    diagnosis: &prefer-why
      ko: "그룹이 node3을 선호하지 않습니다."
      en: "The group doesn't prefer node3."
    command: &prefer
      machine: node3
      type: >-
        pcs constraint location vdo_group prefers node3.example.com=100
  - goal: group
    when: &mkdir-if >-
      cib('node1', "//lrm_resource[@id='vdo_export']/*[contains(@exit-reason, 'does not exist')]")
    nudge: &mkdir-look
      ko: "pcs status의 Failed Resource Actions를 읽습니다."
      en: "Read Failed Resource Actions in pcs status."
    diagnosis: &mkdir-why
      ko: "내보낼 디렉터리가 볼륨에 없습니다."
      en: "The volume hasn't the directory that is to be exported."
    command: &mkdir
      machine: node3
      type: >-
        for n in node1 node2 node3; do ssh $n 'mountpoint -q /nfs-vdo && mkdir -p /nfs-vdo/export'; done; pcs resource cleanup
  - goal: group
    when: &cleanup-if >-
      !(has(machines.node1.cluster.resources.vdo_notify) && machines.node1.cluster.resources.vdo_notify.running == ['node3.example.com'] && !cib('node1', "//lrm_rsc_op[@rc-code='5']") && !cib('node1', "//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']"))
    nudge: &cleanup-look
      ko: "pcs status의 Failed Resource Actions를 읽습니다."
      en: "Read Failed Resource Actions in pcs status."
    diagnosis: &cleanup-why
      ko: "원인을 고친 뒤에도 실패 기록을 지워야 그 노드에서 다시 시작합니다."
      en: "A failed start keeps a resource off its node until it is cleaned up, even after its cause is gone."
    command: &cleanup
      machine: node3
      type: >-
        pcs resource cleanup
  - {goal: client, when: *lun-if, nudge: *lun-look, diagnosis: *lun-why, command: *lun}
  - {goal: client, when: *rescan-if, nudge: *rescan-look, diagnosis: *rescan-why, command: *rescan}
  - {goal: client, when: *vg-if, nudge: *vg-look, diagnosis: *vg-why, command: *vg}
  - {goal: client, when: *lv-if, nudge: *lv-look, diagnosis: *lv-why, command: *lv}
  - {goal: client, when: *mkfs-if, nudge: *mkfs-look, diagnosis: *mkfs-why, command: *mkfs}
  - {goal: client, when: *seen-if, nudge: *seen-look, diagnosis: *seen-why, command: *seen}
  - {goal: client, when: *utils-if, nudge: *utils-look, diagnosis: *utils-why, command: *utils}
  - {goal: client, when: *firewall-if, nudge: *firewall-look, diagnosis: *firewall-why, command: *firewall}
  - {goal: client, when: *vdo_lvm-if, nudge: *vdo_lvm-look, diagnosis: *vdo_lvm-why, command: *vdo_lvm}
  - {goal: client, when: *vdo_fs-if, nudge: *vdo_fs-look, diagnosis: *vdo_fs-why, command: *vdo_fs}
  - {goal: client, when: *vdo_nfsd-if, nudge: *vdo_nfsd-look, diagnosis: *vdo_nfsd-why, command: *vdo_nfsd}
  - {goal: client, when: *vdo_export-if, nudge: *vdo_export-look, diagnosis: *vdo_export-why, command: *vdo_export}
  - {goal: client, when: *vdo_vip-if, nudge: *vdo_vip-look, diagnosis: *vdo_vip-why, command: *vdo_vip}
  - {goal: client, when: *vdo_notify-if, nudge: *vdo_notify-look, diagnosis: *vdo_notify-why, command: *vdo_notify}
  - {goal: client, when: *order-if, nudge: *order-look, diagnosis: *order-why, command: *order}
  - {goal: client, when: *local-if, nudge: *local-look, diagnosis: *local-why, command: *local}
  - {goal: client, when: *prefer-if, nudge: *prefer-look, diagnosis: *prefer-why, command: *prefer}
  - {goal: client, when: *mkdir-if, nudge: *mkdir-look, diagnosis: *mkdir-why, command: *mkdir}
  - {goal: client, when: *cleanup-if, nudge: *cleanup-look, diagnosis: *cleanup-why, command: *cleanup}
  - goal: client
    when: >-
      !(cib('node1', "//primitive[@id='vdo_export']//nvpair[contains(@value, 'rw') and contains(@value, 'no_root_squash')]") && cib('node1', "//primitive[@id='vdo_export']//nvpair[@name='fsid' and @value='0']"))
    nudge:
      ko: "node3에서 exportfs -v를 봅니다."
      en: "Look at exportfs -v on node3."
    diagnosis:
      ko: "기본값은 읽기 전용이고 root를 nobody로 취급합니다. /로 마운트하려면 fsid=0이어야 합니다."
      en: "By default an export is read-only and takes root for nobody. To be mounted as /, it needs fsid=0."
    command:
      machine: node3
      type: >-
        pcs resource update vdo_export options=rw,sync,no_root_squash fsid=0
  - goal: client
    nudge:
      ko: "node4에서 findmnt /mnt/vdo를 봅니다."
      en: "Look at findmnt /mnt/vdo on node4."
    diagnosis:
      ko: "노드의 주소가 아니라 VIP로 마운트해야 서버를 따라갑니다."
      en: "Only a mount by the VIP follows the server, not one by a node's own address."
    command:
      machine: node4
      type: >-
        umount -l /mnt/vdo 2> /dev/null; mkdir -p /mnt/vdo; mount 192.168.90.250:/ /mnt/vdo

exam:
  - id: power
    title: {ko: node4가 쓰는 동안 node3의 전원이 나갑니다., en: node3 loses its power while node4 writes.}
    do:
      # It doesn't rejoin after its fencing, so that another node has to serve.
      - run: {machine: node3, command: pcs cluster disable; sync}
      - run: &writing
          machine: node4
          command: systemd-run bash -c 'for letter in {a..z}; do printf $letter; sleep 1; done > /mnt/vdo/exam'
      - wait: 3
      - powerOff: node3
    expect:
      - &whole
        within: 150
        holds: file('node4', '/mnt/vdo/exam') == 'abcdefghijklmnopqrstuvwxyz'
        text: {ko: 쓰기가 이어지고 빠진 것이 없습니다., en: "The writing goes on, and nothing is missing."}
  - id: standby
    title: {ko: node4가 쓰는 동안 node3을 대기시켰다가 되돌립니다., en: node3 goes to standby and back while node4 writes.}
    do:
      - run: *writing
      - run: {machine: node1, command: pcs node standby node3.example.com --wait=60}
      - wait: 5
      - run: {machine: node1, command: pcs node unstandby node3.example.com}
    expect:
      - *whole
      - within: 60
        holds: has(machines.node1.cluster.resources.vdo_notify) && machines.node1.cluster.resources.vdo_notify.running == ['node3.example.com']
        text: {ko: 그룹이 node3으로 돌아옵니다., en: The group comes back to node3.}

symptoms:
  - {at: end, machine: node4, run: showmount -e 192.168.90.250, shows: /nfs-vdo/export}
