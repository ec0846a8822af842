after: fencing
text:
  - ko: |
      모니터링 시스템은 클러스터 상태를 읽어야 하고, 애플리케이션 담당자는 자기 서비스를 재시작해야 할 수 있습니다. 그렇다고 이들이 펜스 장치를 지울 수 있어서는 안 됩니다. root 암호를 알려 주면 권한이 지나치게 커집니다.

      ### 사용자, 역할, 권한

      리눅스 그룹 haclient에 속한 사용자는 Pacemaker에 접속할 수 있고 기본적으로 CIB 전체를 바꿀 수 있습니다. 접근 제어 목록(**ACL**)은 이를 제한합니다. ACL을 켜면 이 사용자들은 역할이 허용하는 일만 할 수 있습니다. root와 hacluster는 항상 모든 권한을 가집니다.

      역할은 권한의 목록입니다. 권한은 `read`, `write`, `deny` 중 하나이며 `id`나 `xpath` 식으로 지정한 CIB의 일부에 적용됩니다. `/cib`는 문서 전체입니다. `write`에는 `read`가 포함됩니다.
    en: |
      A monitoring system needs to read the cluster's status, and an application team may need to restart its own service. Neither should be able to delete a fence device. Giving them the root password grants far too much.

      ### Users, roles and permissions

      Any member of the Linux group haclient can connect to Pacemaker, and by default may change the entire CIB. Access control lists (**ACLs**) restrict that. Once they are enabled, such a user may do only what their roles allow. root and hacluster always keep full access.

      A role is a list of permissions. Each permission is `read`, `write` or `deny`, and applies to a part of the CIB, selected by `id` or by an `xpath` expression. `/cib` is the whole document. `write` includes `read`.
  - diagram:
      ko: 계정은 노드마다 따로 만들어야 하고, 나머지는 CIB에 저장되어 복제됩니다.
      en: The account exists on each node separately. Everything else is in the CIB and is replicated.
    rows:
      - - {id: a, text: {ko: "리눅스 계정 rouser\nhaclient 그룹, 모든 노드에 생성", en: "Linux account rouser\nin the group haclient, on every node"}, tone: warn}
      - - {id: b, text: {ko: ACL 사용자 rouser, en: ACL user rouser}, tone: accent}
      - - {id: c, text: {ko: "역할 read-only\nread xpath /cib", en: "Role read-only\nread xpath /cib"}, tone: accent}
    links:
      - {from: a, to: b, text: {ko: 같은 이름, en: same name}}
      - {from: b, to: c, text: {ko: 역할 부여, en: has}}
  - ko: |
      ### 읽기 전용 사용자 만들기

      모든 노드에 계정을 만듭니다. 이미 있는 계정이라면 `usermod -aG haclient 이름`으로 그룹에 추가합니다. 그런 다음 역할을 정의해 사용자에게 부여하고 ACL을 켭니다. 명령줄의 암호는 셸 기록에 남으므로, 운영 환경에서는 `passwd`가 물을 때 입력합니다.
    en: |
      ### Create a read-only user

      Create the account on every node. For an account that already exists, use `usermod -aG haclient NAME` instead. Then define the role, assign it, and enable ACLs. A password on the command line stays in the shell's history, so in production let `passwd` ask for it.
  - type: |
      node1-4# adduser -G haclient rouser; echo centos | passwd --stdin rouser
      node4# pcs acl role create read-only description="Read access" read xpath /cib
      node4# pcs acl user create rouser read-only; pcs acl enable
  - show: node4# pcs acl config
    notes:
      - at: ACLs are
        ko: 이 줄부터 확인합니다. ACL이 꺼져 있으면 역할은 아무 효과가 없습니다.
        en: Check this line first. Roles have no effect while ACLs are disabled.
      - at: "Roles:"
        ko: 이 사용자에게 부여된 역할입니다.
        en: The roles assigned to this user.
      - at: Permission
        ko: CIB 전체를 읽을 수 있고 아무것도 쓸 수 없습니다.
        en: The whole CIB may be read, and nothing may be written.
  - ko: |
      되어야 하는 일과 거부되어야 하는 일을 모두 시험합니다.
    en: |
      Test both directions: what should work, and what should be refused.
  - type: |
      node4# su - rouser -c 'pcs status nodes'
  - show: node4# su - rouser -c 'pcs property set maintenance-mode=true' 2>&1 | head -2
    notes:
      - at: Permission denied
        ko: Pacemaker가 직접 거부한 것이므로 다른 도구로 CIB를 고치려 해도 결과는 같습니다.
        en: Pacemaker itself refused the change, so any other tool that edits the CIB gets the same answer.
  - ko: |
      ### 권한이 적용되는 방식

      권한은 지정한 요소와 그 안의 모든 것에 적용되며, 더 구체적인 권한이 있으면 그쪽이 우선합니다. 어떤 권한에도 해당하지 않는 부분은 거부됩니다. 그래서 운영자 역할은 보통 도구가 동작하는 데 필요한 `read xpath /cib`에서 시작해 몇몇 리소스에 대한 `write`를 더합니다.

      권한이 실제로 뜻하는 바도 생각해야 합니다. 리소스 정의를 고칠 수 있는 사람은 에이전트가 root 권한으로 무엇을 실행할지 정할 수 있습니다. CIB 전체를 읽을 수 있으면 따로 `deny`하지 않는 한 펜스 장치의 암호도 볼 수 있습니다.
    en: |
      ### How permissions combine

      A permission applies to the selected element and everything inside it, unless a more specific one says otherwise. Anything that no permission covers is denied. A typical operator role therefore starts with `read xpath /cib`, which the tools need in order to work at all, and adds `write` for a few resources.

      Think about what a permission implies. Whoever may write a resource's definition decides what its agent runs as root. Reading the whole CIB includes the passwords of fence devices, unless you add a `deny` for them.
  - ko: |
      역할에 권한을 더할 때는 `pcs acl permission add`를 씁니다. 리소스 하나만 맡기려면 `write id web`처럼 적습니다.
    en: |
      `pcs acl permission add` extends a role, for example with `write id web` for a single resource.
  - figure: roles
  - ko: |
      ACL은 CIB만 보호합니다. 클러스터 중지처럼 pcsd를 거치는 작업에는 pcsd의 자체 권한 설정이 적용됩니다. 그 기본값은 haclient의 모든 멤버에게 쓰기를 허용하므로, **읽기 전용 사용자도 `pcs client local-auth`로 인증하면 `pcs cluster stop --all`로 클러스터 전체를 중지할 수 있습니다.**
    en: |
      ACLs protect only the CIB. Actions that go through pcsd, such as stopping the cluster, are governed by pcsd's own permissions. By default those give every member of haclient write access, so **after `pcs client local-auth`, the read-only user can stop the whole cluster with `pcs cluster stop --all`.**
