# The checks empty a log in a copy, give the running daemon something to report, and look for the new line.
id: cluster-logging
title: {ko: 로그를 남기지 않는 클러스터, en: The cluster that kept no logs}
duration: 20
difficulty: intermediate
world: after-practice-pair
machines: [node1, node2, host]

goals:
  - id: corosync
    text: {ko: Corosync가 /var/log/cluster/membership.log와 저널에 기록합니다., en: Corosync logs to /var/log/cluster/membership.log and to the journal.}
    checks:
      - each: &nodes [node1, node2]
        probe:
          machine: $node
          run: |
            log=/var/log/cluster/membership.log
            test -f $log && : > $log && sleep 1 && since=$(date '+%F %T') && pkill -x corosync && sleep 0.5 &&
              grep -F '[SERV' $log && journalctl -t corosync --since "$since" | grep -F '[SERV'
        otherwise:
          ko: 복사본에서 $node의 Corosync를 중지해 보았지만 파일과 저널 중 적어도 한쪽에 기록되지 않았습니다.
          en: Corosync on $node was stopped in a copy, and the file or the journal has no word of it.
      - each: *nodes
        probe:
          machine: $node
          run: corosync-cmapctl | grep -E 'logger_subsys.*(to_(syslog|logfile) .* = (off|no)|_priority .* = (warning|err|crit|alert|emerg))'
          status: 1
        otherwise:
          ko: $node에서 Corosync의 일부 서브시스템이 파일이나 저널에 기록하지 않습니다.
          en: On $node, a subsystem of Corosync keeps its notices from the file or the journal.
      # Copies that were edited by hand may differ in their spacing, comments and order.
      - probe:
          machine: node1
          run: |
            settings() { tr -d ' \t' | grep '^[^#]' | sort -u; }
            other=$(pcs cluster corosync node2) || exit 0
            test "$(echo "$other" | settings)" = "$(settings < /etc/corosync/corosync.conf)"
        otherwise: {ko: node1과 node2의 corosync.conf 설정이 서로 다릅니다., en: corosync.conf has different settings on node1 and node2.}

  - id: pacemaker
    text: {ko: Pacemaker가 노드 이름을 딴 파일과 저널에 기록합니다., en: 'Pacemaker logs to a file named after its node, and to the journal.'}
    settling: '!idle'
    checks:
      - each: *nodes
        probe:
          machine: $node
          run: |
            mark=check-$(date +%s%N)
            attrd_updater -n $mark -U 1 && sleep 1 &&
              grep $mark /var/log/pacemaker/$node.log && journalctl -t pacemaker-attrd | grep $mark
        otherwise:
          ko: 복사본에서 $node의 노드 속성을 바꿔 보았지만 /var/log/pacemaker/$node.log 파일과 저널 중 적어도 한쪽에 기록되지 않았습니다.
          en: An attribute of $node was changed in a copy, and /var/log/pacemaker/$node.log or the journal has no word of it.

  - id: cause
    text:
      ko: 백업이 시작되면 node1의 Corosync가 토큰이 오지 않는다고 경고합니다. 첫 경고에 적힌 시간은 몇 밀리초입니까? 숫자만 적습니다.
      en: During the backup, Corosync on node1 warns that the token is missing. For how many milliseconds, according to its first warning? Give only the number.
    checks:
      - holds: file('node1', '/var/log/cluster/membership.log').contains('Token has not been received')
        otherwise: {ko: node1의 membership.log에 아직 그 경고가 없습니다. 로그를 설정한 뒤 백업을 실행합니다., en: membership.log on node1 has no such warning yet. Run the backup once the log is set up.}
      # Anyone can write to the file, but the journal knows which unit a line came from.
      - probe: {machine: node1, run: journalctl -u corosync | grep 'Token has not been received'}
        otherwise: {ko: node1의 저널에는 Corosync가 남긴 그 경고가 없습니다. 로그를 설정한 뒤 백업을 실행합니다., en: The journal of node1 has no such warning from Corosync. Run the backup once the log is set up.}
      - answer: '2250'
        otherwise: {ko: node1의 로그에서 백업이 시작된 뒤의 첫 TOTEM 메시지를 찾습니다., en: 'In the logs of node1, find the first TOTEM message after the backup began.'}

  - id: safe
    guard: true
    text: {ko: 작업하는 내내 클러스터가 실행됩니다., en: The cluster keeps running throughout.}
    checks:
      - always: "['node1', 'node2'].exists(n, machines[n].cluster.running && machines[n].units.pacemaker.active)"
        otherwise: {ko: 두 노드 모두에서 클러스터가 중지되었습니다., en: The cluster was stopped on both nodes.}

