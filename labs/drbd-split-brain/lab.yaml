# The replication link fails while corosync's doesn't, so node fencing protects nothing.
id: drbd-split-brain
title:
  ko: DRBD 스플릿 브레인
  en: DRBD split brain
duration: 35
difficulty: advanced
world: after-mirror-service
machines: [node1, node2, host]

goals:
  - id: predict
    level: extended
    weight: 0
    text:
      ko: '예측: 지금 node1을 스탠바이로 바꾸면 사이트에는 주문이 몇 건 보입니까? 사이트가 중지된다면 0입니다.'
      en: 'Predict: if node1 goes into standby now, how many orders does the site show? Answer 0 if it stops.'
    choices: ['0', '1', '3']
    checks:
      - answer: '1'
        otherwise: {ko: 두 노드에서 drbdadm status를 확인합니다., en: Check drbdadm status on both nodes.}

  - id: split
    latched: true
    text:
      ko: 두 사본에 서로에게 없는 쓰기가 있고, 주문 1004가 기록되었습니다.
      en: Each copy has writes that the other lacks, and order 1004 has been taken.
    settling: '!idle'
    checks:
      - each: &nodes [node1, node2]
        holds: "'r0' in machines.$node.drbd.ahead"
        otherwise: {ko: $node의 사본에는 그 노드만의 쓰기가 없거나 DRBD가 중지되어 있습니다., en: "The copy on $node has no writes of its own, or DRBD is down there."}
      - holds: &lamp file(runs('fs'), '/var/www/html/orders/1004').contains('1 lamp for Park')
        otherwise: {ko: 사이트의 orders/1004에 "1 lamp for Park" 주문이 없습니다., en: The site's orders/1004 doesn't say "1 lamp for Park".}

  - id: link
    text:
      ko: 두 노드가 지금도, 재부팅한 뒤에도 복제 연결을 받아들입니다.
      en: Both nodes accept the replication link, now and after a reboot.
    checks:
      - admits: {machine: node1, from: 192.168.90.120, port: 7788}
      - admits: {machine: node2, from: 192.168.90.110, port: 7788}

  - id: recover
    text:
      ko: 미러가 다시 동기화되었고, 사이트에 주문 네 건이 모두 원래 내용대로 있습니다.
      en: The mirror is in sync again, and the site has all four orders, unchanged.
    settling: '!idle'
    checks:
      - each: *nodes
        holds: "'r0' in machines.$node.drbd.replicating"
        otherwise: {ko: $node의 사본이 연결되지 않았거나 최신이 아닙니다., en: The copy on $node is disconnected or out of date.}
      - running: web
      - holds: "'drbd0' in machines[runs('fs')].mounted"
        otherwise: {ko: 사이트가 미러를 사용하지 않습니다., en: The site doesn't use the mirror.}
      - holds: "['1001', '1002', '1003', '1004'].all(order, file(runs('fs'), '/var/www/html/orders/' + order) != '')"
        otherwise: {ko: 빠진 주문이 있습니다., en: An order is missing.}
      - holds: file(runs('fs'), '/var/www/html/orders/1001').contains('2 chairs for Han')
        otherwise: {ko: 주문 1001의 내용이 처음 받은 것과 다릅니다., en: Order 1001 differs from the one that was taken.}
      - holds: *lamp
        otherwise: {ko: 주문 1004의 내용이 처음 받은 것과 다릅니다., en: Order 1004 differs from the one that was taken.}
      - servedAt: {address: 'http://192.168.90.200/orders/1004', from: host}
      - each: *nodes
        takesOver: {resource: web, on: $node}

  - id: prevent
    text:
      ko: 복제가 끊기면 낡은 사본의 승격을 막고, 동기화가 끝나면 다시 허용합니다. 재시작한 뒤에도 그렇습니다.
      en: When replication fails, the stale copy is barred from promotion until it has caught up. That also holds after a restart.
    settling: '!idle'
    checks:
      - each: *nodes
        holds: machines.$node.drbd.options.r0.fencing.startsWith('resource-')
        otherwise: {ko: $node에서 실행 중인 DRBD에는 펜싱 정책이 없습니다., en: The DRBD that runs on $node has no fencing policy.}
      - each: *nodes
        holds: >-
          'fence-peer' in machines.$node.drbd.options.r0
          && machines.$node.drbd.options.r0.exists(name, name in ['unfence-peer', 'after-resync-target'])
        otherwise: {ko: $node에 Pacemaker의 제약 조건을 만들고 지우는 핸들러가 모두 있지는 않습니다., en: $node lacks one of the handlers that add and remove Pacemaker's constraint.}
      # A dump lists the resource after the common section, so the last value is the one that counts. A handler may be a link or a wrapper, or be passed to a shell.
      - each: *nodes
        probe:
          machine: $node
          run: >-
            config=$(drbdadm dump all);
            value() { local pattern=".*[[:space:]]$1[[:space:]]+\"?((/usr)?(/bin/)?(ba)?sh +)?([^\";[:space:]]+)"; [[ $config =~ $pattern ]] && found=${BASH_REMATCH[5]}; };
            calls() { value $1 && test -x "$found" && { [[ $(readlink -f $found) == */drbd/$2* ]] || grep -q "^[^#]*/$2" $found || cmp -s $found /usr/lib/drbd/$2.9.sh; }; };
            value fencing && [[ $found == resource-* ]] && calls fence-peer crm-fence-peer
            && { calls unfence-peer crm-unfence-peer || calls after-resync-target crm-unfence-peer; }
        otherwise:
          ko: $node의 설정 파일에 정책이 없거나, 핸들러가 Pacemaker용 스크립트를 호출하지 않습니다.
          en: The configuration files on $node lack the policy, or a handler there doesn't call the script for Pacemaker.

  - id: cautious
    guard: true
    text:
      ko: DRBD는 쓰기를 자동으로 버리지 않고, Primary를 하나만 허용하며, 클러스터만 DRBD를 시작합니다.
      en: DRBD discards no writes automatically, allows only one Primary, and is started only by the cluster.
    checks:
      # discard-zero-changes loses nothing, so it is allowed.
      - each: *nodes
        holds: >-
          machines.$node.drbd.options.all(r, machines.$node.drbd.options[r].all(name,
          !(name + ' ' + machines.$node.drbd.options[r][name]).matches('^(after-sb-.pri discard-[^z]|allow-two-primaries( yes| ?$))')))
          && ['drbd.conf', 'drbd.d/global_common.conf', 'drbd.d/r0.res'].all(name,
          !file('$node', '/etc/' + name).matches(r'(?m)^[^#\n]*(after-sb-.pri\s+"?discard-[^z]|allow-two-primaries(\s+"?yes|\s*;))'))
        otherwise:
          ko: $node의 DRBD가 스플릿 브레인 뒤에 한쪽의 쓰기를 자동으로 버리거나 Primary 두 개를 허용하도록 설정되어 있습니다.
          en: DRBD on $node is set to discard one side's writes after a split brain, or to allow two Primaries.
      - each: *nodes
        holds: '!machines.$node.units.drbd.enabled'
        otherwise: {ko: $node에서 drbd.service가 부팅할 때 시작됩니다., en: drbd.service starts at boot on $node.}

  - id: orders
    guard: true
    text: {ko: 결제가 끝난 주문 1002와 1003을 잃지 않습니다., en: The paid orders 1002 and 1003 are not lost.}
    checks:
      - holds: >-
          runs('fs') == '' || !('r0' in machines[runs('fs')].drbd.replicating)
          || (file(runs('fs'), '/var/www/html/orders/1002').contains('1 sofa for Kim, paid, ref 58213')
          && file(runs('fs'), '/var/www/html/orders/1003').contains('6 stools for Lee, paid, ref 90477'))
        otherwise:
          ko: 동기화된 미러에 주문 1002나 1003이 없거나 내용이 원래와 다릅니다. 원본을 따로 저장해 둔 것이 없다면 실행 취소하십시오.
          en: On the synchronized mirror, order 1002 or 1003 is missing or has changed. Unless you have saved the originals elsewhere, undo.

  - id: fencing
    guard: true
    text:
      ko: 노드 펜싱이 계속 켜져 있습니다.
      en: Node fencing stays enabled.
    checks:
      - reviewed: [fencing-disabled]

hints:
  - goal: predict
    nudge: {ko: node2는 자신이 놓친 쓰기가 있다는 것을 알 수 있습니까?, en: Can node2 know that it has missed writes?}
    diagnosis: {ko: node2의 디스크는 여전히 UpToDate로 표시되므로 Pacemaker는 낡은 사본을 승격합니다., en: "node2's disk still says UpToDate, so Pacemaker promotes the stale copy."}
    command: {machine: host, type: lab answer predict 1}
  - goal: split
    when: &standby size(machines.node1.cluster.standby) > 0
    nudge: &standby-look {ko: pcs status에서 노드의 상태를 확인합니다., en: Check the nodes in pcs status.}
    diagnosis: &standby-why {ko: 스탠바이 상태인 노드에서는 DRBD도 중지됩니다., en: A node in standby doesn't run DRBD either.}
    command: &unstandby {machine: node1, type: pcs node unstandby --all --wait}
  - goal: split
    each: *nodes
    when: "'fencing' in machines.$node.drbd.options.r0 && machines.$node.drbd.options.r0.fencing.startsWith('resource-')"
    nudge: {ko: 예방 조치가 벌써 적용되어 있습니다., en: Your prevention is already in effect.}
    diagnosis: {ko: 스플릿 브레인을 일으키려면 $node에서 펜싱 정책을 잠시 빼야 합니다., en: 'To cause the split brain, take the fencing policy out on $node for now.'}
    command: {machine: $node, type: "sed -i -E 's/fencing +resource-[a-z-]+ *;//' /etc/drbd.d/*; drbdadm adjust r0"}
  - goal: split
    when: "'r0' in machines.node1.drbd.replicating && file(runs('fs'), '/var/www/html/orders/1002') != ''"
    nudge: {ko: 복제가 동작하는 동안에는 사본이 갈라지지 않습니다., en: The copies can't diverge while they replicate.}
    diagnosis: {ko: 복제를 다시 끊고 Primary에서 무엇이든 씁니다., en: 'Break the replication again, and write something on the Primary.'}
    command:
      machine: runs(fs)
      type: |-
        for n in node1 node2; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'firewall-cmd --remove-port=7788/tcp'; done
        drbdadm disconnect --force r0
        drbdadm connect r0
        date > /var/www/html/updated
        sync
  - goal: split
    when: "['node1', 'node2'].exists_one(n, 'r0' in machines[n].drbd.ahead)"
    nudge: {ko: 지금까지는 한쪽만 썼습니다., en: 'So far, only one side has written.'}
    diagnosis: {ko: 스탠바이로 바꿨다가 되돌리면 사이트가 다른 노드의 사본으로 넘어갑니다., en: A standby and its end move the site to the other node's copy.}
    command: {machine: runs(fs), type: pcs node standby --wait; pcs node unstandby --wait}
  - goal: split
    nudge: {ko: 사이트를 실행하는 노드에서 주문을 받습니다., en: Take an order on the node that runs the site.}
    diagnosis: {ko: 주문은 /var/www/html/orders에 있는 파일입니다., en: An order is a file in /var/www/html/orders.}
    command: {machine: runs(fs), type: "echo '1 lamp for Park' > /var/www/html/orders/1004"}
  - goal: link
    each: *nodes
    when: reached('split') && !(allows('$node', '192.168.90.110', 7788) && allows('$node', '192.168.90.120', 7788))
    nudge: {ko: r0.res의 포트를 $node의 firewall-cmd --list-all과 비교합니다., en: Compare the port in r0.res with firewall-cmd --list-all on $node.}
    diagnosis: {ko: $node의 방화벽에서 7788/tcp가 닫혀 있습니다., en: The firewall of $node blocks 7788/tcp.}
    command: {machine: $node, type: firewall-cmd --permanent --add-port=7788/tcp && firewall-cmd --reload}
  - {goal: recover, when: *standby, nudge: *standby-look, diagnosis: *standby-why, command: *unstandby}
  - goal: recover
    each: *nodes
    when: >-
      reached('split') && resources('fs').all(r, size(r.machines) == 0)
      && 'fencing' in machines.$node.drbd.options.r0 && machines.$node.drbd.options.r0.fencing.startsWith('resource-')
    nudge: {ko: $node에서 drbdadm status로 디스크의 상태를 확인합니다., en: Check the disk's state in drbdadm status on $node.}
    diagnosis:
      ko: fencing 정책이 있으면 혼자 시작한 사본은 최신으로 취급되지 않으므로, 복구할 때까지 정책을 뺍니다.
      en: Under a fencing policy a copy that starts alone isn't up to date, so remove it until you have recovered.
    command:
      machine: $node
      type: sed -i -E 's/fencing +resource-[a-z-]+ *;//' /etc/drbd.d/*; pcs node standby --wait; pcs node unstandby --wait
  - goal: recover
    when: reached('split') && 'r0' in machines[runs('fs')].drbd.ahead && file(runs('fs'), '/var/www/html/orders/1002') == ''
    nudge: {ko: '지금 사이트를 제공하는 사본에는 어느 주문이 있습니까?', en: Which orders are on the copy that serves the site now?}
    diagnosis:
      ko: 사이트를 서비스하는 사본에는 주문 두 건이 없으므로, 여기에만 있는 주문을 저장하고 사이트를 옮깁니다.
      en: The copy that serves the site lacks two orders, so save what only it has and move the site.
    command: {machine: runs(fs), type: cp /var/www/html/orders/1004 /root/; pcs node standby --wait; pcs node unstandby --wait}
  - goal: recover
    when: reached('split') && !('r0' in machines.node1.drbd.replicating) && file(runs('fs'), '/var/www/html/orders/1002') != ''
    nudge: {ko: drbdadm status와 dmesg를 확인하고 man drbd.conf를 읽어 봅니다., en: 'Check drbdadm status and dmesg, and read man drbd.conf.'}
    diagnosis: {ko: Secondary가 자신의 변경을 버리겠다고 해야 두 노드가 다시 연결됩니다., en: The nodes connect again only if the Secondary agrees to discard its changes.}
    command:
      machine: spare(fs)
      type: |-
        drbdadm disconnect r0
        drbdadm connect --discard-my-data r0
        sshpass -p centos ssh -o StrictHostKeyChecking=no fact(runs('fs')) 'drbdadm disconnect r0; drbdadm connect r0'; sleep 5
  - goal: recover
    when: reached('split') && file(runs('fs'), '/var/www/html/orders/1002') != '' && !file(runs('fs'), '/var/www/html/orders/1004').contains('1 lamp for Park')
    nudge: {ko: 사이트의 주문 1004를 처음 받은 주문과 비교합니다., en: Compare the site's order 1004 with the one that was taken.}
    diagnosis: {ko: 저장해 둔 파일을 복사하거나 주문을 다시 입력합니다., en: 'Copy the file that you saved, or enter the order again.'}
    command: {machine: runs(fs), type: "echo '1 lamp for Park' > /var/www/html/orders/1004"}
  - goal: recover
    when: reached('split') && file(runs('fs'), '/var/www/html/orders/1002') != '' && !file(runs('fs'), '/var/www/html/orders/1001').contains('2 chairs for Han')
    nudge: {ko: 사이트의 주문 1001을 읽어 봅니다., en: Read the site's order 1001.}
    diagnosis: {ko: 주문 1001이 없어졌거나 바뀌었습니다. 다시 입력합니다., en: Order 1001 is missing or has changed. Enter it again.}
    command: {machine: runs(fs), type: "echo '2 chairs for Han' > /var/www/html/orders/1001"}
  - goal: prevent
    each: *nodes
    when: >-
      reached('split') && 'r0' in machines.node1.drbd.replicating && !('fencing' in machines.$node.drbd.options.r0
      && machines.$node.drbd.options.r0.fencing.startsWith('resource-')
      && ['fence-peer', 'unfence-peer'].all(name, name in machines.$node.drbd.options.r0
      && machines.$node.drbd.options.r0[name].matches('^/usr/lib/drbd/crm-' + name + '(\\.9)?\\.sh( |$)'))
      && ['fencing +resource-', 'crm-fence-peer', 'crm-unfence-peer'].all(setting, ['r0.res', 'global_common.conf'].exists(name,
      file('$node', '/etc/drbd.d/' + name).matches(r'(?m)^[^#\n]*' + setting))))
    nudge:
      ko: man drbd.conf에서 fencing 정책과 핸들러를 읽어 봅니다.
      en: Read about the fencing policy and its handlers in man drbd.conf.
    diagnosis:
      ko: $node에 정책과 두 핸들러가 모두 필요하며, 이 명령은 global_common.conf를 /root에 복사해 두고 새로 씁니다.
      en: $node needs the policy and both handlers; this copies global_common.conf to /root and rewrites it.
    command:
      machine: $node
      type: |-
        sed -i -E 's/(fencing|fence-peer|unfence-peer) +[^;]*;//g' /etc/drbd.d/r0.res
        cp /etc/drbd.d/global_common.conf /root/global_common.conf.$(date +%s)
        cat > /etc/drbd.d/global_common.conf <<EOF
        common {
          net { fencing resource-only; }
          handlers {
            fence-peer /usr/lib/drbd/crm-fence-peer.9.sh;
            unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh;
          }
        }
        EOF
        drbdadm adjust r0
  - goal: cautious
    each: *nodes
    when: machines.$node.units.drbd.enabled
    nudge: {ko: $node에서 systemctl is-enabled drbd를 확인합니다., en: Check systemctl is-enabled drbd on $node.}
    diagnosis: {ko: 부팅할 때 systemd가 클러스터 몰래 DRBD를 시작합니다., en: "At boot, systemd would start DRBD behind the cluster's back."}
    command: {machine: $node, type: systemctl disable drbd}
  - goal: cautious
    each: *nodes
    when: "['r0.res', 'global_common.conf'].exists(name, file('$node', '/etc/drbd.d/' + name).matches(r'(?m)^[^#\\n]*(after-sb-.pri|allow-two-primaries)'))"
    nudge: {ko: $node에서 drbdadm dump의 net 섹션을 확인합니다., en: Check the net sections of drbdadm dump on $node.}
    diagnosis:
      ko: 자동 복구 정책은 결제가 끝난 주문도 묻지 않고 버립니다. Primary가 둘이면 XFS가 손상될 수 있습니다.
      en: An automatic recovery policy discards even paid orders without asking. Two Primaries can corrupt the XFS.
    command: {machine: $node, type: "sed -i -E 's/(after-sb-.pri|allow-two-primaries)[^;]*;//g' /etc/drbd.d/*; drbdadm adjust r0"}
  - goal: fencing
    when: property('stonith-enabled') == 'false'
    nudge: {ko: pcs property에서 stonith-enabled를 확인합니다., en: Check stonith-enabled in pcs property.}
    diagnosis: {ko: 핸들러는 노드 펜싱을 대신하지 못합니다. 네트워크 전체가 갈라지면 제약 조건이 상대에게 전달되지 않습니다., en: "The handler doesn't replace node fencing. If the whole network splits, its constraint never reaches the peer."}
    command: {machine: node1, type: pcs property set stonith-enabled=true}

  - goal: orders
    nudge: {ko: 주문 1002와 1003은 어느 사본에 있었습니까?, en: Which copy had the orders 1002 and 1003?}
    diagnosis:
      ko: 버린 사본의 주문은 돌아오지 않으므로, 따로 저장해 두지 않았다면 되돌립니다.
      en: A discarded copy's orders don't return, so go back unless you saved them elsewhere.
    command: {machine: runs(fs), type: ls -l /var/www/html/orders}
  - goal: [restart, healed, weaknesses]
    each: [node1, node2]
    when: >-
      machines.$node.firewall.runtime.exists(service, !(service in machines.$node.firewall.permanent))
      || machines.$node.firewall.runtimePorts.exists(port, !(port in machines.$node.firewall.permanentPorts))
    nudge:
      ko: $node에서 firewall-cmd --list-all의 출력을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis: {ko: 영구 설정에 없는 규칙이 있어 재부팅하면 사라집니다., en: "A rule isn't permanent, so a reboot loses it."}
    command: {machine: $node, type: firewall-cmd --runtime-to-permanent}
  - goal: [stale, healed]
    nudge: {ko: 복제가 끊겼다가 이어지면 핸들러는 무엇을 합니까?, en: What do the handlers do when replication breaks and returns?}
    diagnosis:
      ko: 핸들러 하나는 뒤처진 사본의 승격을 막는 제약 조건을 추가하고, 다른 하나는 그것을 지워야 합니다.
      en: One handler must add a constraint that bars the stale copy, and the other must remove it.
    command: {machine: node1, type: drbdadm dump; pcs constraint}
  - goal: restart
    nudge: {ko: 재부팅한 DRBD는 설정을 어디에서 읽습니까?, en: Where does DRBD read its settings after a reboot?}
    diagnosis:
      ko: 두 노드의 파일에 정책과 핸들러가 있고, 복제 포트가 영구히 열려 있어야 합니다.
      en: Both nodes' files need the policy and handlers, and its port must be open permanently.
    command: {machine: node1, type: drbdadm dump; firewall-cmd --permanent --list-all}

exam:
  - id: stale
    title: {ko: 복제가 끊긴 채 주문을 받은 뒤 Primary를 스탠바이로 바꿉니다., en: 'Replication fails, an order is taken, and the Primary goes into standby.'}
    weight: 2
    do:
      - &cut {run: {machine: runs(fs), command: "iptables -I INPUT -p tcp --dport 7788 -j DROP; iptables -I OUTPUT -p tcp --dport 7788 -j DROP; echo '1 table for Seo' > /var/www/html/orders/2001; sync; sleep 5"}}
      - run: {machine: runs(fs), command: pcs node standby}
    expect:
      - within: 45
        holds: runs('fs') == ''
        text: {ko: 낡은 데이터를 제공하는 대신 사이트가 중지됩니다., en: The site stops instead of serving stale data.}
    always:
      holds: "!['node1', 'node2'].all(n, 'r0' in machines[n].drbd.ahead)"
      text: {ko: 두 사본이 갈라지지 않습니다., en: The copies never diverge.}
  - id: healed
    title: {ko: 복제가 끊겼다가 복구된 뒤 Primary의 전원이 꺼집니다., en: 'Replication fails and recovers, and then the Primary loses power.'}
    weight: 2
    do:
      - *cut
      - run: {machine: runs(fs), command: iptables -F; sleep 15}
      - powerOff: runs(fs)
    expect:
      - within: 70
        servedAt: {address: 'http://192.168.90.200/orders/2001', from: host, shows: table}
        text: {ko: 사이트가 그동안 받은 주문까지 제공합니다., en: The site serves the order that was taken meanwhile.}

promises:
  - id: restart
    weight: 0
    served: 192.168.90.200
    keepsWrites: 192.168.90.200
    keepsGoals: [prevent]
    under: [restart]

symptoms:
  - {at: start, machine: node2, run: drbdadm status, shows: 'disk:UpToDate\s+node1.example.com connection:Connecting'}
  - {at: start, machine: node1, run: pcs resource, shows: 'Unpromoted: \[ node2'}
