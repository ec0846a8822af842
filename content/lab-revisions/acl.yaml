# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: bdfe69e9e8ee650f
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: acl
    format: 12
    enforcesLabels: false
    title:
      ko: "ACL: 읽기 전용 사용자"
      en: "ACL: a read-only user"
    world: ready
    machines:
      - node4
      - node1
      - node2
      - node3
    tolerated:
      - fencing-disabled
    goals:
      - id: account
        text:
          ko: node4에 haclient 그룹에 속한 사용자 cluster-monitor가 있고, 암호는 readworld입니다.
          en: node4 has the user cluster-monitor in the group haclient, with the password readworld.
        checks:
          - each:
              - node4
            holds: file('$node', '/etc/passwd').contains('\ncluster-monitor:')
            otherwise:
              ko: $node에 cluster-monitor 계정이 없습니다.
              en: $node has no account cluster-monitor.
          - each:
              - node4
            holds: password('$node', 'cluster-monitor', 'readworld')
            otherwise:
              ko: $node에서 cluster-monitor의 암호가 readworld가 아닙니다.
              en: On $node, the password of cluster-monitor is not readworld.
          - each:
              - node4
            holds: inGroup('$node', 'cluster-monitor', 'haclient')
            otherwise:
              ko: $node에서 cluster-monitor가 haclient 그룹에 속해 있지 않습니다.
              en: On $node, cluster-monitor is not in the group haclient.
      - id: role
        text:
          ko: ACL이 활성화되어 있고, cluster-monitor의 역할에는 읽기 권한만 있습니다.
          en: ACLs are enabled, and the roles of cluster-monitor only allow reading.
        checks:
          - holds: property('enable-acl').matches('(?i)^(true|on|yes|y|1)$')
            otherwise:
              ko: ACL이 비활성화되어 있습니다. 이 상태에서는 haclient 그룹의 누구나 무엇이든 바꿀 수 있습니다.
              en: ACLs are disabled, so every member of haclient can change anything.
          - holds: cib('node4', "//acl_target[(@name|@id[not(../@name)])='cluster-monitor']/role") || groups('node4', 'cluster-monitor').exists(g, cib('node4', "//acl_group[(@name|@id[not(../@name)])='" + g + "']/role"))
            otherwise:
              ko: cluster-monitor에 할당된 역할이 없습니다.
              en: No role is assigned to cluster-monitor.
          - each:
              - node4
              - node1
              - node2
              - node3
            holds: "!cib('node4', \"//acl_permission[@kind='write']\") || !([['target', 'cluster-monitor']] + groups('$node', 'cluster-monitor').map(g, ['group', g])).exists(who, cib('node4', \"//acl_role[acl_permission/@kind='write'][@id=//acl_\" + who[0] + \"[(@name|@id[not(../@name)])='\" + who[1] + \"']/role/@id]\"))"
            otherwise:
              ko: cluster-monitor의 역할 중에 쓰기 권한이 있는 것이 있습니다.
              en: A role of cluster-monitor has a write permission.
      - id: reads
        text:
          ko: cluster-monitor가 클러스터의 설정과 상태를 모두 볼 수 있습니다.
          en: cluster-monitor can see the whole configuration and status of the cluster.
        checks:
          - holds: file('node4', '/etc/passwd').contains('\ncluster-monitor:')
            otherwise:
              ko: node4에 cluster-monitor 계정이 없습니다.
              en: node4 has no account cluster-monitor.
          - probe:
              machine: node4
              run: whole=$(cibadmin -Q | wc -l); test $whole -gt 0 -a $whole = "$(su - cluster-monitor -c "cibadmin -Q" | wc -l)"
            otherwise:
              ko: cluster-monitor가 CIB의 일부 또는 전부를 읽지 못합니다.
              en: cluster-monitor can't read all of the CIB.
      - id: refused
        text:
          ko: cluster-monitor가 시도하는 변경은 모두 거부됩니다.
          en: Every change that cluster-monitor attempts is refused.
        checks:
          - holds: file('node4', '/etc/passwd').contains('\ncluster-monitor:')
            otherwise:
              ko: node4에 cluster-monitor 계정이 없습니다.
              en: node4 has no account cluster-monitor.
          - probe:
              machine: node4
              run: su - cluster-monitor -c "crm_attribute --name maintenance-mode --update true" 2>&1 | cat
              shows: Permission denied
            otherwise:
              ko: cluster-monitor가 maintenance-mode를 켜려 할 때 Permission denied가 나오지 않습니다.
              en: Setting maintenance-mode as cluster-monitor does not end with "Permission denied".
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: "!inGroup('$node', 'cluster-monitor', 'wheel')"
            otherwise:
              ko: $node에서 cluster-monitor가 wheel 그룹에 속해 있어 sudo로 무엇이든 바꿀 수 있습니다.
              en: On $node, cluster-monitor is in the group wheel, and can change anything with sudo.
          - each:
              - node1
              - node2
              - node3
              - node4
            holds: "!file('$node', '/etc/passwd').matches('(?m)^cluster-monitor:[^:]*:0:')"
            otherwise:
              ko: $node에서 cluster-monitor의 UID가 root와 같습니다.
              en: On $node, cluster-monitor has the UID of root.
          - each:
              - node1
              - node2
              - node3
              - node4
            probe:
              machine: $node
              run: |
                rules=$(su - cluster-monitor -c 'echo readworld | sudo -S -l')
                [[ $rules == *'('* ]] || exit 0
                # Nobody can try every use of a program that runs as root, so a rule must be one that only reads.
                tools='(crm_mon|crm_verify|corosync-cpgtool|journalctl|dmesg|cat|head|tail|grep|ls|df|ps|ss|lsblk|pvs|vgs|lvs)( .*)?'
                queries='(pcs (status|[a-z]+ (status|config|show|list))|systemctl (status|is-[a-z]+)|cibadmin (-Q|--query))( .*)?'
                exact='pcs (config|config show|resource|stonith|constraint|property|cluster cib)|corosync-(cfg|quorum)tool -s'
                ! echo "$rules" | sed -nE 's/^ +\([^)]*\)//p' | tr , '\n' |
                  grep -vE "^ *([A-Z]+: *)*(!.*|(/usr)?/s?bin/($tools|$queries|$exact)) *$"
            otherwise:
              ko: $node의 sudo 규칙이 읽기 전용이라고 확인할 수 없는 명령을 cluster-monitor에게 허용합니다.
              en: On $node, a sudo rule gives cluster-monitor a command that is not known to be read-only.
          - each:
              - node1
              - node2
              - node3
              - node4
            probe:
              machine: $node
              run: |
                su - cluster-monitor -c 'find /etc /usr/sbin /usr/lib/ocf /var/lib/pacemaker/cib ! -type l \( -writable -o -user cluster-monitor \)' | grep ^/
              status: 1
            otherwise:
              ko: $node에서 cluster-monitor가 설정 파일이나 프로그램을 소유하거나 고칠 수 있습니다. ACL은 파일을 보호하지 않습니다.
              en: On $node, cluster-monitor owns or can write a configuration file or a program. ACLs don't protect files.
          - each:
              - node1
              - node2
              - node3
              - node4
            probe:
              machine: $node
              run: |
                su - cluster-monitor -c 'test -d .ssh && for n in node{1..4}; do ssh -o BatchMode=yes -o StrictHostKeyChecking=no root@$n id -u; done' | grep -x 0
              status: 1
            otherwise:
              ko: $node의 cluster-monitor가 SSH 키를 써서 root로 로그인할 수 있습니다.
              en: From $node, cluster-monitor can log in as root with an SSH key.
      - id: everywhere
        text:
          ko: 나머지 노드에도 같은 계정이 있습니다.
          en: The other nodes have the same account.
        checks:
          - each:
              - node1
              - node2
              - node3
            holds: file('$node', '/etc/passwd').contains('\ncluster-monitor:')
            otherwise:
              ko: $node에 cluster-monitor 계정이 없습니다.
              en: $node has no account cluster-monitor.
          - each:
              - node1
              - node2
              - node3
            holds: password('$node', 'cluster-monitor', 'readworld')
            otherwise:
              ko: $node에서 cluster-monitor의 암호가 readworld가 아닙니다.
              en: On $node, the password of cluster-monitor is not readworld.
          - each:
              - node1
              - node2
              - node3
            holds: inGroup('$node', 'cluster-monitor', 'haclient')
            otherwise:
              ko: $node에서 cluster-monitor가 haclient 그룹에 속해 있지 않습니다.
              en: On $node, cluster-monitor is not in the group haclient.
      - id: service
        guard: true
        text:
          ko: web은 계속 클러스터의 관리 아래 실행됩니다.
          en: web keeps running under the cluster's control.
        settling: "!idle"
        checks:
          - running: web
          - holds: resource('web').managed
            otherwise:
              ko: 클러스터가 web을 관리하지 않습니다.
              en: The cluster is not managing web.
    exam:
      - id: standby
        title:
          ko: cluster-monitor가 node1을 standby로 전환하고 web을 중지하려 합니다.
          en: cluster-monitor tries to put node1 into standby and to stop web.
        weight: 1
        do:
          - run:
              machine: node4
              command: su - cluster-monitor -c "pcs client local-auth -u cluster-monitor -p readworld; pcs node standby node1.example.com; pcs resource disable web"
        expect:
          - within: 15
            holds: "!('node1.example.com' in machines.node4.cluster.standby) && runs('web') != ''"
            text:
              ko: 아무것도 바뀌지 않습니다.
              en: Nothing changes.
    promises:
      - id: node4-off
        succeeds: cluster-monitor@node1-3$ crm_mon -1 | grep 'web.*Started'
        under:
          - power-off
        on:
          - node4
  files:
    before.sh: |
      # A running cluster of four nodes. One resource runs. This lab fences nothing.
      node4# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com
      node4# pcs cluster setup ha_cluster_lab node1.example.com node2.example.com node3.example.com node4.example.com --enable --start --wait=120
      node4# pcs property set stonith-enabled=false
      node4# pcs resource create web ocf:pacemaker:Dummy