hints:
  - goal: corosync
    each: *nodes
    when: file('$node', '/etc/corosync/corosync.conf').matches(r'(?m)^\s*logger_subsys')
    nudge: {ko: $node의 corosync.conf에서 logger_subsys를 찾아봅니다., en: Look for logger_subsys in corosync.conf on $node.}
    diagnosis:
      ko: logger_subsys 블록은 서브시스템 하나의 로그 설정을 따로 정하므로, 모두 같은 설정을 따르도록 지웁니다.
      en: A logger_subsys block gives one subsystem its own log settings, so delete it.
    command:
      machine: $node
      type: |-
        sed -i '/^\s*logger_subsys/,/}/d' /etc/corosync/corosync.conf
        pcs cluster sync
        pcs cluster reload corosync
  - goal: corosync
    nudge: {ko: 두 노드에서 corosync.conf의 logging 섹션을 읽어 봅니다., en: Read the logging section of corosync.conf on both nodes.}
    diagnosis:
      ko: to_syslog와 to_logfile, logfile을 설정하고, 파일을 배포한 뒤 다시 읽게 합니다.
      en: Set to_syslog, to_logfile and logfile, then distribute the file and reload it.
    command:
      machine: node1
      type: |-
        sed -i '/^logging/,/^}/d' /etc/corosync/corosync.conf
        cat >> /etc/corosync/corosync.conf <<EOF
        logging {
            to_syslog: yes
            to_logfile: yes
            logfile: /var/log/cluster/membership.log
            timestamp: on
        }
        EOF
        pcs cluster sync
        pcs cluster start --all --wait
        pcs cluster reload corosync
  - goal: pacemaker
    each: *nodes
    when: >-
      !file('$node', '/var/log/pacemaker/$node.log').contains('pacemaker-attrd')
      || file('$node', '/etc/sysconfig/pacemaker').matches('\nPCMK_log(facility=none|priority)')
    nudge: {ko: $node에서 /etc/sysconfig/pacemaker의 끝부분을 읽어 봅니다., en: Read the end of /etc/sysconfig/pacemaker on $node.}
    diagnosis: &restart
      ko: Pacemaker는 시작할 때만 PCMK_logfile을 읽으며, PCMK_logfacility=none은 저널 기록을 끕니다.
      en: Pacemaker reads PCMK_logfile only when it starts, and PCMK_logfacility=none silences the journal.
    command:
      machine: $node
      type: |-
        sed -i '/^PCMK_log/d' /etc/sysconfig/pacemaker
        echo PCMK_logfile=/var/log/pacemaker/$node.log >> /etc/sysconfig/pacemaker
        pcs cluster stop
        pcs cluster start --wait
  - goal: pacemaker
    nudge: {ko: 설정을 바꾼 뒤 Pacemaker를 다시 시작했습니까?, en: Has Pacemaker been restarted since the change?}
    diagnosis: *restart
    command:
      machine: node1
      type: |-
        pcs cluster start --all --wait
        for n in node1 node2; do pcs cluster stop $n; pcs cluster start $n --wait; sleep 15; done
  - goal: cause
    when: "!file('node1', '/var/log/cluster/membership.log').contains('Token has not been received')"
    nudge: {ko: 로그를 설정한 뒤에 백업을 실행했습니까?, en: Has the backup run since you set up the log?}
    diagnosis: {ko: 로그를 켜기 전의 일은 기록되어 있지 않습니다., en: Nothing from before the log was switched on is in it.}
    command: {machine: host, type: nightly-backup; sleep 40}
  - goal: cause
    nudge: {ko: host에서 nightly-backup을 실행한 뒤 node1의 membership.log를 읽습니다., en: 'Run nightly-backup on host, then read membership.log on node1.'}
    diagnosis: {ko: 백업이 머신을 일시 정지하므로 토큰이 돌아오지 않고 node2가 펜싱됩니다., en: "The backup pauses the machine, so the token doesn't return, and node2 is fenced."}
    command: {machine: host, type: nightly-backup; sleep 40; lab answer cause 2250}

  - goal: safe
    nudge: {ko: 두 노드의 클러스터를 동시에 중지한 적이 있습니까?, en: Has the cluster been stopped on both nodes at once?}
    diagnosis:
      ko: 이 목표는 한 번 어기면 고칠 수 없으므로, 어기기 전으로 되돌려야 합니다.
      en: Once this goal is broken, only going back to before that moment restores it.
    command: {machine: node1, type: pcs status}
  - goal: [node1, node2]
    each: [node1, node2]
    when: >-
      !file('$node', '/etc/sysconfig/pacemaker').contains('/var/log/pacemaker/$node.log')
      || file('$node', '/etc/sysconfig/pacemaker').contains('\nPCMK_logfacility=none')
    nudge: {ko: $node에서 /etc/sysconfig/pacemaker의 끝부분을 읽어 봅니다., en: Read the end of /etc/sysconfig/pacemaker on $node.}
    diagnosis:
      ko: 다음에 시작할 때는 /etc/sysconfig/pacemaker의 설정이 적용되므로, 파일에 로그 경로를 적고 저널을 켜 둡니다.
      en: The next start uses /etc/sysconfig/pacemaker, so it must name the log and leave the journal on.
    command:
      machine: $node
      type: |-
        sed -i '/^PCMK_log/d' /etc/sysconfig/pacemaker
        echo PCMK_logfile=/var/log/pacemaker/$node.log >> /etc/sysconfig/pacemaker
  - goal: [node1, node2]
    each: [node1, node2]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge: {ko: $node에서 pcs status의 Daemon Status를 확인합니다., en: Check Daemon Status in pcs status on $node.}
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: The cluster doesn't start at boot on $node.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: [node1, node2]
    nudge: {ko: 재부팅한 노드는 로그 설정을 어디에서 읽습니까?, en: Where does a rebooted node read its log settings?}
    diagnosis:
      ko: 노드마다 자기 corosync.conf와 /etc/sysconfig/pacemaker에 설정이 있어야 합니다.
      en: Each node needs them in its own corosync.conf and /etc/sysconfig/pacemaker.
    command: {machine: node1, type: grep -A6 ^logging /etc/corosync/corosync.conf; grep ^PCMK /etc/sysconfig/pacemaker}

