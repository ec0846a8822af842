# The first cluster and its nodes.
- slide: {ko: 클러스터 구성, en: Setting up the cluster}
  errata:
    - id: setup-unknown-host
      printed: node4# pcs cluster setup ha_cluster_lab node1.example.com node2.example.com node3.example.com
      output: "Host 'node3.example.com' is not known to pcs"
      if: here# grep -q node1.example.com /var/lib/pcsd/known-hosts && grep -q node2.example.com /var/lib/pcsd/known-hosts
      why:
        ko: 앞의 명령은 node1과 node2만 인증합니다. 이어지는 명령은 node4에서 입력하므로 node4도 클러스터에 넣습니다.
        en: The previous line authenticates only node1 and node2. The following lines are typed on node4, so the correction makes it a member too.
      fix: here# pcs host auth -u hacluster -p centos node{1..4}.example.com && pcs cluster setup ha_cluster_lab node{1..4}.example.com
    - id: not-a-member
      printed: node4# pcs cluster start --all
      command: '^(?<line>pcs (cluster (status|(start|enable|stop|destroy) --all)|status corosync))$'
      output: 'Unable to read /etc/corosync/corosync.conf|not currently running on this node|corosync not running'
      if: |
        here# test $(hostname -s) = node4 && ! test -e /etc/corosync/corosync.conf
        node1# grep -q 'cluster_name: ha_cluster_lab' /etc/corosync/corosync.conf && ! grep -q node4 /etc/corosync/corosync.conf
      why:
        ko: 슬라이드의 클러스터는 node1, node2, node3으로 구성됩니다. node4는 멤버가 아니므로 클러스터 설정이 없습니다.
        en: The slides' cluster consists of node1, node2 and node3. node4 isn't a member, so it has no cluster configuration.
      fix: node1# {{line}}

- slide: {ko: 리눅스 가상머신, en: Another virtual machine}
  errata:
    - id: node4-image-exists
      printed: &image host# virt-builder --size 30G --format qcow2 -o --root-password password:centos /var/lib/libvirtd/images/node4.qcow2 centosstream-8
      output: &parameters too many parameters
      if: here# virsh dominfo node4
      why:
        ko: "`-o` 바로 뒤에는 파일 이름이 와야 합니다. 그러나 node4는 이미 있으므로, 고쳐서 실행하면 그 디스크를 덮어씁니다."
        en: The file name must follow `-o` directly. But node4 already exists, and the corrected line would overwrite its disk.
    - id: node4-image
      printed: *image
      output: *parameters
      why:
        ko: "`-o` 바로 뒤에는 파일 이름이 와야 합니다. 디렉터리는 `/var/lib/libvirt/images`이고, 버전은 다른 노드와 같은 centosstream-9를 씁니다."
        en: The file name must follow `-o` directly. The directory is `/var/lib/libvirt/images`, and the other nodes run centosstream-9.
      fix: here# virt-builder --size 30G --format qcow2 --root-password password:centos -o /var/lib/libvirt/images/node4.qcow2 centosstream-9
    - id: node4-exists
      printed: host# virt-install --memory 4096 --vcpu 2 -n node4 --disk /var/lib/libvirtd/images/node4.qcow2,cache=none,bus=virtio -w network=default,model=virtio -w network=internal,model=virtio --graphics none --autostart --noautoconsole --import
      output: "--osinfo OS name is required|Guest name 'node4' is already in use"
      if: here# virsh dominfo node4
      why:
        ko: virt-install 4에는 `--osinfo`가 필요합니다. 그러나 node4는 이미 있으므로 다시 만들 필요가 없습니다.
        en: virt-install 4 requires `--osinfo`. But node4 already exists, so there is nothing to create.
    - id: auth-on-host
      printed: host# pcs cluster auth -u hacluster -p centos node4
      output: &no-pcs 'pcs: command not found'
      if: &on-host here# test $(hostname -s) = host
      why:
        ko: pcs는 하이퍼바이저가 아니라 노드에서 실행합니다. 또 pcs 0.10부터 호스트 인증은 `pcs host auth`로 하며, 이 클러스터는 전체 이름을 씁니다.
        en: pcs runs on the nodes, not on the hypervisor. Since pcs 0.10, hosts are authenticated with `pcs host auth`, and this cluster uses full names.
      fix: node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
    - id: add-without-cluster
      printed: host# pcs cluster node add node4 --start --enable
      output: *no-pcs
      if: |
        here# test $(hostname -s) = host
        node1# ! test -e /etc/corosync/corosync.conf
      why:
        ko: 노드 추가는 하이퍼바이저가 아니라 클러스터의 노드에서 합니다. 그런데 앞의 슬라이드에서 클러스터를 삭제했으므로 먼저 다시 만듭니다. node3은 다음 슬라이드에서 추가합니다.
        en: Nodes are added from a node of the cluster, not from the hypervisor. The previous slide destroyed the cluster, so set it up again first. The next slide adds node3.
      fix: |
        node1# pcs cluster setup ha_cluster_lab node{1,2}.example.com --start --enable --wait && pcs cluster node add node4.example.com --start --enable --wait
    - id: pcs-on-host
      printed: host# pcs cluster start node4
      command: '^pcs cluster (?<verb>node add|start|enable) node4(?<rest>( --.*)?)$'
      output: *no-pcs
      if: *on-host
      why:
        ko: pcs는 하이퍼바이저가 아니라 클러스터의 노드에서 실행하며, 노드는 전체 이름으로 지정합니다.
        en: pcs runs on a node of the cluster, not on the hypervisor, and needs the node's full name.
      fix: node1# pcs cluster {{verb}} node4.example.com{{rest}}

