# A group that starts cleanly can still break its initiators at every move, so the last goal tries one with a client.
id: ha-target
title: {ko: 고가용성 iSCSI 타깃, en: A highly available iSCSI target}
duration: 35
difficulty: advanced
subject: cluster
world: after-storage-pair
machines: [node1, node2, node3, host]
files:
  - {from: files/try-switchover, machine: node3, to: /usr/local/bin/try-switchover, mode: '755'}

goals:
  - id: prepare
    text: {ko: 두 서버 모두 타깃을 실행하고 접속을 받을 준비가 되었습니다., en: Both servers are ready to run a target and accept connections.}
    checks:
      - each: &nodes [node1, node2]
        holds: "'targetcli' in machines.$node.packages"
        otherwise: {ko: $node에 targetcli가 설치되어 있지 않습니다., en: targetcli is not installed on $node.}
      - each: *nodes
        admits: {machine: $node, from: 192.168.90.130, port: 3260}

  - id: export
    text: {ko: 클러스터가 192.168.90.200에서 node3에만 미러를 제공합니다., en: 'The cluster exports the mirror at 192.168.90.200, to node3 alone.'}
    settling: '!idle'
    checks:
      - running: IPaddr2 ip=192.168.90.200
      - running: iSCSITarget iqn=iqn.2023-02.com.example:ha
      - &exported {running: iSCSILogicalUnit}
      - holds: "['node1', 'node2'].exists(n, machines[n].listening.exists(socket, socket in ['192.168.90.200:3260', '*:3260']))"
        otherwise: {ko: 타깃이 192.168.90.200의 3260번 포트에서 접속을 받지 않습니다., en: "The target doesn't listen on port 3260 of 192.168.90.200."}
      - holds: >-
          ['iSCSITarget', 'iSCSILogicalUnit'].all(agent, parameter(agent, 'allowed_initiators') in ['', machines.node3.initiator.name])
          && parameter('iSCSITarget', 'allowed_initiators') != ''
        otherwise: {ko: 타깃이 node3의 이니시에이터만 허용해야 합니다., en: "The target must admit node3's initiator, and no other."}
      - holds: >-
          follows('iSCSILogicalUnit', 'mirror') && cib('node1', "//rsc_colocation[.//@*[.='Promoted' or .='Master']]")
        otherwise: {ko: LUN을 미러가 승격된 노드에 묶는 제약 조건이 없습니다., en: Nothing keeps the LUN on the node where the mirror is promoted.}
      - holds: >-
          waitsFor('iSCSILogicalUnit', 'mirror') && cib('node1', "//rsc_order[.//@*[.='promote']]")
        otherwise: {ko: LUN이 미러의 승격을 기다리지 않습니다., en: The LUN doesn't wait for the mirror's promotion.}
      - each: *nodes
        mayRun: {resource: iSCSILogicalUnit, on: $node}

  - id: client
    text: {ko: node3이 이 디스크를 /srv에 마운트해서 기존 주문을 읽습니다., en: 'node3 has the disk mounted on /srv, and reads the existing orders.'}
    checks:
      - &mounted
        probe: {machine: node3, run: 'lsblk -no MOUNTPOINT /dev/disk/by-path/ip-192.168.90.200:* | grep -x /srv && grep chairs /srv/orders', limit: 30}
        otherwise: {ko: node3이 가상 IP를 통해 /srv/orders를 읽지 못합니다., en: node3 can't read /srv/orders through the virtual IP.}

  - id: seamless
    text: {ko: 타깃이 옮겨 가도 이니시에이터에 I/O 오류가 나지 않습니다., en: An initiator gets no I/O error when the target moves.}
    settling: '!idle'
    checks:
      - *exported
      - *mounted
      # The probe doesn't call try-switchover, which the student can edit.
      - probe:
          machine: node3
          limit: 90
          run: |
            promoted() { ssh node1.example.com pcs resource status mirror-clone | awk '/ Promoted:/ {print $4}'; }
            active=$(promoted)
            ssh $active 'pcs node standby && sleep 20' &
            for number in $(seq 100); do echo "order $number" >> /srv/orders && sync /srv/orders || exit; sleep 0.1; done
            wait $! && test "$(promoted)" != "$active"
        otherwise: {ko: 복사본에서 타깃이 옮겨 가지 않았거나 옮기는 동안 쓰기가 실패했습니다. try-switchover로 확인합니다., en: "In a copy, the target didn't move, or a write failed during the move. Run try-switchover."}

hints:
  - goal: prepare
    each: *nodes
    when: "!('targetcli' in machines.$node.packages)"
    nudge: {ko: 에이전트는 어떤 도구로 타깃을 만듭니까?, en: Which tool do the agents build the target with?}
    diagnosis: {ko: 타깃을 넘겨받을 노드에도 targetcli가 있어야 합니다., en: The node that takes over needs targetcli too.}
    command: {machine: $node, type: dnf -y install targetcli; pcs resource cleanup}
  - goal: prepare
    each: *nodes
    when: "!allows('$node', '192.168.90.130', 3260)"
    nudge: {ko: $node의 방화벽을 확인합니다., en: Check the firewall of $node.}
    diagnosis: {ko: 이니시에이터는 TCP 3260번 포트로 접속합니다., en: Initiators connect to TCP port 3260.}
    command: {machine: $node, type: firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload}
  - goal: export
    when: size(resources('IPaddr2')) == 0
    nudge: {ko: 이니시에이터는 어느 주소로 다시 접속합니까?, en: Which address does an initiator reconnect to?}
    diagnosis: {ko: 타깃을 따라다니는 가상 IP가 필요합니다., en: The target needs a virtual IP that moves with it.}
    command: {machine: node1, type: pcs resource create vip IPaddr2 ip=192.168.90.200 cidr_netmask=24 --group san}
  - goal: export
    when: >-
      !cib('node1', "//rsc_colocation[@with-rsc-role='Promoted' and @score='INFINITY']")
    nudge: {ko: 어느 노드가 /dev/drbd0에 쓸 수 있습니까?, en: Which node can write to /dev/drbd0?}
    diagnosis: {ko: 그룹을 미러의 Promoted 역할과 코로케이션으로 묶습니다., en: Colocate the group with the Promoted role of the mirror.}
    command:
      machine: node1
      type: |-
        pcs constraint colocation add fact(resource('IPaddr2').parents[0]) with Promoted mirror-clone --force
        pcs resource cleanup
  - goal: export
    when: >-
      !cib('node1', "//rsc_order[@first-action='promote' and @then-action='start']")
    nudge: {ko: 코로케이션은 순서를 정하지 않습니다., en: A colocation doesn't give an order.}
    diagnosis: {ko: 그룹은 미러가 승격된 뒤에 시작해야 합니다., en: The group must start after the mirror is promoted.}
    command: {machine: node1, type: "pcs constraint order promote mirror-clone then start fact(resource('IPaddr2').parents[0])"}
  - goal: export
    when: size(resources('iSCSITarget')) == 0
    nudge: {ko: pcs resource describe iSCSITarget을 읽어 봅니다., en: Read pcs resource describe iSCSITarget.}
    diagnosis: {ko: '타깃 리소스에는 이름, 포털, 허용할 이니시에이터가 필요합니다.', en: 'The target needs its name, its portal and the initiators that it admits.'}
    command:
      machine: node1
      type: |-
        pcs resource create target iSCSITarget iqn=iqn.2023-02.com.example:ha portals=192.168.90.200:3260 allowed_initiators=iqn.2023-02.com.example:node3.init --group fact(resource('IPaddr2').parents[0]) --before fact(size(resources('iSCSILogicalUnit')) > 0 ? resource('iSCSILogicalUnit').id : resource('IPaddr2').id)
        pcs resource cleanup
  - goal: export
    when: size(resources('iSCSILogicalUnit')) == 0
    nudge: {ko: pcs resource describe iSCSILogicalUnit을 읽어 봅니다., en: Read pcs resource describe iSCSILogicalUnit.}
    diagnosis: {ko: LUN은 타깃 다음에 시작하는 별도의 리소스입니다., en: 'A LUN is a resource of its own, which starts after its target.'}
    command:
      machine: node1
      type: >-
        pcs resource create lun iSCSILogicalUnit target_iqn=iqn.2023-02.com.example:ha lun=0 path=/dev/drbd0
        --group fact(resource('iSCSITarget').parents[0]) --after resource(iSCSITarget)
  - goal: client
    when: size(resources('portblock action=block')) > size(resources('portblock action=unblock'))
    nudge: {ko: 막아 둔 포트는 누가 다시 엽니까?, en: What opens the blocked port again?}
    diagnosis: {ko: 그룹의 끝에 포트를 여는 portblock 리소스가 필요합니다., en: The group must end with a portblock resource that unblocks it.}
    command:
      machine: node1
      type: pcs resource create unblock portblock ip=192.168.90.200 portno=3260 protocol=tcp action=unblock --group fact(resource('portblock').parents[0])
  - goal: export
    when: size(resources('iSCSITarget')) > 0 && !(parameter('iSCSITarget', 'portals') in ['192.168.90.200', '192.168.90.200:3260'])
    nudge: {ko: 활성 서버에서 targetcli ls의 portals를 확인합니다., en: Check the portals in targetcli ls on the active server.}
    diagnosis: {ko: 타깃이 가상 IP에서 접속을 받지 않습니다., en: The target doesn't listen on the virtual IP.}
    command: {machine: node1, type: 'pcs resource update resource(iSCSITarget) portals=192.168.90.200:3260'}
  - goal: export
    nudge: {ko: pcs resource config의 이름과 주소를 과제와 비교합니다., en: Compare the names and addresses in pcs resource config with the task.}
    diagnosis: {ko: 두 리소스의 타깃 이름이 같아야 합니다. allowed_initiators가 없으면 누구나 쓸 수 있습니다., en: 'Both resources must name the same target. Without allowed_initiators, anyone may write.'}
    command:
      machine: node1
      type: |-
        pcs resource update resource(iSCSITarget) iqn=iqn.2023-02.com.example:ha portals=192.168.90.200:3260 allowed_initiators=iqn.2023-02.com.example:node3.init
        pcs resource update resource(iSCSILogicalUnit) target_iqn=iqn.2023-02.com.example:ha path=/dev/drbd0
        pcs resource cleanup
  - goal: client
    nudge: {ko: node3에서 iscsiadm -m session과 dmesg를 확인합니다., en: Check iscsiadm -m session and dmesg on node3.}
    diagnosis: {ko: 가상 IP로 로그인한 뒤 마운트합니다. I/O 오류로 중단된 XFS는 다시 마운트해야 합니다., en: 'Log in at the virtual IP, and mount. An XFS that an I/O error has shut down must be mounted again.'}
    command:
      machine: node3
      type: |-
        umount /srv
        iscsiadm -m discovery -t sendtargets -p 192.168.90.200 --login
        iscsiadm -m session --rescan; sleep 2
        mount /dev/sdb /srv
  - goal: seamless
    nudge: {ko: 그룹은 역순으로 중지됩니다. LUN이 없어지는 순간에도 타깃에 접속할 수 있습니까?, en: A group stops in reverse order. Can the target still be reached when its LUN goes?}
    diagnosis: {ko: 가상 IP가 맨 마지막에 시작하고 맨 먼저 중지되어야 합니다., en: The virtual IP must start last and stop first.}
    command: {machine: node1, type: "pcs resource group add fact(resource('iSCSILogicalUnit').parents[0]) resource(IPaddr2) --after resource(iSCSILogicalUnit)"}

  - goal: [power, blackout, weaknesses]
    each: [node1, node2]
    when: >-
      machines.$node.firewall.runtime.exists(service, !(service in machines.$node.firewall.permanent))
      || machines.$node.firewall.runtimePorts.exists(port, !(port in machines.$node.firewall.permanentPorts))
    nudge:
      ko: $node에서 firewall-cmd --list-all의 출력을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis: {ko: 영구 설정에 없는 규칙이 있어 재부팅하면 사라집니다., en: "A rule isn't permanent, so a reboot loses it."}
    command: {machine: $node, type: firewall-cmd --runtime-to-permanent}
  - goal: [power, weaknesses]
    when: >-
      resources('iSCSITarget|iSCSILogicalUnit|IPaddr2').exists(r, !r.operations.exists(op, op.name == 'monitor'
      && seconds(op.interval) > 0 && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))
    nudge: {ko: pcs resource config에서 monitor 작업을 확인합니다., en: Check the monitor operations in pcs resource config.}
    diagnosis:
      ko: 장애는 monitor가 발견하는데, 1분 이내 간격으로 실행되는 monitor가 없는 리소스가 있습니다.
      en: Only a monitor finds a failure, and a resource has none that runs at least once a minute.
    command:
      machine: node1
      type: pcs resource update fact(resources('iSCSITarget|iSCSILogicalUnit|IPaddr2').filter(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0 && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))[0].id) op monitor interval=10s
  - goal: [power, blackout]
    nudge: {ko: 타깃이 옮겨 가거나 재시작되는 동안 이니시에이터는 무엇을 봅니까?, en: What does an initiator see while the target moves or restarts?}
    diagnosis:
      ko: 가상 IP는 승격과 타깃, LUN이 모두 준비된 뒤에만 응답해야 합니다.
      en: The virtual IP may answer only after the promotion, the target and its LUN.
    command: {machine: node1, type: pcs resource config; pcs constraint}

promises:
  - id: power
    weight: 3
    served: 192.168.90.200
    oneHolder: 192.168.90.200
    keepsWrites: 192.168.90.200
    under: [power-off, split, standby]
    within: 90
  - id: blackout
    served: 192.168.90.200
    keepsGoals: [export]
    under: [restart]

symptoms:
  - {at: start, machine: node1, run: drbdadm status, shows: 'peer-disk:UpToDate'}
