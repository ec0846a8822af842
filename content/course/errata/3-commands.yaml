# The tour of pcs commands.
- slide: CONFIG/COMMAND
  errata:
    - id: restore-without-file
      printed: node4# pcs config restore
      status: 130
      why:
        ko: 파일 이름이 없으면 `backup`은 터미널에 아카이브를 출력하고 `restore`는 표준 입력을 기다립니다. 복원하려면 클러스터도 중지해야 하므로 그동안 서비스가 멈춥니다.
        en: Without a file name, `backup` writes the archive to the terminal and `restore` waits for one on standard input. Restoring also needs a stopped cluster, so the services are down meanwhile.
      fix: here# pcs config backup cluster --force && pcs cluster stop --all && pcs config restore cluster.tar.bz2 && pcs cluster start --all --wait

- slide: CONSTRAINT/LOCATE/COLOCATE
  errata:
    - id: location-too-early
      printed: node4# pcs constraint location lvm_ha_mount prefers node1=100
      command: '^pcs constraint location lvm_ha_mount prefers node1(\.example\.com)?=100$'
      output: "Node 'node1' does not appear to exist|Resource 'lvm_ha_mount' does not exist"
      if: here# grep -q node1.example.com /etc/corosync/corosync.conf && ! pcs resource config lvm_ha_mount
      why:
        ko: lvm_ha_mount는 뒤의 LVM 장에서 만들고, 노드 이름은 node1.example.com입니다. 그때까지 쓸 빈 리소스를 같은 이름으로 만듭니다.
        en: lvm_ha_mount is created later, in the chapter on LVM, and the node is named node1.example.com. Until then, a placeholder of that name will do.
      fix: here# pcs resource create lvm_ha_mount ocf:pacemaker:Dummy && pcs constraint location lvm_ha_mount prefers node1.example.com=100

- slide: {ko: INFINITY/SCORE 랩, en: The lab on scores}
  errata:
    - id: scores-without-fencing
      printed: node4# pcs resource create A ocf:pacemaker:Dummy meta priority=5
      late: true
      command: '^pcs (status|resource|resource status|status resources)( --full)?$'
      output: 'A\s+\(ocf:\w+:Dummy\):\s+Stopped'
      if: |
        here# pcs status | grep 'No stonith devices and stonith-enabled is not false'
        here# ! cibadmin -Q --xpath "//primitive[@type!='Dummy']"
      why:
        ko: 앞의 슬라이드에서 펜스 장치를 삭제했으므로 클러스터가 리소스를 시작하지 않습니다. Dummy에는 보호할 데이터가 없으므로 이 랩에서는 펜싱을 꺼도 됩니다.
        en: The earlier slides deleted the fence device, so the cluster starts no resource. A Dummy has no data to protect, so you may switch fencing off for this lab.
      fix: here# pcs property set stonith-enabled=false