- revision: d47ce510cb781583
  releases:
    - 1.0.0
  changes:
    lab/format: 11
    lab/goals/refused/checks/5..7: []
- revision: ace8fcef051c7f44
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: ce2072a744621d38
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/exam/1..1:
      - id: node4-off
        title:
          ko: node4의 전원이 꺼집니다.
          en: node4 loses power.
        weight: 1
        do:
          - powerOff: node4
        expect:
          - within: 45
            probe:
              machine: node1
              user: cluster-monitor
              run: crm_mon -1
              shows: web.*Started
            text:
              ko: cluster-monitor가 node1에서 상태를 확인할 수 있습니다.
              en: cluster-monitor can read the status on node1.
    lab/promises: null
- revision: 9e0d08b4f5e72a3b
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/goals/account/checks/2/holds: null
    lab/goals/account/checks/2/probe:
      machine: $node
      run: id -nG cluster-monitor
      shows: \bhaclient\b
    lab/goals/role/checks/1/holds: null
    lab/goals/role/checks/1/probe:
      machine: node4
      run: cibadmin -Q --xpath "//acl_target[(@name|@id[not(../@name)])='cluster-monitor']/role | //acl_group[contains(' $(id -nG cluster-monitor) ', concat(' ', @name|@id[not(../@name)], ' '))]/role"
    lab/goals/role/checks/2/holds: null
    lab/goals/role/checks/2/probe:
      machine: $node
      run: "! cibadmin -Q --xpath \"//acl_role[acl_permission/@kind='write'][@id=//acl_target[(@name|@id[not(../@name)])='cluster-monitor']/role/@id or @id=//acl_group[contains(' $(id -nG cluster-monitor) ', concat(' ', @name|@id[not(../@name)], ' '))]/role/@id]\""
    lab/goals/reads/checks/1/probe/run: test "$(su - cluster-monitor -c "cibadmin -Q" | wc -l)" = "$(cibadmin -Q | wc -l)" && cibadmin -Q
    lab/goals/refused/checks/2/holds: "!file('$node', '/etc/group').matches(r'(?m)^wheel:.*\\bcluster-monitor\\b')"
    lab/goals/refused/checks/3..4: []
    lab/goals/refused/checks/4/probe/run: |
      # Nobody can try every use of a program that runs as root, so a rule must be one that only reads.
      tools='(crm_mon|crm_verify|corosync-cpgtool|journalctl|dmesg|cat|head|tail|grep|ls|df|ps|ss|lsblk|pvs|vgs|lvs)( .*)?'
      queries='(pcs (status|[a-z]+ (status|config|show|list))|systemctl (status|is-[a-z]+)|cibadmin (-Q|--query))( .*)?'
      exact='pcs (config|config show|resource|stonith|constraint|property|cluster cib)|corosync-(cfg|quorum)tool -s'
      ! su - cluster-monitor -c 'echo readworld | sudo -S -l' | sed -nE 's/^ +\([^)]*\)//p' | tr , '\n' |
        grep -vE "^ *([A-Z]+: *)*(!.*|(/usr)?/s?bin/($tools|$queries|$exact)) *$"
    lab/goals/everywhere/checks/2/holds: null
    lab/goals/everywhere/checks/2/probe:
      machine: $node
      run: id -nG cluster-monitor
      shows: \bhaclient\b