- slide: {ko: 노드 추가하기, en: Adding a node}
  errata:
    - id: start-enable
      printed: node4# systemctl start --enable pcsd.service
      command: '^systemctl start --enable (?<unit>\S+)$'
      output: "unrecognized option '--enable'"
      why:
        ko: "`systemctl start`에는 `--enable` 옵션이 없습니다. `enable --now`가 서비스를 시작하고 부팅 때도 시작되게 합니다. 추가할 노드에서도 pcsd가 실행 중이어야 합니다."
        en: "`systemctl start` has no `--enable`. `enable --now` starts a service and makes it start at boot. pcsd must also be running on the node that you add."
      fix: here# systemctl enable --now {{unit}}

- slide: {ko: iSCSI 연습문제, en: The exercise on iSCSI}
  errata:
    - id: session-from-before
      printed: node1# iscsiadm -m node --login
      output: '1 session requested, but 1 already present'
      if: |
        here# lsblk --scsi -no MODEL | grep -w sdb
        node4# ! targetcli ls backstores/fileio/sdb
      why:
        ko: node4를 복구하면 디스크도 사라지지만, 슬라이드는 다른 노드에서 로그아웃하라고 하지 않습니다. 이 노드에는 예전 세션이 남아 있어 예전 디스크가 그대로 보입니다. 로그아웃한 뒤 다시 로그인합니다.
        en: Restoring node4 removes its disks, but the slide doesn't have the other nodes log out. This node has kept its session, and still lists the old disks. Log out, and log in again.
      fix: here# iscsiadm -m node --logout && iscsiadm -m node --login