- slide: DR COMMAND
  errata:
    - id: dr-password
      printed: node4# pcs host auth -uhacluster -phacluster node1.example.com node2.example.com node3.example.com node4.example.com
      command: '^pcs host auth -u ?hacluster -p ?hacluster (?<nodes>.*)$'
      output: 'Username and/or password is incorrect'
      if: here# pcs host auth -u hacluster -p centos {{nodes}}
      why:
        ko: 앞의 슬라이드에서 설정한 hacluster의 암호는 centos입니다.
        en: The password that the earlier slides gave hacluster is centos.
      fix: here# pcs host auth -u hacluster -p centos {{nodes}}
    - id: dr-setup
      printed: node4# pcs cluster setup node1.example.com node2.example.com node3.example.com node4.example.com
      output: "Chosen cluster name 'node1.example.com'"
      why:
        ko: 클러스터 이름이 빠졌습니다. 또 다음 줄에서 node3과 node4로 복구 사이트를 만들므로 주 사이트는 node1과 node2뿐이어야 합니다. 아래 명령은 지금 있는 클러스터와 그 설정을 삭제합니다.
        en: The cluster's name is missing. The next line also needs node3 and node4 for the recovery site, so the primary site can have only node1 and node2. The correction deletes the present cluster and its configuration.
      fix: |
        node1# pcs host auth -u hacluster -p centos node{1..4}.example.com; pcs cluster destroy --all --force; pcs cluster setup PRsite node{1,2}.example.com --start --wait
    - id: dr-wrong-site
      printed: node4# pcs dr set-recovery-site node3.example.com
      output: "Node 'node3.example.com' is part of local cluster"
      if: node1# test -e /etc/corosync/corosync.conf && ! grep -q node3 /etc/corosync/corosync.conf
      why:
        ko: 이 명령은 주 사이트에서 실행합니다. node4는 node3과 함께 복구 사이트에 속합니다.
        en: This command belongs on the primary site. node4 is part of the recovery site, together with node3.
      fix: node1# pcs dr set-recovery-site node3.example.com
    - id: dr-status
      printed: node4# pcs dr status
      output: "Unknown command 'status.full_cluster_status_plaintext'"
      why:
        ko: pcs 0.11.5의 버그이며 이후 버전에서 고쳐졌습니다. 대신 각 사이트에서 상태를 확인합니다.
        en: This is a bug of pcs 0.11.5, which later versions have fixed. Ask each site for its status instead.
      fix: |
        node1# pcs status
        node3# pcs status

- slide: HOST
  errata:
    - id: no-subcommand
      printed: node4# pcs node
      command: '^pcs (host|node|cluster)$'
      output: '^Usage: pcs (host|node|cluster)'
      if: here# pcs status nodes
      why:
        ko: "`pcs host`, `pcs node`, `pcs cluster`는 하위 명령이 없으면 사용법만 출력합니다. 노드 목록은 `pcs status nodes`로 봅니다."
        en: Without a subcommand, `pcs host`, `pcs node` and `pcs cluster` only print their usage. `pcs status nodes` lists the nodes.
      fix: here# pcs status nodes
    - id: node10
      printed: node4# pcs host auth -u hacluster -p centos node10.example.com
      output: 'Unable to communicate with node10.example.com'
      if: here# ! getent hosts node10.example.com
      why:
        ko: node10은 예시일 뿐이며 그런 머신은 없습니다.
        en: node10 is only an example. There is no such machine.
      fix: here# pcs host auth -u hacluster -p centos node1.example.com

- slide: NODE COMMAND
  errata:
    - id: after-dr
      printed: node4# pcs node standby node1.example.com
      output: "Node 'node1.example.com' does not appear to exist"
      if: "here# grep -q 'cluster_name: DRsite' /etc/corosync/corosync.conf"
      why:
        ko: 여기서부터는 다시 4노드 클러스터를 전제하지만, 노드가 아직 DR 슬라이드의 두 사이트로 나뉘어 있습니다. 아래 명령은 두 사이트를 삭제하고 ha_cluster_lab을 다시 만듭니다.
        en: From here on, the slides assume the four-node cluster again, but the nodes still form the two sites of the DR slide. The correction deletes both and sets up ha_cluster_lab again.
      fix: |
        node1# pcs cluster destroy --all --force
        here# pcs cluster destroy --all --force; pcs cluster setup ha_cluster_lab node{1..4}.example.com --enable --start --wait && pcs node standby node1.example.com

- slide: PROPERTY COMMAND
  errata:
    - id: maintenance-left-on
      printed: node4# pcs property set maintenance-mode=true
      late: true
      command: '^pcs status$'
      output: 'Resource management is DISABLED'
      if: |
        here# crm_attribute -N node1.example.com -n standby -Gq | grep -x on && crm_attribute -N node3.example.com -n maintenance -Gq | grep -x on
      why:
        ko: 슬라이드는 클러스터와 node3의 유지보수 모드, node1의 스탠바이를 켠 뒤 되돌리지 않습니다. 그대로 두면 이후에 만드는 리소스가 시작되지 않습니다.
        en: The slides turn on maintenance mode for the cluster and for node3, put node1 in standby, and undo none of it. Until you do, the resources of later slides won't start.
      fix: here# pcs property unset maintenance-mode && pcs node unmaintenance node3.example.com && pcs node unstandby node1.example.com

