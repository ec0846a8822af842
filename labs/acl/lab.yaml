# Access control lists: an account that sees everything of the cluster and changes nothing.
id: acl
format: 2
exercise: ex05
title:
  ko: ACL, 읽기만 하는 사용자
  en: 'ACL: a user who only looks'
world: ready
machines: [node4, node1, node2, node3]

goals:
  - id: account
    level: required
    text:
      ko: node4에 haclient 그룹의 사용자 cluster-monitor가 있고 암호는 readworld입니다.
      en: node4 has the user cluster-monitor in the group haclient, with the password readworld.
    checks:
      - probe: {machine: node4, run: id cluster-monitor}
        otherwise:
          ko: node4에 사용자 cluster-monitor가 없습니다. ACL의 사용자는 리눅스 계정이어야 합니다.
          en: node4 has no user cluster-monitor. An ACL user must be an account of the system.
      - probe: {machine: node4, run: id -nG cluster-monitor, shows: '\bhaclient\b'}
        otherwise:
          ko: cluster-monitor가 haclient 그룹에 없습니다. 그룹에 없으면 클러스터에 접속하지 못합니다.
          en: cluster-monitor isn't in the group haclient, without which the cluster can't be reached.
      - holds: password('node4', 'cluster-monitor', 'readworld')
        otherwise:
          ko: cluster-monitor의 암호가 readworld가 아닙니다.
          en: The password of cluster-monitor isn't readworld.

  - id: role
    level: required
    text:
      ko: ACL이 켜져 있고, cluster-monitor의 역할은 /cib을 읽기만 합니다.
      en: ACLs are enabled, and the role of cluster-monitor reads /cib and nothing more.
    checks:
      - probe: {machine: node4, run: pcs acl config, shows: 'ACLs are enabled'}
        otherwise:
          ko: ACL이 꺼져 있습니다. 꺼져 있으면 haclient의 누구나 모든 것을 바꿉니다.
          en: ACLs are disabled. As long as they are, everybody in haclient may change everything.
      - probe:
          machine: node4
          run: cibadmin -Q -A "//acl_target[@id='cluster-monitor']/role" >/dev/null
        otherwise:
          ko: ACL에 cluster-monitor의 역할이 없습니다.
          en: cluster-monitor has no role in the ACLs.

  - id: reads
    level: required
    text:
      ko: cluster-monitor는 클러스터의 상태를 봅니다.
      en: cluster-monitor sees the state of the cluster.
    checks:
      - probe: {machine: node4, user: cluster-monitor, run: crm_mon -1, shows: 'web.*Started'}
        otherwise:
          ko: cluster-monitor에게 리소스 web이 Started로 보이지 않습니다. 상태는 /cib/status에 있습니다.
          en: cluster-monitor doesn't see the resource web Started. The state is in /cib/status.
      - probe: {machine: node4, user: cluster-monitor, run: cibadmin -Q -o configuration, shows: '<acl_role'}
        otherwise:
          ko: cluster-monitor에게 설정이 다 보이지 않습니다.
          en: cluster-monitor doesn't see the whole configuration.

  - id: refused
    level: required
    text:
      ko: cluster-monitor가 무엇을 바꾸려 하면 거절됩니다.
      en: Whatever cluster-monitor tries to change is refused.
    checks:
      - probe: {machine: node4, run: id cluster-monitor}
        otherwise:
          ko: 아직 아무도 없습니다.
          en: There is nobody yet.
      - probe:
          machine: node4
          run: 'out=$(su - cluster-monitor -c "crm_attribute --name maintenance-mode --update true" 2>&1); echo "$out"'
          shows: Permission denied
        otherwise:
          ko: cluster-monitor가 maintenance-mode를 켤 수 있습니다(또는 클러스터에 접속하지 못합니다).
          en: cluster-monitor can switch maintenance-mode on (or doesn't reach the cluster).

  - id: everywhere
    level: extended
    text:
      ko: 어느 노드에서나 같습니다.
      en: It is the same on every node.
    checks:
      - probe: {machine: node1, run: id -nG cluster-monitor, shows: '\bhaclient\b'}
        otherwise:
          ko: node1에 haclient 그룹의 cluster-monitor가 없습니다. 계정은 노드마다 만듭니다.
          en: node1 has no cluster-monitor in haclient. Accounts are made on each node.
      - probe: {machine: node2, run: id -nG cluster-monitor, shows: '\bhaclient\b'}
        otherwise:
          ko: node2에 haclient 그룹의 cluster-monitor가 없습니다.
          en: node2 has no cluster-monitor in haclient.
      - probe: {machine: node3, run: id -nG cluster-monitor, shows: '\bhaclient\b'}
        otherwise:
          ko: node3에 haclient 그룹의 cluster-monitor가 없습니다.
          en: node3 has no cluster-monitor in haclient.

hints:
  - goal: account
    when: "!file('node4', '/etc/passwd').contains('cluster-monitor:')"
    nudge: {ko: ACL이 말하는 사용자는 누구입니까?, en: Who is the user that ACLs speak of?}
    diagnosis: {ko: 리눅스 계정입니다. haclient 그룹에 있어야 클러스터의 소켓에 닿습니다., en: 'An account of the system. Only members of haclient reach the sockets of the cluster.'}
    command: {machine: node4, type: &account adduser -G haclient cluster-monitor && echo readworld | passwd --stdin cluster-monitor}
  - goal: account
    when: "!file('node4', '/etc/group').matches('haclient:[^\\n]*cluster-monitor')"
    nudge: {ko: id cluster-monitor가 어느 그룹들을 보여 줍니까?, en: Which groups does id cluster-monitor show?}
    diagnosis: {ko: 계정은 있지만 haclient 그룹에 없습니다. usermod가 있는 계정을 바꿉니다., en: The account is there but not in the group haclient. usermod changes an account that exists.}
    command: {machine: node4, type: &group usermod -aG haclient cluster-monitor}
  - goal: account
    nudge: {ko: 암호가 readworld입니까?, en: Is the password readworld?}
    diagnosis: {ko: passwd --stdin은 묻지 않고 암호를 바꿉니다., en: passwd --stdin changes a password without asking.}
    command: {machine: node4, type: echo readworld | passwd --stdin cluster-monitor}

  - goal: role
    when: "!cib('node4', \"//acl_role[@id='monitor-ro']\")"
    nudge: {ko: pcs acl을 봅니다. 무엇을 허락하는 역할이 있습니까?, en: 'Look at pcs acl: is there a role that permits anything?'}
    diagnosis: {ko: '허락은 역할에 적고, 역할을 사용자에게 줍니다. 먼저 역할입니다.', en: 'Permissions stand in a role, and a user is given the role. The role comes first.'}
    command: &make-role {machine: node4, type: pcs acl role create monitor-ro description="Read only access" read xpath /cib}
  - goal: role
    when: "!cib('node4', \"//acl_target[@id='cluster-monitor']\")"
    nudge: {ko: pcs acl에 cluster-monitor가 보입니까?, en: Does pcs acl show cluster-monitor?}
    diagnosis: {ko: '역할은 있습니다. 아직 아무에게도 주지 않았습니다.', en: 'The role is there. Nobody has been given it.'}
    command: {machine: node4, type: pcs acl user create cluster-monitor monitor-ro}
  - goal: role
    when: "!cib('node4', \"//acl_target[@id='cluster-monitor']/role\")"
    nudge: {ko: pcs acl에서 cluster-monitor의 Roles를 봅니다., en: Look at the Roles of cluster-monitor in pcs acl.}
    diagnosis: {ko: ACL이 사용자를 알지만 역할이 없습니다., en: The ACLs know the user but give it no role.}
    command: &give-role {machine: node4, type: pcs acl role assign monitor-ro to user cluster-monitor}
  - goal: role
    nudge: {ko: pcs acl의 첫 줄을 봅니다., en: Look at the first line of pcs acl.}
    diagnosis: {ko: 켜지 않은 ACL은 아무것도 막지 않습니다., en: ACLs that are not enabled stop nobody.}
    command: {machine: node4, type: pcs acl enable}

  - goal: reads
    when: >-
      cib('node4', "//acl_target[@id='cluster-monitor']/role[@id!='monitor-ro']")
      || cib('node4', "//acl_role[@id='monitor-ro']/acl_permission[@kind!='read']")
    nudge: &permits {ko: 역할이 무엇을 허락합니까? pcs acl을 봅니다., en: What does the role permit? Look at pcs acl.}
    diagnosis: {ko: '읽기(read) 말고 다른 것이 섞여 있습니다. 사용자와 역할을 지우고 읽기만 하는 역할을 새로 만듭니다.', en: 'There is more in it than read. Delete the user and the role, then make a role that only reads.'}
    command: &begin-again {machine: node4, type: pcs acl user delete cluster-monitor; pcs acl role delete monitor-ro}
  - goal: reads
    when: >-
      cib('node4', "//acl_target[@id='cluster-monitor']/role[@id='monitor-ro']")
      && !cib('node4', "//acl_role[@id='monitor-ro']/acl_permission[@xpath='/cib']")
    nudge: {ko: 그 사용자가 되어 crm_mon -1을 입력해 봅니다., en: Become that user and type crm_mon -1.}
    diagnosis: {ko: 상태는 /cib/configuration 밖에 있습니다. /cib 전체를 읽게 합니다., en: The state is outside /cib/configuration. Let the role read the whole /cib.}
    command: {machine: node4, type: pcs acl permission add monitor-ro read xpath /cib}

  - goal: refused
    when: >-
      cib('node4', "//acl_target[@id='cluster-monitor']/role[@id!='monitor-ro']")
      || cib('node4', "//acl_role[@id='monitor-ro']/acl_permission[@kind!='read']")
    nudge: *permits
    diagnosis: {ko: write는 읽기도 포함하지만 바꾸기까지 허락합니다. 사용자와 역할을 지우고 읽기만 하는 역할을 새로 만듭니다., en: 'write includes reading, and permits changing too. Delete the user and the role, then make a role that only reads.'}
    command: *begin-again

  - goal: everywhere
    when: "!file('node1', '/etc/passwd').contains('cluster-monitor:')"
    nudge: {ko: node1에서 id cluster-monitor를 입력해 봅니다., en: Type id cluster-monitor on node1.}
    diagnosis: &own-accounts {ko: CIB은 클러스터가 나누어 갖지만 /etc/passwd는 노드마다 따로입니다., en: 'The cluster shares the CIB; /etc/passwd is each node''s own.'}
    command: {machine: node1, type: *account}
  - goal: everywhere
    when: "!file('node1', '/etc/group').matches('haclient:[^\\n]*cluster-monitor')"
    nudge: {ko: node1에서 id cluster-monitor를 입력해 봅니다., en: Type id cluster-monitor on node1.}
    diagnosis: &own-groups {ko: 계정은 있지만 이 노드에서는 haclient 그룹에 없습니다., en: 'The account is there, but on this node it isn''t in haclient.'}
    command: {machine: node1, type: *group}
  - goal: everywhere
    when: "!file('node2', '/etc/passwd').contains('cluster-monitor:')"
    nudge: {ko: node2에서 id cluster-monitor를 입력해 봅니다., en: Type id cluster-monitor on node2.}
    diagnosis: *own-accounts
    command: {machine: node2, type: *account}
  - goal: everywhere
    when: "!file('node2', '/etc/group').matches('haclient:[^\\n]*cluster-monitor')"
    nudge: {ko: node2에서 id cluster-monitor를 입력해 봅니다., en: Type id cluster-monitor on node2.}
    diagnosis: *own-groups
    command: {machine: node2, type: *group}
  - goal: everywhere
    when: "!file('node3', '/etc/passwd').contains('cluster-monitor:')"
    nudge: {ko: node3에서 id cluster-monitor를 입력해 봅니다., en: Type id cluster-monitor on node3.}
    diagnosis: *own-accounts
    command: {machine: node3, type: *account}
  - goal: everywhere
    when: "!file('node3', '/etc/group').matches('haclient:[^\\n]*cluster-monitor')"
    nudge: {ko: node3에서 id cluster-monitor를 입력해 봅니다., en: Type id cluster-monitor on node3.}
    diagnosis: *own-groups
    command: {machine: node3, type: *group}

exam:
  - id: standby
    title: {ko: cluster-monitor가 node1을 standby로 바꾸려 합니다., en: cluster-monitor tries to put node1 into standby.}
    do:
      - run: {machine: node4, command: su - cluster-monitor -c "pcs client local-auth -u cluster-monitor -p readworld; pcs node standby node1.example.com; crm_attribute --name maintenance-mode --update true"}
    expect:
      - within: 30
        holds: size(machines.node4.cluster.online) == 4
        text: {ko: 클러스터는 그대로입니다., en: The cluster is as it was.}
    always:
      holds: size(machines.node4.cluster.standby) == 0 && machines.node4.cluster.resources.web.managed
      text: {ko: standby도 maintenance도 되지 않습니다., en: Neither standby nor maintenance comes about.}
  - id: node4-off
    title: {ko: node4의 전원이 꺼집니다., en: node4 loses its power.}
    do: [{powerOff: node4}, {wait: 30}]
    expect:
      - within: 30
        holds: size(machines.node1.cluster.online) == 3
        text: {ko: 나머지 세 노드가 이어 갑니다., en: The other three carry on.}

symptoms:
  - {at: start, machine: node4, run: id cluster-monitor, shows: no such user}
  - {at: end, machine: node4, run: 'su - cluster-monitor -c "pcs status"', shows: pcs client local-auth}
  - {at: end, machine: node4, run: 'su - cluster-monitor -c "pcs client local-auth -u cluster-monitor -p readworld; pcs property set maintenance-mode=true"', shows: 'cib_apply_diff failed: Permission denied'}