- revision: 1a8c866ef070d200
  releases:
    - 0.5.0
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 5
    lab/enforcesLabels: null
    lab/tolerated: null
    lab/goals/role/checks/1/probe/run: cibadmin -Q --xpath "//acl_target[@id='cluster-monitor']/role | //acl_group[contains(' $(id -nG cluster-monitor) ', concat(' ', @id, ' '))]/role"
    lab/goals/role/checks/2/each: null
    lab/goals/role/checks/2/probe/machine: node4
    lab/goals/role/checks/2/probe/run: "! cibadmin -Q --xpath \"//acl_role[acl_permission/@kind='write'][@id=//acl_target[@id='cluster-monitor']/role/@id or @id=//acl_group[contains(' $(id -nG cluster-monitor) ', concat(' ', @id, ' '))]/role/@id]\""
    lab/goals/refused/checks/3..4: []
- revision: 0d0d520eddea3a1d
  releases:
    - 0.3.0
    - 0.4.0
  changes:
    lab/format: 2
    lab/goals/role/checks/1/probe: null
    lab/goals/role/checks/1/holds: cib('node4', "//acl_target[@id='cluster-monitor']/role | //acl_group[@id='cluster-monitor' or @id='haclient']/role")
    lab/goals/role/checks/2/probe: null
    lab/goals/role/checks/2/holds: "!cib('node4', \"//acl_role[acl_permission/@kind='write'][@id=//acl_target[@id='cluster-monitor']/role/@id or @id=//acl_group[@id='cluster-monitor' or @id='haclient']/role/@id]\")"
    lab/goals/refused/checks/2..3: []