exam:
  - id: node1
    title: {ko: node1을 재부팅한 뒤 node2가 멈춥니다., en: 'node1 reboots, and then node2 hangs.'}
    weight: 1
    do:
      - reboot: node1
      - wait: 90
      - run: {machine: node1, command: truncate -s 0 /var/log/cluster/membership.log /var/log/pacemaker/node1.log}
      - fault: {kind: power, machine: node2, action: freeze}
    expect:
      - within: 60
        probe: {machine: node1, run: "grep 'new membership' /var/log/cluster/membership.log && grep 'node2 was terminated' /var/log/pacemaker/node1.log"}
        text: {ko: 두 파일에 멤버십 변경과 펜싱이 기록됩니다., en: The files record the new membership and the fencing.}
      - within: 60
        probe: {machine: node1, run: "journalctl --since=-60s | grep -E 'new membership|was terminated'", shows: 'new membership[\s\S]*was terminated'}
        text: {ko: 저널에도 둘 다 기록됩니다., en: The journal records both too.}
  - id: node2
    title: {ko: node2를 재부팅한 뒤 node1이 멈춥니다., en: 'node2 reboots, and then node1 hangs.'}
    weight: 1
    do:
      - reboot: node2
      - wait: 90
      - run: {machine: node2, command: truncate -s 0 /var/log/cluster/membership.log /var/log/pacemaker/node2.log}
      - fault: {kind: power, machine: node1, action: freeze}
    expect:
      - within: 60
        probe: {machine: node2, run: "grep 'new membership' /var/log/cluster/membership.log && grep 'node1 was terminated' /var/log/pacemaker/node2.log"}
        text: {ko: 두 파일에 멤버십 변경과 펜싱이 기록됩니다., en: The files record the new membership and the fencing.}
      - within: 60
        probe: {machine: node2, run: "journalctl --since=-60s | grep -E 'new membership|was terminated'", shows: 'new membership[\s\S]*was terminated'}
        text: {ko: 저널에도 둘 다 기록됩니다., en: The journal records both too.}