mistakes:
  ko: |
    - **`pcs acl enable`을 잊는 것.** "읽기 전용" 사용자가 모든 권한을 갖게 됩니다.
    - **계정을 한 노드에만 만드는 것.** 그 노드에 장애가 나서 정작 필요할 때 로그인할 수 없습니다.
  en: |
    - **Forgetting `pcs acl enable`.** The "read-only" user then has full access.
    - **Creating the account on one node only.** It is missing when you need it, after that node has failed.
summary:
  ko: |
    - haclient 그룹이 접근을 허용하고 ACL 역할이 그 범위를 제한합니다.
    - 역할은 `pcs acl enable` 뒤에만 적용되며 root와 hacluster에는 적용되지 않습니다.
  en: |
    - The group haclient grants access, and ACL roles limit it.
    - Roles apply only after `pcs acl enable`, and never to root or hacluster.
explainers:
  - id: roles
    title: {ko: 읽기 전용 사용자, en: A read-only user}
    after: web
    story:
      ko: ACL이 켜져 있고 rouser에게는 읽기 전용 역할 watcher가 있습니다. root가 먼저 무엇을 바꿀지 골라 보십시오. 그 뒤에 rouser가 node1에서 실행 중인 web을 비활성화하려 합니다.
      en: Here ACLs are enabled, and rouser has the read-only role watcher. Choose what root changes first. Then rouser tries to disable web, which runs on node1.
    knob: {ko: 변경, en: Change}
    stops:
      - {value: "", label: {ko: 없음, en: None}}
      - {value: pcs acl permission add watcher write id web, label: {ko: 권한 추가, en: Add permission}}
      - {value: pcs acl disable, label: {ko: ACL 끄기, en: Disable ACLs}}
    prepare: |
      node1# adduser -G haclient rouser
      node1# pcs acl role create watcher read xpath /cib; pcs acl user create rouser watcher; pcs acl enable
    play: |
      node1# {{knob}}
      node1# su - rouser -c 'pcs resource disable web'
      wait# 5
      node1# pcs resource
    picture: false
    question:
      ko: web은 어디에서 실행됩니까?
      en: Where does web run?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: ""
        gives: node1
        shows: Permission denied
        because:
          ko: 역할에 쓰기 권한이 없어 Pacemaker가 변경을 거부합니다.
          en: The role doesn't allow writing, so Pacemaker refuses the change.
      - value: pcs acl permission add watcher write id web
        gives: ""
        because:
          ko: 이제 이 역할은 이 리소스 하나를 바꿀 수 있습니다.
          en: The role may now change this one resource.
      - value: pcs acl disable
        gives: ""
        because:
          ko: ACL을 끄면 haclient의 모든 사용자가 전체 권한을 가집니다.
          en: With ACLs disabled, every member of haclient has full access.
questions:
  - id: acl-enable
    after: web
    prepare: |
      node1# adduser -G haclient rouser; pcs acl role create watcher read xpath /cib; pcs acl user create rouser watcher
    task:
      ko: rouser에게 읽기 전용 역할을 주었는데도 클러스터를 바꿀 수 있습니다. 역할이 적용되게 하십시오.
      en: rouser has a read-only role, but can still change the cluster. Make the role take effect.
    machine: node1
    solution: pcs acl enable
    wrong: pcs acl role assign watcher to rouser
    check: |
      node1# su - rouser -c 'pcs resource status' && ! su - rouser -c 'pcs resource disable web'
    because:
      ko: rouser는 상태를 읽을 수는 있지만 변경은 거부됩니다.
      en: rouser can still read the status, but changes are refused.