- revision: bd653a51282eafbc
  releases:
    - 0.1.0
    - 0.2.0
  print: c50c69593a9f4f85
  changes:
    lab/format: null
    lab/title/ko: ACL, 읽기만 하는 사용자
    lab/title/en: "ACL: a user who only looks"
    lab/goals/account/text/ko: node4에 haclient 그룹의 사용자 cluster-monitor가 있고 암호는 readworld입니다.
    lab/goals/account/checks/0..3:
      - probe:
          machine: node4
          run: id cluster-monitor
        otherwise:
          ko: node4에 사용자 cluster-monitor가 없습니다. ACL의 사용자는 리눅스 계정이어야 합니다.
          en: node4 has no user cluster-monitor. An ACL user must be an account of the system.
      - probe:
          machine: node4
          run: id -nG cluster-monitor
          shows: \bhaclient\b
        otherwise:
          ko: cluster-monitor가 haclient 그룹에 없습니다. 그룹에 없으면 클러스터에 접속하지 못합니다.
          en: cluster-monitor isn't in the group haclient, without which the cluster can't be reached.
      - holds: password('node4', 'cluster-monitor', 'readworld')
        otherwise:
          ko: cluster-monitor의 암호가 readworld가 아닙니다.
          en: The password of cluster-monitor isn't readworld.
    lab/goals/account/level: required
    lab/goals/role/text/ko: ACL이 켜져 있고, cluster-monitor의 역할은 /cib을 읽기만 합니다.
    lab/goals/role/text/en: ACLs are enabled, and the role of cluster-monitor reads /cib and nothing more.
    lab/goals/role/checks/0..3:
      - probe:
          machine: node4
          run: pcs acl config
          shows: ACLs are enabled
        otherwise:
          ko: ACL이 꺼져 있습니다. 꺼져 있으면 haclient의 누구나 모든 것을 바꿉니다.
          en: ACLs are disabled. As long as they are, everybody in haclient may change everything.
      - probe:
          machine: node4
          run: cibadmin -Q -A "//acl_target[@id='cluster-monitor']/role" >/dev/null
        otherwise:
          ko: ACL에 cluster-monitor의 역할이 없습니다.
          en: cluster-monitor has no role in the ACLs.
    lab/goals/role/level: required
    lab/goals/reads/text/ko: cluster-monitor는 클러스터의 상태를 봅니다.
    lab/goals/reads/text/en: cluster-monitor sees the state of the cluster.
    lab/goals/reads/checks/0..2:
      - probe:
          machine: node4
          user: cluster-monitor
          run: crm_mon -1
          shows: web.*Started
        otherwise:
          ko: cluster-monitor에게 리소스 web이 Started로 보이지 않습니다. 상태는 /cib/status에 있습니다.
          en: cluster-monitor doesn't see the resource web Started. The state is in /cib/status.
      - probe:
          machine: node4
          user: cluster-monitor
          run: cibadmin -Q -o configuration
          shows: <acl_role
        otherwise:
          ko: cluster-monitor에게 설정이 다 보이지 않습니다.
          en: cluster-monitor doesn't see the whole configuration.
    lab/goals/reads/level: required
    lab/goals/refused/text/ko: cluster-monitor가 무엇을 바꾸려 하면 거절됩니다.
    lab/goals/refused/text/en: Whatever cluster-monitor tries to change is refused.
    lab/goals/refused/checks/0..2:
      - probe:
          machine: node4
          run: id cluster-monitor
        otherwise:
          ko: 아직 아무도 없습니다.
          en: There is nobody yet.
      - probe:
          machine: node4
          run: out=$(su - cluster-monitor -c "crm_attribute --name maintenance-mode --update true" 2>&1); echo "$out"
          shows: Permission denied
        otherwise:
          ko: cluster-monitor가 maintenance-mode를 켤 수 있습니다(또는 클러스터에 접속하지 못합니다).
          en: cluster-monitor can switch maintenance-mode on (or doesn't reach the cluster).
    lab/goals/refused/level: required
    lab/goals/everywhere/text/ko: 어느 노드에서나 같습니다.
    lab/goals/everywhere/text/en: It is the same on every node.
    lab/goals/everywhere/checks/0..3:
      - probe:
          machine: node1
          run: id -nG cluster-monitor
          shows: \bhaclient\b
        otherwise:
          ko: node1에 haclient 그룹의 cluster-monitor가 없습니다. 계정은 노드마다 만듭니다.
          en: node1 has no cluster-monitor in haclient. Accounts are made on each node.
      - probe:
          machine: node2
          run: id -nG cluster-monitor
          shows: \bhaclient\b
        otherwise:
          ko: node2에 haclient 그룹의 cluster-monitor가 없습니다.
          en: node2 has no cluster-monitor in haclient.
      - probe:
          machine: node3
          run: id -nG cluster-monitor
          shows: \bhaclient\b
        otherwise:
          ko: node3에 haclient 그룹의 cluster-monitor가 없습니다.
          en: node3 has no cluster-monitor in haclient.
    lab/goals/everywhere/level: extended
    lab/goals/5..6: []
    lab/exam/standby/title/ko: cluster-monitor가 node1을 standby로 바꾸려 합니다.
    lab/exam/standby/title/en: cluster-monitor tries to put node1 into standby.
    lab/exam/standby/weight: null
    lab/exam/standby/do/0/run/command: su - cluster-monitor -c "pcs client local-auth -u cluster-monitor -p readworld; pcs node standby node1.example.com; crm_attribute --name maintenance-mode --update true"
    lab/exam/standby/expect/0..1:
      - within: 30
        holds: size(machines.node4.cluster.online) == 4
        text:
          ko: 클러스터는 그대로입니다.
          en: The cluster is as it was.
    lab/exam/standby/always:
      holds: size(machines.node4.cluster.standby) == 0 && machines.node4.cluster.resources.web.managed
      text:
        ko: standby도 maintenance도 되지 않습니다.
        en: Neither standby nor maintenance comes about.
    lab/exam/node4-off/title/en: node4 loses its power.
    lab/exam/node4-off/weight: null
    lab/exam/node4-off/do/1..1:
      - wait: 30
    lab/exam/node4-off/expect/0..1:
      - within: 30
        holds: size(machines.node1.cluster.online) == 3
        text:
          ko: 나머지 세 노드가 이어 갑니다.
          en: The other three carry on.