- slide: QDEVICE
  errata:
    - id: qdevice-too-early
      printed: node4# pcs qdevice status net --full
      output: &no-qnetd "Quorum device 'net' is not running|corosync-qnetd-tool.*No such file"
      if: here# ! rpm -q corosync-qnetd && ! getent hosts qdevice && ! grep -q 'model. net' /etc/corosync/corosync.conf
      why:
        ko: 이 명령은 설치 단계보다 먼저 나옵니다. 쿼럼 장치를 설정한 뒤에 그 머신에서 실행합니다.
        en: This line comes before the installation. It works on the quorum device's machine, once that has been set up.
    - id: no-qdevice-machine
      printed: node4# pcs cluster auth qdevice
      output: 'Usage: pcs cluster auth'
      if: here# ! getent hosts qdevice
      why:
        ko: pcs 0.10부터 호스트 인증은 `pcs host auth`로 합니다. 또 qdevice라는 머신이 없으므로, 연습용으로 쿼럼 장치를 설정한 node4에 그 이름을 붙입니다. 실제 쿼럼 장치는 클러스터 밖에 두어야 합니다.
        en: Since pcs 0.10, hosts are authenticated with `pcs host auth`. There is also no machine named qdevice, so for practice the correction gives that name to node4. A real quorum device must be outside the cluster.
      fix: |
        node1-4# echo 192.168.90.140 qdevice >> /etc/hosts
        here# pcs host auth -u hacluster -p centos qdevice
    - id: qdevice-status-on-node
      printed: node4# pcs qdevice status net --full
      output: *no-qnetd
      if: |
        here# ! rpm -q corosync-qnetd
        qdevice# systemctl is-active corosync-qnetd
      why:
        ko: "`pcs qdevice`는 쿼럼 장치 머신에서 쓰는 명령입니다. 클러스터 노드에서는 `pcs quorum device`를 씁니다."
        en: "`pcs qdevice` is for the quorum device's machine. On a cluster node, use `pcs quorum device`."
      fix: qdevice# pcs qdevice status net --full
    - id: qdeivce
      printed: node4# pcs qdeivce stop net
      output: '^Usage: pcs \['
      why:
        ko: "`qdevice`의 오타입니다. 클러스터가 쓰고 있는 쿼럼 장치를 중지하려면 `--force`도 필요합니다."
        en: "`qdevice` is misspelled. Stopping a quorum device that a cluster is using also needs `--force`."
      fix: here# pcs qdevice stop net --force
    - id: device-removed
      printed: node4# pcs quorum device status
      output: "Can't connect to QDevice socket"
      if: here# test -e /etc/corosync/corosync.conf && ! grep -q 'model. net' /etc/corosync/corosync.conf && test -d /etc/corosync/qnetd/nssdb
      why:
        ko: 바로 앞 줄에서 쿼럼 장치를 클러스터에서 제거했으므로 보여 줄 상태가 없습니다. 제거되었는지는 설정에서 확인합니다.
        en: The line before this one removes the device from the cluster, so there is no status to show. The configuration confirms that it is gone.
      fix: here# pcs quorum config

- slide: STONITH COMMAND
  errata:
    - id: example-device
      printed: node4# stonith_admin --reboot node2
      command: '^stonith_admin --reboot node2(\.example\.com)?$'
      output: "Couldn't fence node2.*No such device"
      if: here# pcs stonith config ipmi-fence-node1 | grep -F 10.0.0.1
      why:
        ko: 이 슬라이드의 펜스 장치는 주소와 암호가 가짜인 예시이고 node2를 대상으로 하지도 않습니다. 예시 장치를 지우고 node2를 다시 시작합니다. 동작하는 장치는 다음 슬라이드에서 만듭니다.
        en: This slide's fence device is an example with an invented address and password, and doesn't cover node2. Delete it, and start node2 again. The next slide creates a device that works.
      fix: here# pcs stonith delete ipmi-fence-node1 && pcs cluster start node2.example.com --wait
