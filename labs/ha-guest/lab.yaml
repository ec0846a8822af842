id: ha-guest
title: {ko: 멈추지 않고 옮겨 가는 게스트, en: A guest that moves without stopping}
duration: 30
difficulty: intermediate
subject: cluster
world: after-hypervisors
machines: [node1, node2, host]

goals:
  - id: path
    text: {ko: 두 노드 사이에 마이그레이션 경로가 양방향으로 열려 있습니다., en: The way for a migration is open in both directions.}
    checks:
      - probe: {machine: node1, run: ssh -o BatchMode=yes node2 true}
        otherwise: {ko: node1의 root가 입력 없이 node2에 로그인할 수 없습니다., en: "root on node1 can't log in to node2 without a prompt."}
      - probe: {machine: node2, run: ssh -o BatchMode=yes node1 true}
        otherwise: {ko: node2의 root가 입력 없이 node1에 로그인할 수 없습니다., en: "root on node2 can't log in to node1 without a prompt."}
      # libvirt takes the lowest free port. Once a migration has worked, the promises try the way back, also after a restart.
      - each: &nodes [node1, node2]
        holds: "reached('emptied') || allows('$node', '$node' == 'node1' ? '192.168.90.120' : '192.168.90.110', 49152)"
        otherwise: {ko: $node의 방화벽이 지금 또는 재부팅 뒤에 마이그레이션 포트를 막습니다., en: 'The firewall of $node blocks the migration ports, now or after a reboot.'}

  - id: managed
    text: {ko: 게스트는 클러스터만 시작하며 어느 노드에서나 실행할 수 있습니다., en: 'Only the cluster starts the guest, and either node can run it.'}
    settling: '!idle'
    checks:
      - running: VirtualDomain
      - servedAt: {address: 'http://192.168.90.210/', from: host, shows: shop is open}
      - each: *nodes
        holds: file('$node', parameter('VirtualDomain', 'config')).contains('<name>shop</name>')
        otherwise: {ko: $node에 게스트의 XML 파일이 없습니다., en: "$node doesn't have the guest's XML file."}
      - reviewed: [guest-autostart]
      - each: *nodes
        holds: >-
          ![file('$node', '/etc/crontab'), files('$node', '/etc/cron.d'), files('$node', '/var/spool/cron'), files('$node', '/etc/rc.d'), files('$node', '/etc/systemd/system')]
          .exists(text, text.matches('(^|\\n)[^#\\n]*virsh .*(create|start) '))
        otherwise: {ko: '$node의 cron 작업, rc.local 또는 유닛에 게스트를 시작하는 명령이 있습니다.', en: 'A cron job, rc.local or a unit on $node has a command that starts a guest.'}

  - id: emptied
    text: {ko: node1을 스탠바이로 바꾸면 게스트가 재부팅 없이 node2로 옮겨 갑니다., en: 'With node1 on standby, the guest has moved to node2 without a reboot.'}
    latched: true
    settling: '!idle'
    checks:
      - holds: "'node1' in machines.node2.cluster.standby && runs('VirtualDomain') == 'node2'"
        otherwise: {ko: 아직 node1을 라이브 마이그레이션으로 비우지 않았습니다., en: node1 has not been emptied by a live migration yet.}
      - probe: {machine: node2, run: virsh domstate shop --reason, shows: migrated}
        otherwise: {ko: 게스트가 마이그레이션되지 않고 node2에서 새로 부팅했습니다., en: 'The guest was booted on node2, not migrated.'}

  - id: back
    text: {ko: 점검이 끝나 두 노드 모두 다시 게스트를 받을 수 있습니다., en: 'The maintenance is over, and both nodes can take the guest again.'}
    settling: '!idle'
    checks:
      - holds: reached('emptied')
        otherwise: {ko: 먼저 node1을 비웁니다., en: Empty node1 first.}
      - each: *nodes
        takesOver: {resource: VirtualDomain, on: $node}

  - id: intact
    guard: true
    text: {ko: 실행 중인 게스트에 고장이 없습니다., en: No running guest has failed.}
    checks:
      - each: *nodes
        holds: "!('shop' in machines.$node.guests) || machines.$node.guests['shop'] != 'failed'"
        otherwise:
          ko: $node의 게스트가 고장 났습니다. 스토리지를 확인하고 재시작합니다. 두 노드에서 동시에 실행된 적이 있다면 디스크가 손상된 것이므로 실행 취소하거나 처음부터 다시 시작하십시오.
          en: The guest on $node has failed. Check its storage, and restart it. If it ever ran on both nodes at once, its disk is damaged, so undo or start over.