- slide: {ko: 클러스터 재구성 및 상태 확인, en: Rebuilding the cluster}
  errata:
    - id: auth-options-in-cluster
      printed: &auth node4# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com node4.example.com --enable --start
      command: &auth-command '^pcs host auth .*node4\.example\.com --enable --start$'
      output: &auth-output "'--enable', '--start' are not supported"
      if: here# grep -q node4.example.com /etc/corosync/corosync.conf && ! grep -q node3 /etc/corosync/corosync.conf
      why:
        ko: "`--enable`과 `--start`는 슬라이드에서 빠진 `pcs cluster setup`의 옵션입니다. 지금은 클러스터가 이미 있고 node3만 빠져 있으므로 node3을 추가합니다."
        en: "`--enable` and `--start` belong to `pcs cluster setup`, which the slide leaves out. Your cluster already exists and lacks node3, so add that node."
      fix: here# pcs host auth -u hacluster -p centos node{1..4}.example.com && pcs cluster node add node3.example.com --enable --start --wait
    - id: auth-options
      printed: *auth
      command: *auth-command
      output: *auth-output
      if: here# ! test -e /etc/corosync/corosync.conf
      why:
        ko: "`--enable`과 `--start`는 `pcs cluster setup`의 옵션입니다. 슬라이드에서는 그 명령이 빠지고 옵션만 남았습니다."
        en: "`--enable` and `--start` belong to `pcs cluster setup`. The slide has lost that command and kept its options."
      fix: here# pcs host auth -u hacluster -p centos node{1..4}.example.com && pcs cluster setup ha_cluster_lab node{1..4}.example.com --enable --start --wait

- slide: {ko: pcs-lab 연습문제, en: The exercise pcs-lab}
  errata:
    - id: node2-left-out
      printed: node4# pcs constraint location A prefers node1.example.com=100 node2.example.com=10
      command: '^pcs (constraint location|node) .*node2\.example\.com'
      output: "Node 'node2.example.com' does not appear to exist"
      if: |
        here# grep -q 'cluster_name: pcs-lab' /etc/corosync/corosync.conf && ! grep -q node2 /etc/corosync/corosync.conf
        node2# systemctl is-active pcsd && ! test -e /etc/target/saveconfig.json
      why:
        ko: 연습문제의 pcs-lab 클러스터에는 node2가 없지만, 이후의 슬라이드는 다시 네 노드를 사용합니다. node2를 추가합니다.
        en: The exercise's cluster pcs-lab leaves node2 out, but later slides use all four nodes again. Add node2.
      fix: here# pcs host auth -u hacluster -p centos node2.example.com && pcs cluster node add node2.example.com --enable --start --wait
    - id: node2-without-disks
      printed: node2# parted --script /dev/sdc "mklabel msdos"
      command: '^(?<line>parted --script /dev/sd[b-d] .*)$'
      output: Could not stat device
      if: |
        here# test $(hostname -s) = node2 && ! iscsiadm -m session
        node4# targetcli ls | grep -F file-block.raw && targetcli ls iscsi/iqn.2023-02.com.example:blocks
      why:
        ko: 연습문제는 node1, node3, node4에만 디스크를 연결하지만, 이후의 슬라이드는 node2에서도 디스크를 사용합니다. node2를 타깃에 연결합니다.
        en: The exercise connects only node1, node3 and node4 to the disks, but later slides use them on node2 too. Connect node2 to the target.
      fix: |
        node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/ create iqn.2023-02.com.example:node2.init; targetcli saveconfig
        here# dnf -y install iscsi-initiator-utils && echo InitiatorName=iqn.2023-02.com.example:node2.init > /etc/iscsi/initiatorname.iscsi && systemctl restart iscsid
        here# iscsiadm -m discovery -t sendtargets -p 192.168.90.140 --login && udevadm settle && {{line}}
    - id: target-on-node2
      printed: node4# targetcli backstores/fileio create sde /var/lib/iscsi_disks/sde_disk.img 2G
      command: '^(?<line>targetcli .*(create sde |/fileio/sde).*)$'
      output: 'targetcli: command not found'
      if: node2# targetcli ls | grep -F file-block.raw
      why:
        ko: 연습문제는 타깃을 둘 머신을 정하지 않지만, 이후의 슬라이드는 node4에 있다고 가정합니다. 지금 타깃은 node2에 있으므로 그 노드에서 입력합니다.
        en: The exercise names no machine for the target, and later slides assume node4. Yours is on node2, so type the line there.
      fix: node2# {{line}}
