# Access control lists: an account that can read the whole cluster and change nothing.
id: acl
exercise: ex05
title:
  ko: 'ACL: 읽기 전용 사용자'
  en: 'ACL: a read-only user'
duration: 20
subject: cluster
difficulty: beginner
world: ready
machines: [node4, node1, node2, node3]

# This cluster has no fence device.
tolerated: [fencing-disabled]

goals:
  - id: account
    text:
      ko: node4에 haclient 그룹에 속한 사용자 cluster-monitor가 있고, 셸에 로그인할 수 있으며, 암호는 readworld입니다.
      en: node4 has the user cluster-monitor in the group haclient, with a login shell and the password readworld.
    checks:
      - each: [node4]
        holds: &exists file('$node', '/etc/passwd').contains('\ncluster-monitor:')
        otherwise: &no-user {ko: $node에 cluster-monitor 계정이 없습니다., en: $node has no account cluster-monitor.}
      - each: [node4]
        holds: &password password('$node', 'cluster-monitor', 'readworld')
        otherwise: &no-password {ko: $node에서 cluster-monitor의 암호가 readworld가 아닙니다., en: 'On $node, the password of cluster-monitor is not readworld.'}
      - each: [node4]
        holds: &member inGroup('$node', 'cluster-monitor', 'haclient')
        otherwise: &no-member {ko: $node에서 cluster-monitor가 haclient 그룹에 속해 있지 않습니다., en: 'On $node, cluster-monitor is not in the group haclient.'}
      - &shell-on-node4
        each: [node4]
        probe: &shell {machine: $node, run: su - cluster-monitor -c 'echo welcome', shows: welcome}
        otherwise: &no-shell {ko: $node의 cluster-monitor 계정으로는 셸에 로그인할 수 없습니다., en: 'On $node, the account cluster-monitor gets no login shell.'}

  - id: role
    text:
      ko: ACL이 활성화되어 있고, cluster-monitor의 역할에는 읽기 권한만 있습니다.
      en: ACLs are enabled, and the roles of cluster-monitor only allow reading.
    checks:
      - holds: property('enable-acl').matches('(?i)^(true|on|yes|y|1)$')
        otherwise:
          ko: ACL이 비활성화되어 있습니다. 이 상태에서는 haclient 그룹의 누구나 무엇이든 바꿀 수 있습니다.
          en: ACLs are disabled, so every member of haclient can change anything.
      # A role may be assigned to the user, or to any of its groups.
      - holds: >-
          cib('node4', "//acl_target[(@name|@id[not(../@name)])='cluster-monitor']/role")
          || groups('node4', 'cluster-monitor').exists(g, cib('node4', "//acl_group[(@name|@id[not(../@name)])='" + g + "']/role"))
        otherwise: {ko: cluster-monitor에 할당된 역할이 없습니다., en: No role is assigned to cluster-monitor.}
      - each: [node4, node1, node2, node3]
        holds: >-
          !cib('node4', "//acl_permission[@kind='write']")
          || !([['target', 'cluster-monitor']] + groups('$node', 'cluster-monitor').map(g, ['group', g])).exists(who, cib('node4',
          "//acl_role[acl_permission/@kind='write'][@id=//acl_" + who[0] + "[(@name|@id[not(../@name)])='" + who[1] + "']/role/@id]"))
        otherwise: {ko: cluster-monitor의 역할 중에 쓰기 권한이 있는 것이 있습니다., en: A role of cluster-monitor has a write permission.}

  - id: reads
    text:
      ko: cluster-monitor가 클러스터의 설정과 상태를 모두 볼 수 있습니다.
      en: cluster-monitor can see the whole configuration and status of the cluster.
    checks:
      - holds: &user file('node4', '/etc/passwd').contains('\ncluster-monitor:')
        otherwise: &nobody {ko: node4에 cluster-monitor 계정이 없습니다., en: node4 has no account cluster-monitor.}
      - *shell-on-node4
      - probe: {machine: node4, run: 'whole=$(cibadmin -Q | wc -l); test $whole -gt 0 -a $whole = "$(su - cluster-monitor -c "cibadmin -Q" | wc -l)"'}
        otherwise:
          ko: cluster-monitor가 CIB의 일부 또는 전부를 읽지 못합니다.
          en: cluster-monitor can't read all of the CIB.

  - id: refused
    text:
      ko: cluster-monitor가 시도하는 변경은 모두 거부됩니다.
      en: Every change that cluster-monitor attempts is refused.
    checks:
      - {holds: *user, otherwise: *nobody}
      - *shell-on-node4
      - probe:
          machine: node4
          run: su - cluster-monitor -c "crm_attribute --name maintenance-mode --update true" 2>&1 | cat
          shows: Permission denied
        otherwise:
          ko: cluster-monitor가 maintenance-mode를 켜려 할 때 Permission denied가 나오지 않습니다.
          en: Setting maintenance-mode as cluster-monitor does not end with "Permission denied".
      - each: [node1, node2, node3, node4]
        holds: "!inGroup('$node', 'cluster-monitor', 'wheel')"
        otherwise:
          ko: $node에서 cluster-monitor가 wheel 그룹에 속해 있어 sudo로 무엇이든 바꿀 수 있습니다.
          en: On $node, cluster-monitor is in the group wheel, and can change anything with sudo.
      - each: [node1, node2, node3, node4]
        holds: "!file('$node', '/etc/passwd').matches('(?m)^cluster-monitor:[^:]*:0:')"
        otherwise: {ko: $node에서 cluster-monitor의 UID가 root와 같습니다., en: 'On $node, cluster-monitor has the UID of root.'}
      - each: [node1, node2, node3, node4]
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
      - each: [node1, node2, node3, node4]
        probe:
          machine: $node
          run: |
            su - cluster-monitor -c 'find /etc /usr/sbin /usr/lib/ocf /var/lib/pacemaker/cib ! -type l \( -writable -o -user cluster-monitor \)' | grep ^/
          status: 1
        otherwise:
          ko: $node에서 cluster-monitor가 설정 파일이나 프로그램을 소유하거나 고칠 수 있습니다. ACL은 파일을 보호하지 않습니다.
          en: On $node, cluster-monitor owns or can write a configuration file or a program. ACLs don't protect files.
      - each: [node1, node2, node3, node4]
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
      - {each: &others [node1, node2, node3], holds: *exists, otherwise: *no-user}
      - {each: *others, holds: *password, otherwise: *no-password}
      - {each: *others, holds: *member, otherwise: *no-member}
      - {each: *others, probe: *shell, otherwise: *no-shell}

  - id: service
    guard: true
    text: {ko: web은 계속 클러스터의 관리 아래 실행됩니다., en: web keeps running under the cluster's control.}
    settling: '!idle'
    checks:
      - running: web
      - holds: resource('web').managed
        otherwise: {ko: 클러스터가 web을 관리하지 않습니다., en: The cluster is not managing web.}

hints:
  - goal: account
    each: [node4]
    when: &add-if "!file('$node', '/etc/passwd').contains('\\ncluster-monitor:')"
    nudge: &id {ko: $node에서 id cluster-monitor를 실행해 봅니다., en: Run id cluster-monitor on $node.}
    diagnosis: &add-why
      ko: ACL 사용자는 노드마다 따로 만드는 Linux 계정이며, haclient 그룹에 속해야 합니다.
      en: An ACL user is a Linux account of each node, and must be in haclient.
    command: &add {machine: $node, type: adduser -G haclient cluster-monitor && echo readworld | passwd --stdin cluster-monitor}
  - goal: account
    each: [node4]
    when: &passwd-if "!password('$node', 'cluster-monitor', 'readworld')"
    nudge: &passwd-look {ko: $node에서 암호를 readworld로 설정했습니까?, en: Did you set the password to readworld on $node?}
    diagnosis: &passwd-why {ko: passwd --stdin은 표준 입력에서 새 암호를 읽습니다., en: passwd --stdin reads the new password from its input.}
    command: &passwd {machine: $node, type: echo readworld | passwd --stdin cluster-monitor}
  - goal: account
    each: [node4]
    when: &group-if "!inGroup('$node', 'cluster-monitor', 'haclient')"
    nudge: *id
    diagnosis: &group-why {ko: usermod -aG로 기존 계정을 그룹에 추가합니다., en: usermod -aG adds an existing account to a group.}
    command: &group {machine: $node, type: usermod -aG haclient cluster-monitor}
  - goal: account
    each: [node4]
    when: &shell-if >-
      file('$node', '/etc/passwd').contains('\ncluster-monitor:')
      && !file('$node', '/etc/passwd').matches('(?m)^cluster-monitor:.*/r?(ba)?sh$')
    nudge: &shell-look {ko: $node에서 getent passwd cluster-monitor의 마지막 필드를 확인합니다., en: Check the last field of getent passwd cluster-monitor on $node.}
    diagnosis: &shell-why {ko: 운영자가 명령을 입력하려면 로그인 셸이 필요합니다. usermod -s로 지정합니다., en: The operators need a login shell to type commands. usermod -s sets it.}
    command: &set-shell {machine: $node, type: usermod -s /bin/bash cluster-monitor}

  - goal: role
    when: cib('node4', "//acl_role[@id='monitor-ro']/acl_permission[@kind='write']")
    nudge: &permits {ko: pcs acl에서 각 역할의 권한을 확인합니다., en: Check the permissions of each role in pcs acl.}
    diagnosis: {ko: monitor-ro에 write 권한이 있습니다. 역할을 삭제하고 read 권한만으로 다시 만듭니다., en: 'monitor-ro has a write permission. Delete the role, then create it with read only.'}
    command: &drop-role {machine: node4, type: pcs acl role delete monitor-ro}
  - goal: role
    when: cib('node4', "//acl_role[acl_permission/@kind='write'][@id=//acl_target[(@name|@id[not(../@name)])='cluster-monitor']/role/@id]")
    nudge: *permits
    diagnosis:
      ko: cluster-monitor의 역할에 쓰기 권한이 있으므로, ACL 사용자를 지우고 읽기 역할만 줍니다.
      en: A role of cluster-monitor can write, so delete the ACL user and assign only a read-only role.
    command: &drop-user {machine: node4, type: pcs acl user delete cluster-monitor}
  - goal: role
    when: cib('node4', "//acl_role[acl_permission/@kind='write'][@id=//acl_group[@id='haclient']/role/@id]")
    nudge: *permits
    diagnosis: {ko: haclient 그룹에 할당된 역할은 cluster-monitor에도 적용됩니다., en: The roles of the group haclient apply to cluster-monitor too.}
    command: {machine: node4, type: pcs acl group delete haclient}
  - goal: role
    when: "!cib('node4', \"//acl_role[@id='monitor-ro'] | //acl_target[(@name|@id[not(../@name)])='cluster-monitor']/role\")"
    nudge: &no-role {ko: pcs acl에 /cib 읽기를 허용하는 역할이 있습니까?, en: Does pcs acl show a role that allows reading /cib?}
    diagnosis: &role-why {ko: 권한을 역할에 정의한 다음 그 역할을 사용자에게 할당합니다., en: Permissions belong to a role that is then assigned to users.}
    command: &make-role {machine: node4, type: pcs acl role create monitor-ro description="Read only access" read xpath /cib}
  - goal: role
    when: "!cib('node4', \"//acl_target[(@name|@id[not(../@name)])='cluster-monitor']\")"
    nudge: {ko: pcs acl에 cluster-monitor가 나옵니까?, en: Does pcs acl list cluster-monitor?}
    diagnosis: {ko: 역할은 있지만 cluster-monitor에 할당되지 않았습니다., en: The role exists but is not assigned to cluster-monitor.}
    command: {machine: node4, type: pcs acl user create cluster-monitor monitor-ro}
  - goal: role
    when: "!cib('node4', \"//acl_target[(@name|@id[not(../@name)])='cluster-monitor']/role\")"
    nudge: &roles {ko: pcs acl에서 cluster-monitor의 Roles를 확인합니다., en: Check the Roles of cluster-monitor in pcs acl.}
    diagnosis: &assign-why {ko: cluster-monitor에 monitor-ro 역할이 할당되어 있지 않습니다., en: The role monitor-ro is not assigned to cluster-monitor.}
    command: &assign {machine: node4, type: pcs acl role assign monitor-ro to user cluster-monitor}
  - goal: role
    when: "!property('enable-acl').matches('(?i)^(true|on|yes|y|1)$')"
    nudge: &enable-look {ko: pcs acl 출력의 첫 줄을 읽어 봅니다., en: Read the first line of pcs acl.}
    diagnosis: &enable-why {ko: ACL은 활성화해야 적용됩니다., en: ACLs have no effect until they are enabled.}
    command: &enable {machine: node4, type: pcs acl enable}

  - {goal: reads, each: [node4], when: *shell-if, nudge: *shell-look, diagnosis: *shell-why, command: *set-shell}
  - goal: reads
    when: cib('node4', "//acl_role[@id='monitor-ro']/acl_permission[@kind='deny']")
    nudge: *permits
    diagnosis: &deny
      ko: deny 권한이 CIB의 일부를 가리므로, 지우고 read 권한만으로 다시 만듭니다.
      en: A deny permission hides part of the CIB, so start again with read only.
    command: *drop-role
  - goal: reads
    when: cib('node4', "//acl_role[acl_permission/@kind='deny'][@id=//acl_target[(@name|@id[not(../@name)])='cluster-monitor']/role/@id]")
    nudge: *permits
    diagnosis: *deny
    command: *drop-user
  - {goal: reads, when: "!cib('node4', \"//acl_role[@id='monitor-ro']\")", nudge: *no-role, diagnosis: *role-why, command: *make-role}
  - goal: reads
    when: "!cib('node4', \"//acl_role[@id='monitor-ro']/acl_permission[@kind='read' and @xpath='/cib']\")"
    nudge: *permits
    diagnosis:
      ko: 구성과 상태를 모두 보려면 /cib 전체를 읽을 수 있어야 합니다.
      en: To see both the configuration and the status, the role must read all of /cib.
    command: {machine: node4, type: pcs acl permission add monitor-ro read xpath /cib}
  - {goal: reads, when: "cib('node4', \"//acl_target[(@name|@id[not(../@name)])='cluster-monitor'][not(role/@id='monitor-ro')]\")", nudge: *roles, diagnosis: *assign-why, command: *assign}

  - {goal: refused, each: [node4], when: *shell-if, nudge: *shell-look, diagnosis: *shell-why, command: *set-shell}
  - goal: refused
    each: [node1, node2, node3, node4]
    when: inGroup('$node', 'cluster-monitor', 'wheel')
    nudge: *id
    diagnosis: {ko: root에게는 ACL이 적용되지 않습니다. 사용자를 wheel에서 뺍니다., en: ACLs do not apply to root. Take the user out of wheel.}
    command: {machine: $node, type: gpasswd -d cluster-monitor wheel}
  - goal: refused
    each: [node1, node2, node3, node4]
    when: (file('$node', '/etc/sudoers') + files('$node', '/etc/sudoers.d')).matches(r'(?m)^(%?cluster-monitor|%haclient|ALL)\s')
    nudge: {ko: 각 노드에서 cluster-monitor로 sudo -l을 실행해 봅니다., en: Run sudo -l as cluster-monitor on each node.}
    diagnosis: {ko: root에게는 ACL이 적용되지 않습니다. 이 사용자의 sudo 규칙을 주석 처리합니다., en: ACLs do not apply to root. Comment out the user's sudo rules.}
    command: {machine: $node, type: "sed -i -E 's/^(%?cluster-monitor|%haclient|ALL)\\s/# &/' $(find /etc/sudoers /etc/sudoers.d -type f)"}
  - goal: refused
    when: "!property('enable-acl').matches('(?i)^(true|on|yes|y|1)$')"
    nudge: *enable-look
    diagnosis: *enable-why
    command: *enable
  - goal: refused
    each: [node1, node2, node3, node4]
    when: file('$node', '/root/.ssh/authorized_keys').contains(' cluster-monitor@')
    nudge: {ko: $node에서 /root/.ssh/authorized_keys를 읽어 봅니다., en: Read /root/.ssh/authorized_keys on $node.}
    diagnosis: {ko: root에게는 ACL이 적용되지 않습니다. 이 사용자의 키를 삭제합니다., en: ACLs do not apply to root. Remove the user's key.}
    command: {machine: $node, type: "sed -i '/ cluster-monitor@/d' /root/.ssh/authorized_keys"}
  - goal: refused
    nudge: {ko: 각 노드에서 cluster-monitor로 find /etc ! -type l -writable을 실행해 봅니다., en: Run find /etc ! -type l -writable as cluster-monitor on each node.}
    diagnosis:
      ko: ACL은 CIB만 보호하므로, 시스템 파일은 root만 소유하고 쓸 수 있어야 합니다.
      en: ACLs protect only the CIB, so only root may own or write the system's files.
    command:
      machine: node4
      type: |-
        for n in node{1..4}; do
          sshpass -p centos ssh -o StrictHostKeyChecking=no $n '
            find /etc /usr/sbin /usr/lib/ocf ! -type l -user cluster-monitor -exec chown root {} \;
            find /etc /usr/sbin /usr/lib/ocf ! -type l -perm /022 -exec chmod go-w {} \;'
        done

  - goal: everywhere
    each: [node1, node2, node3]
    when: >-
      !file('$node', '/etc/passwd').contains('\ncluster-monitor:')
    nudge: {ko: $node에서 id cluster-monitor를 실행해 봅니다., en: Run id cluster-monitor on $node.}
    diagnosis:
      ko: ACL 사용자는 노드마다 따로 만드는 Linux 계정이며, haclient 그룹에 속해야 합니다.
      en: An ACL user is a Linux account of each node, and must be in haclient.
    command: {machine: $node, type: adduser -G haclient cluster-monitor && echo readworld | passwd --stdin cluster-monitor}
  - {goal: everywhere, each: *others, when: *passwd-if, nudge: *passwd-look, diagnosis: *passwd-why, command: *passwd}
  - {goal: everywhere, each: *others, when: *group-if, nudge: *id, diagnosis: *group-why, command: *group}
  - {goal: everywhere, each: *others, when: *shell-if, nudge: *shell-look, diagnosis: *shell-why, command: *set-shell}

  - goal: service
    when: property('maintenance-mode').matches('(?i)^(true|on|yes|y|1)$')
    nudge: {ko: pcs status의 Resource management 경고를 읽어 봅니다., en: Read what pcs status says about resource management.}
    diagnosis: {ko: maintenance-mode가 켜져 있습니다. root로 다시 끕니다., en: maintenance-mode is on. Switch it off as root.}
    command: {machine: node4, type: pcs property set maintenance-mode=false}

  - goal: standby
    nudge: {ko: cluster-monitor에게는 어떤 역할이 적용됩니까?, en: Which roles apply to cluster-monitor?}
    diagnosis:
      ko: 사용자와 그 그룹의 역할이 모두 적용되므로, 어느 것에도 write가 없어야 합니다.
      en: The roles of the user and of its groups all count, so none of them may write.
    command: {machine: node4, type: pcs acl}
  - goal: node4-off
    nudge:
      ko: node4가 꺼지면 cluster-monitor는 어디에서 상태를 봅니까?
      en: Where does cluster-monitor read the status while node4 is off?
    diagnosis:
      ko: 역할은 모든 노드가 공유하지만, 계정과 그룹은 노드마다 만들어야 합니다.
      en: Roles are shared by all nodes, but the account and its groups are needed on each.
    command: {machine: node1, type: id cluster-monitor; pcs acl}

exam:
  - id: standby
    title: {ko: cluster-monitor가 node1을 standby로 전환하고 web을 중지하려 합니다., en: cluster-monitor tries to put node1 into standby and to stop web.}
    weight: 1
    do:
      - run:
          machine: node4
          command: su - cluster-monitor -c "pcs client local-auth -u cluster-monitor -p readworld; pcs node standby node1.example.com; pcs resource disable web"
    expect:
      - within: 15
        holds: "!('node1.example.com' in machines.node4.cluster.standby) && runs('web') != ''"
        text: {ko: 아무것도 바뀌지 않습니다., en: Nothing changes.}

promises:
  - id: node4-off
    succeeds: cluster-monitor@node1-3$ crm_mon -1 | grep 'web.*Started'
    under: [power-off]
    on: [node4]

symptoms:
  - {at: start, machine: node4, run: id cluster-monitor, shows: no such user}
  - {at: end, machine: node4, run: 'su - cluster-monitor -c "pcs status"', shows: pcs client local-auth}
  - {at: end, machine: node4, run: 'su - cluster-monitor -c "pcs client local-auth -u cluster-monitor -p readworld; pcs property set maintenance-mode=true"', shows: 'cib_apply_diff failed: Permission denied'}