hints:
  - goal: path
    each: *nodes
    when: "![49152, 49215].all(port, allows('$node', '$node' == 'node1' ? '192.168.90.120' : '192.168.90.110', port))"
    nudge: {ko: $node에서 firewall-cmd --list-ports를 확인합니다., en: Check firewall-cmd --list-ports on $node.}
    diagnosis: {ko: 게스트의 메모리는 SSH가 아닌 별도의 TCP 연결로 전송됩니다., en: "The guest's memory travels over a TCP connection of its own, not through SSH."}
    command: {machine: $node, type: firewall-cmd --permanent --add-port=49152-49215/tcp; firewall-cmd --reload}
  - goal: path
    each: *nodes
    when: "!file('$node' == 'node1' ? 'node2' : 'node1', '/root/.ssh/authorized_keys').contains('root@$node')"
    nudge: &login {ko: 각 노드에서 상대 노드에 ssh로 로그인해 봅니다., en: 'On each node, try to log in to the other with ssh.'}
    diagnosis: {ko: 에이전트는 암호를 입력할 수 없으므로 $node에 키가 필요합니다., en: "The agent can't type a password, so $node needs a key."}
    command:
      machine: $node
      type: |-
        test -f ~/.ssh/id_ed25519 || ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519
        sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no fact('$node' == 'node1' ? 'node2' : 'node1')
  - goal: path
    nudge: *login
    diagnosis: {ko: 에이전트는 클러스터의 노드 이름으로 접속하므로 그 이름의 호스트 키를 알고 있어야 합니다., en: 'The agent connects by the node name, so the host key must be known under that name.'}
    command: {machine: node1, type: ssh -o StrictHostKeyChecking=no node2 ssh -o StrictHostKeyChecking=no node1 true}
  # A file in /etc/libvirt goes when the guest is undefined, so it is not worth copying.
  - goal: managed
    each: *nodes
    when: >-
      resources('VirtualDomain').map(r, r.parameters.config).exists(path, !inside(path, '/etc/libvirt')
      && file('$node', path).contains('<name>shop</name>') && !['node1', 'node2'].all(n, file(n, path).contains('<name>shop</name>')))
    nudge: &xml {ko: 두 노드에 게스트의 XML 파일이 있습니까?, en: Do both nodes have the guest's XML file?}
    diagnosis: &not-copied {ko: 게스트의 XML 파일이 $node에만 있고 클러스터는 이를 복사해 주지 않습니다., en: "Only $node has the guest's XML file, and the cluster doesn't copy it."}
    command:
      machine: $node
      type: |-
        ssh fact('$node' == 'node1' ? 'node2' : 'node1') mkdir -p $(dirname fact(parameter('VirtualDomain', 'config')))
        scp fact(parameter('VirtualDomain', 'config')) fact(('$node' == 'node1' ? 'node2:' : 'node1:') + parameter('VirtualDomain', 'config'))
        pcs resource refresh
  - goal: managed
    each: *nodes
    when: >-
      size(resources('VirtualDomain')) == 0 && file('$node', '/etc/pacemaker/shop.xml').contains('<name>shop</name>')
      && !['node1', 'node2'].all(n, file(n, '/etc/pacemaker/shop.xml').contains('<name>shop</name>'))
    nudge: *xml
    diagnosis: *not-copied
    command:
      machine: $node
      type: >-
        scp /etc/pacemaker/shop.xml fact('$node' == 'node1' ? 'node2' : 'node1'):/etc/pacemaker/
  - goal: managed
    each: *nodes
    when: >-
      'shop' in machines.$node.guests && ['node1', 'node2'].exists(n,
      !file(n, size(resources('VirtualDomain')) > 0 ? parameter('VirtualDomain', 'config') : '/etc/pacemaker/shop.xml').contains('<name>shop</name>'))
    nudge: *xml
    diagnosis:
      ko: 두 노드 모두에 XML 파일이 필요하므로, 게스트의 정의를 /etc/pacemaker/shop.xml에 저장해 사용합니다.
      en: Both nodes need an XML file, so save the guest's definition as /etc/pacemaker/shop.xml and use that.
    command:
      machine: $node
      type: |-
        virsh dumpxml --inactive shop > /etc/pacemaker/shop.xml
        scp /etc/pacemaker/shop.xml fact('$node' == 'node1' ? 'node2' : 'node1'):/etc/pacemaker/ fact(size(resources('VirtualDomain')) > 0 ? '&& pcs resource update ' + resource('VirtualDomain').id + ' config=/etc/pacemaker/shop.xml && pcs resource refresh' : '')
  - goal: managed
    when: size(resources('VirtualDomain')) == 0
    nudge: {ko: pcs resource describe VirtualDomain을 읽어 봅니다., en: Read pcs resource describe VirtualDomain.}
    diagnosis: {ko: 클러스터는 이미 실행 중인 게스트를 그대로 넘겨받습니다., en: The cluster adopts a guest that already runs.}
    command: {machine: node1, type: pcs resource create shop ocf:heartbeat:VirtualDomain config=/etc/pacemaker/shop.xml migration_transport=ssh meta allow-migrate=true}
  - goal: managed
    each: *nodes
    when: >-
      [file('$node', '/etc/crontab'), files('$node', '/etc/cron.d'), files('$node', '/var/spool/cron'), files('$node', '/etc/rc.d'), files('$node', '/etc/systemd/system')]
      .exists(text, text.matches('(^|\\n)[^#\\n]*virsh .*(create|start) '))
    nudge: {ko: $node의 /etc와 /var/spool/cron에서 virsh를 검색합니다., en: Search /etc and /var/spool/cron on $node for virsh.}
    diagnosis: {ko: cron이나 부팅 때의 virsh 명령은 게스트가 다른 노드에서 실행 중이어도 하나 더 시작합니다., en: A virsh command in cron or at boot starts a second copy while the guest runs on the other node.}
    command:
      machine: $node
      type: grep -rls virsh /etc/crontab /etc/cron.d /var/spool/cron /etc/rc.d /etc/systemd/system | xargs sed -Ei '/virsh .*(create|start) /s/^/#/'
  - goal: managed
    when: "['node1', 'node2'].all(n, !('shop' in machines[n].guests) || machines[n].guests['shop'] != 'failed')"
    nudge: {ko: virsh dominfo shop에서 Autostart를 확인합니다., en: Check Autostart in virsh dominfo shop.}
    diagnosis: {ko: libvirt는 게스트가 다른 노드에서 실행 중인지 모릅니다., en: "libvirt doesn't know whether the guest runs on another node."}
    command: {machine: node1, type: virsh undefine shop}
  - goal: emptied
    when: size(resources('VirtualDomain')) > 0 && (!same(meta('VirtualDomain', 'allow-migrate'), 'true') || parameter('VirtualDomain', 'migration_transport') != 'ssh')
    nudge: {ko: pcs resource config를 확인합니다., en: Check pcs resource config.}
    diagnosis: {ko: 클러스터에는 마이그레이션 허용이 필요하고 에이전트에는 전송 방식이 필요합니다., en: 'The cluster needs permission to migrate, and the agent needs a transport.'}
    command: {machine: node1, type: pcs resource update resource(VirtualDomain) migration_transport=ssh meta allow-migrate=true; crm_resource --wait}
  - goal: emptied
    when: runs('VirtualDomain') == 'node2'
    nudge: {ko: 게스트는 지금 어느 노드에 있습니까?, en: Where is the guest now?}
    diagnosis: {ko: 게스트를 node1로 되돌린 뒤 다시 시도합니다., en: 'Bring the guest back to node1, and try again.'}
    command:
      machine: node1
      type: |-
        pcs resource cleanup
        pcs node unstandby node1
        pcs node standby node2; sleep 30
        pcs node unstandby node2
        pcs node standby node1; sleep 30
  - goal: emptied
    nudge: {ko: 노드의 리소스를 모두 내보내는 명령은 무엇입니까?, en: Which command moves every resource off a node?}
    diagnosis: {ko: 스탠바이 노드는 리소스를 실행하지 않습니다., en: A node on standby runs no resource.}
    command: {machine: node1, type: pcs node standby node1; sleep 30}
  - goal: back
    nudge: {ko: pcs status에서 노드의 상태와 실패 기록을 확인합니다., en: Check the nodes and the failures in pcs status.}
    diagnosis: {ko: 스탠바이는 해제할 때까지 유지됩니다., en: Standby lasts until you end it.}
    command: {machine: node1, type: pcs node unstandby --all; pcs resource cleanup}

  - goal: intact
    nudge: {ko: 게스트가 두 노드에서 동시에 실행된 적이 있습니까?, en: Has the guest ever run on both nodes at once?}
    diagnosis:
      ko: 게스트가 두 노드에서 동시에 실행되었다면 디스크가 손상되었으므로 되돌리고, 아니면 스토리지를 확인하고 재시작합니다.
      en: If the guest ever ran on both nodes its disk is damaged, so go back; otherwise check its storage and restart it.
    command: {machine: node1, type: pcs status --full}
  - goal: maintenance
    each: [node1, node2]
    when: "![49152, 49215].all(port, allows('$node', '$node' == 'node1' ? '192.168.90.120' : '192.168.90.110', port))"
    nudge:
      ko: $node에서 firewall-cmd --permanent --list-ports 출력을 확인합니다.
      en: Check firewall-cmd --permanent --list-ports on $node.
    diagnosis:
      ko: 게스트가 $node 쪽으로 옮겨 올 때 쓰는 포트가 모두 열려 있지는 않습니다.
      en: Not all ports for a migration to $node are open for good.
    command: {machine: $node, type: firewall-cmd --permanent --add-port=49152-49215/tcp; firewall-cmd --reload}
  - goal: weaknesses
    each: *nodes
    when: machines.$node.running && !(machines.$node.units.firewalld.active && machines.$node.units.firewalld.enabled)
    nudge: {ko: $node에서 systemctl status firewalld 출력을 확인합니다., en: Check systemctl status firewalld on $node.}
    diagnosis: {ko: 방화벽을 켜고 마이그레이션 포트를 엽니다., en: 'Turn the firewall on, and open the migration ports.'}
    command:
      machine: $node
      type: systemctl enable --now firewalld; firewall-cmd --permanent --add-port=49152-49215/tcp; firewall-cmd --reload
  - goal: [failure, weaknesses]
    when: >-
      resources('VirtualDomain').exists(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0
      && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))
    nudge: {ko: pcs resource config에서 monitor 작업을 확인합니다., en: Check the monitor operations in pcs resource config.}
    diagnosis:
      ko: 장애는 monitor가 발견하는데, 1분 이내 간격으로 실행되는 monitor가 없는 리소스가 있습니다.
      en: Only a monitor finds a failure, and a resource has none that runs at least once a minute.
    command:
      machine: node1
      type: pcs resource update fact(resources('VirtualDomain').filter(r, !r.operations.exists(op, op.name == 'monitor' && seconds(op.interval) > 0 && seconds(op.interval) <= 60 && op.all(key, key != 'enabled' || op[key] != 'false')))[0].id) op monitor interval=10s
  - goal: maintenance
    nudge: {ko: 게스트는 양방향 모두 재부팅 없이 옮겨 갈 수 있습니까?, en: Can the guest move in both directions without a reboot?}
    diagnosis:
      ko: 라이브 마이그레이션에는 allow-migrate=true와, 양방향의 SSH 키와 마이그레이션 포트가 필요합니다.
      en: A live migration takes allow-migrate=true, and SSH keys and migration ports both ways.
    command: {machine: node1, type: pcs resource config resource(VirtualDomain)}
  - goal: failure
    nudge: {ko: 다른 노드가 넘겨받으려면 무엇이 필요합니까?, en: What does another node need in order to take over?}
    diagnosis:
      ko: 두 노드에 같은 XML 파일이 있어야 하고, monitor가 죽은 게스트를 곧 발견해야 합니다.
      en: Both nodes need the same XML file, and a monitor must soon find a dead guest.
    command: {machine: node1, type: pcs resource config resource(VirtualDomain)}

promises:
  - id: maintenance
    weight: 2
    served: &guest VirtualDomain
    oneHolder: *guest
    keepsWrites: *guest
    under: [standby]
    within: 2
  - id: failure
    weight: 2
    served: *guest
    oneHolder: *guest
    keepsWrites: *guest
    under: [power-off, kill]
    within: 60

symptoms:
  - {at: start, machine: node1, run: virsh dominfo shop, shows: 'Autostart: +enable'}
