# Resources, their operations and their recovery. src/explain/rules/README.md describes the fields.

resource:
  - key: agent
    when: left-over
    wants: ""
    ko: 리소스는 삭제할 때까지 설정에 남습니다. 다른 리소스를 만들어도 대체되지 않습니다.
    en: "A resource stays in the configuration until it is deleted: creating another one doesn't replace it."

  - key: agent
    has: .+
    wants: .+
    ko: 리소스가 무엇을 관리하는지는 에이전트가 정합니다. 에이전트를 바꾸려면 리소스를 다시 만들거나 CIB에서 유형을 고칩니다.
    en: The agent decides what a resource manages. To change it, create the resource again, or edit its type in the CIB.

  - key: members *
    when: reordered
    ko: 그룹은 멤버를 나열된 순서로 시작하고 역순으로 중지합니다. `{first}` 리소스가 `{next}`보다 앞에 있어야 합니다.
    en: "A group starts its members in their listed order, and stops them in reverse: `{first}` must come before `{next}`."

  - key: parameter ip
    seen: .*(start|in use|interface).*
    agent: IPaddr2?
    ko: "`ip`는 클라이언트가 접속하는 주소입니다. 아무도 쓰지 않는 주소여야 하며, `nic`과 `cidr_netmask`를 모두 지정하지 않는 한 노드의 네트워크에 속해야 합니다."
    en: "`ip` is the address that clients use. It must be free and, unless `nic` and `cidr_netmask` are set, in a local network."

  - key: parameter cidr_netmask
    ko: "`cidr_netmask`는 주소가 속한 네트워크의 프리픽스 길이이며, 에이전트가 인터페이스를 찾을 때도 쓰입니다."
    en: "`cidr_netmask` is the prefix length of the address's network, by which the agent also finds the interface."

  - key: parameter nic
    ko: "`nic`을 지정하면 주소가 그 인터페이스에 붙습니다. 생략하면 에이전트가 주소와 같은 네트워크의 인터페이스를 고릅니다."
    en: "`nic` forces the address onto that interface. Without it, the agent takes the one in the address's network."

  - key: (meta|default) target-role
    has: stopped
    ko: "`disable`이 설정하는 `target-role=Stopped`가 있으면, 다시 활성화할 때까지 그 리소스와 거기에 의존하는 리소스가 중지됩니다."
    en: With `target-role=Stopped`, which `disable` sets, a resource and all that depends on it stay stopped until it is enabled.

  - key: (meta|default) multiple-active
    ko: "`multiple-active`는 리소스가 여러 노드에서 발견될 때의 처리를 정합니다. 기본값은 모두 중지한 뒤 하나만 시작하는 것입니다."
    en: "`multiple-active` decides what happens to a resource found on several nodes. By default all stop, and one restarts."

  - key: service * (running|enabled)
    when: clustered
    wants: ""
    ko: 클러스터의 서비스는 클러스터만 시작해야 합니다. systemd가 따로 시작한 것은 통제되지 않는 두 번째 인스턴스입니다.
    en: Only the cluster may start a clustered service. What systemd starts by itself is a second, uncontrolled instance.

property:
  - key: (meta|default|property) *
    when: misspelled
    ko: Pacemaker는 어떤 이름의 옵션이든 저장하지만 정확한 이름만 적용합니다. `{wrong}` 대신 `{right}`입니다.
    en: "Pacemaker stores an option of any name, but acts only on the exact one: `{right}`, not `{wrong}`."

  - key: (meta|parameter) *
    when: given-as-parameter
    ko: "`{name}` 옵션은 메타 속성이므로 `meta` 뒤에 씁니다. 파라미터는 에이전트에 전달될 뿐입니다."
    en: "`{name}` is a meta attribute, so it goes after `meta`. Parameters only go to the agent."

  - key: (meta|parameter) *
    when: given-as-meta
    ko: "`{name}` 옵션은 파라미터이므로 `meta` 앞에 씁니다. 메타 속성으로는 효과가 없습니다."
    en: "`{name}` is a parameter, so it goes before `meta`. As a meta attribute it has no effect."

  - key: (meta|parameter|op|default|property) **
    when: wrong-scope
    ko: Pacemaker는 옵션을 어느 자리에 쓰든 저장하지만, `{option}` 옵션은 정해진 자리에서만 읽습니다.
    en: Pacemaker stores an option wherever you put it, but reads `{option}` only where it belongs.

  - key: (meta|op) **
    when: default-overridden
    ko: 기본값은 값이 없는 곳에만 적용되는데, `{resource}` 리소스에는 자체 값이 있습니다.
    en: A default counts only where no value is set, and `{resource}` has one of its own.

  - key: default **
    when: default-removed
    ko: 기본값은 리소스 하나가 아니라 자체 값이 없는 모든 리소스에 적용됩니다.
    en: A default applies to every resource without a value of its own, not just to one.

  - key: property stop-all-resources
    ko: "`stop-all-resources`가 true인 동안에는 클러스터가 관리하는 모든 리소스가 중지됩니다."
    en: While `stop-all-resources` is true, the cluster keeps all managed resources stopped.

  - key: property cluster-recheck-interval
    ko: "`cluster-recheck-interval`은 아무 일이 없을 때 클러스터가 규칙을 다시 확인하기까지의 최대 시간입니다."
    en: "`cluster-recheck-interval` is the longest time that an idle cluster goes without checking its rules again."

  - key: property enable-startup-probes
    ko: 프로브가 없으면 클러스터는 이미 실행 중인 리소스를 찾지 못해 한 번 더 시작할 수 있습니다.
    en: Without probes, the cluster doesn't find a resource that already runs, and may start it again.

intro:
  - key: (meta|default) migration-threshold
    when: counted
    ko: "`migration-threshold`는 재시작이 아니라 실패를 셉니다. 값이 {has}이면 제자리에서 {restarts} 재시작하고 그다음 실패에서 옮깁니다."
    en: "`migration-threshold` counts failures, not restarts: at {has}, the resource is restarted in place {restarts}, and the next failure moves it."

  - key: (meta|default) migration-threshold
    ko: 비정상 종료된 리소스는 그 노드의 실패 횟수가 자신의 `migration-threshold`에 이를 때까지 보통 제자리에서 재시작되고, 이르면 옮겨집니다.
    en: A crashed resource is normally restarted in place until its fail count there reaches its `migration-threshold`. Then it moves.

  - key: op monitor (interval|enabled)
    has: "|0s?|false"
    review: no-monitor

  - key: op monitor interval
    ko: 장애는 다음 모니터가 실행되어야 발견되므로, 길게는 `interval`만큼 모르고 지나갑니다.
    en: A failure is noticed only by the next monitor, so it can go unnoticed for a whole `interval`.

  - key: op monitor * (interval|role)
    ko: 승격 가능 클론의 모니터는 한 역할만 감시하므로, 역할마다 주기가 서로 다른 모니터가 필요합니다.
    en: A monitor of a promotable clone watches only one role, so each role needs one, with different intervals.

  - key: op stop timeout
    ko: 중지가 stop 작업의 `timeout`을 넘기면 실패로 처리됩니다. 단위 없는 숫자는 초입니다.
    en: A stop that outlasts the stop operation's own `timeout` counts as failed. A bare number means seconds.

  - key: (op **|default op) timeout
    ko: 작업마다 자체 `timeout`이 있고, 이를 넘기면 실패로 처리됩니다. 실행 주기는 `interval`이 정합니다.
    en: Each operation has its own `timeout`, and counts as failed if it takes longer. `interval` says how often.

  - key: op (start|stop) on-fail
    ko: "`on-fail`은 그것이 붙은 작업, 여기서는 {name} 작업의 실패에만 적용됩니다. 프로세스가 죽은 것은 모니터가 발견합니다."
    en: "`on-fail` covers only its own operation: here a failed {name}. A crash is noticed by the monitor."

  - key: op monitor( *)? on-fail
    has: ignore
    ko: "`on-fail=ignore`이면 모니터의 실패를 성공으로 취급하므로 아무것도 복구하지 않습니다."
    en: With `on-fail=ignore`, a failed monitor counts as a success, so nothing is recovered.

  - key: op monitor( *)? on-fail
    has: standby
    ko: "`on-fail=standby`는 그 노드의 모든 리소스를 옮기지만 노드를 펜싱하지는 않습니다."
    en: "`on-fail=standby` moves all resources off the node, but doesn't fence it."

  - key: (op monitor( *)?|default op) on-fail
    ko: 모니터의 `on-fail`이 대응을 정합니다. 기본값 `restart`는 리소스를 복구하고, `stop`은 중지하며, `block`은 그대로 두고, `fence`는 노드를 펜싱합니다.
    en: "The monitor's `on-fail` decides: `restart` (default) recovers the resource, `stop` stops it, `block` leaves it alone, and `fence` fences its node."

  - key: (meta|default|parameter) (on-fail|timeout|interval)
    wants: ""
    agent: (?!ping|fence_).*
    ko: "`{name}` 옵션은 작업의 옵션이므로 `op`와 작업 이름 뒤에 씁니다."
    en: "`{name}` is an option of an operation, so it goes after `op` and the operation's name."

  - key: op ** start-delay
    ko: "`start-delay`는 작업의 첫 실행을 늦추며, 그때까지는 아무것도 확인하지 않습니다."
    en: "`start-delay` postpones an operation's first run, and nothing is checked until then."

move:
  - key: (meta|default) failure-timeout
    ko: 실패 기록은 마지막 실패 뒤 `failure-timeout`이 지나면 만료되어 리소스가 돌아올 수 있습니다. 이 값이 없으면 cleanup하거나 그 노드를 재시작할 때까지 남습니다.
    en: Failures expire `failure-timeout` after the last one, and the resource may return. Otherwise they count until a cleanup or node restart.

  - key: node failures **
    ko: 원인을 없애도 실패 횟수는 남아서, `cleanup`할 때까지 리소스가 그 노드에서 실행되지 못할 수 있습니다.
    en: Removing a failure's cause doesn't reset its fail count, which can keep the resource off that node until `cleanup`.

  - key: property start-failure-is-fatal
    ko: 기본적으로 시작에 한 번 실패하면 그 노드가 금지됩니다. `start-failure-is-fatal=false`이면 `migration-threshold`를 따릅니다.
    en: By default one failed start bans the node. With `start-failure-is-fatal=false`, `migration-threshold` decides.

stack:
  - key: cloned
    has: .+
    wants: ""
    ko: 클론은 허용된 모든 노드에서 동시에 실행됩니다. 일반 리소스는 클론이 아니어도 다른 노드가 넘겨받을 수 있습니다.
    en: A clone runs on every allowed node at once. A plain resource needs no clone for another node to take it over.

  - key: cloned
    wants: .+
    ko: 일반 리소스는 한 노드에서 실행됩니다. 클론은 `clone-max` 한도 안에서 허용된 모든 노드에서 실행됩니다.
    en: A plain resource runs on one node. A clone runs on every allowed node, up to `clone-max`.

  - key: meta clone-max
    ko: 클론은 자신의 `clone-max`가 개수를 제한하지 않으면 허용된 모든 노드에서 실행됩니다. 이 제한은 노드를 금지하지 않습니다.
    en: A clone runs on every allowed node unless its own `clone-max` limits the number. That limit bans no node.

  - key: meta clone-node-max
    ko: "`clone-node-max`는 노드 하나의 인스턴스 수를, `clone-max`는 클러스터 전체의 인스턴스 수를 제한합니다."
    en: "`clone-node-max` limits the instances on each node. `clone-max` limits those in the whole cluster."

  - key: meta (promotable|promoted-max|promoted-node-max|master-max)
    ko: 승격 가능 클론만 인스턴스를 승격하며, 그 수는 최대 `promoted-max`개입니다.
    en: Only a promotable clone has promoted instances, and at most `promoted-max` of them.

  - key: meta notify
    ko: 클론에 `notify=true`가 있어야 다른 인스턴스의 시작, 중지, 승격이 에이전트에 통지됩니다.
    en: Only with `notify=true` on the clone is the agent told when its peers start, stop or are promoted.

config:
  - key: "**"
    when: unpushed
    ko: "`pcs -f`는 파일만 바꿉니다. `pcs cluster cib-push`를 해야 클러스터에 반영됩니다."
    en: "`pcs -f` changes only a file. The cluster gets it with `pcs cluster cib-push`."

  - key: meta interleave
    ko: "`interleave=true`이면 인스턴스가 같은 노드에 있는 상대 클론의 인스턴스에만 의존합니다. 아니면 모든 인스턴스에 의존합니다."
    en: With `interleave=true`, an instance depends only on the other clone's instance on its node. Otherwise it depends on all.

maintenance:
  - key: node standby
    ko: 스탠바이 노드는 투표권을 유지하지만 `unstandby`할 때까지 어떤 리소스도 실행하지 않습니다.
    en: A node in standby keeps its vote, but runs no resource at all until `unstandby`.

  - key: node maintenance
    ko: 유지보수 모드의 노드는 리소스를 감시 없이 그대로 둡니다. 리소스를 옮기는 것은 스탠바이입니다.
    en: A node in maintenance keeps its resources, unwatched. Standby is what moves them away.

  - key: property maintenance-mode
    ko: "`maintenance-mode`는 클러스터 전체에 적용됩니다. 끌 때까지 어떤 리소스도 시작, 중지, 복구되지 않습니다."
    en: "`maintenance-mode` covers the whole cluster: no resource is started, stopped or recovered until it is switched off."

  - key: (meta|default) (is-managed|maintenance)
    ko: 관리 해제된 리소스는 그대로 남습니다. 클러스터가 중지하지도, 옮기지도, 복구하지도 않습니다.
    en: "An unmanaged resource stays as it is: the cluster neither stops, moves nor recovers it."

  - key: property shutdown-lock(-limit)?
    ko: "`shutdown-lock`을 켜면 정상 종료한 노드의 리소스는 그 노드가 돌아오거나 `shutdown-lock-limit`이 지날 때까지 다른 곳에서 시작되지 않습니다."
    en: With `shutdown-lock`, a cleanly stopped node's resources start nowhere else until it returns or `shutdown-lock-limit` passes.

acl:
  - key: property enable-acl
    ko: 역할은 `pcs acl enable` 뒤에야 적용됩니다. 그 전에는 `haclient`의 모든 멤버가 무엇이든 바꿀 수 있습니다.
    en: Roles count only after `pcs acl enable`. Until then, every member of `haclient` may change everything.

  - key: (acl|role) **
    has: .*write.*
    ko: "`write` 권한은 선택한 요소와 그 안의 모든 것을 바꿀 수 있게 합니다. `read`는 보여 주기만 합니다."
    en: "`write` lets a user change the selected element and everything inside it. `read` only shows it."

  - key: (acl|role) **
    has: (?!.*deny).*
    wants: .*deny.*
    ko: "`read` 권한은 `deny`로 숨기지 않는 한 선택한 요소 안의 모든 것을 암호까지 보여 줍니다."
    en: "`read` shows everything inside the selected element, passwords included, unless a `deny` permission hides it."

  - key: user * in haclient
    wants: .+
    ko: root 외에는 `haclient` 그룹의 멤버만 클러스터에 접근할 수 있으며, 그룹은 노드마다 따로 있습니다.
    en: Apart from root, only members of `haclient` can reach the cluster, and each node has its own groups.

  - key: user * in (wheel|sudo)|file /etc/sudoers(**)?
    ko: ACL은 root를 제한하지 않으므로 sudo로 root가 될 수 있는 사용자도 제한하지 못합니다.
    en: ACLs never restrict root, so they don't restrict a user who can become root with sudo.

alert:
  - key: alert *
    wants: ""
    ko: 알림은 삭제할 때까지 남아 있으며, `path`에 적힌 바로 그 파일을 실행합니다.
    en: An alert stays until it is removed, and runs exactly the file that its `path` names.

  - key: alert * recipient **
    wants: .+
    ko: 알림 에이전트는 수신자마다 한 번 실행되며, 수신자의 `value`가 이벤트를 받을 파일이나 주소입니다.
    en: An alert's agent runs once for each recipient, whose `value` is the file or address that gets the event.

  - key: alert * timestamp.format
    ko: "`timestamp-format`은 `meta` 뒤에 써야 적용되며 `date`의 형식을 따릅니다. `%m`은 월, `%M`은 분입니다."
    en: "`timestamp-format` counts only under `meta`, and takes the codes of `date`: `%m` is the month, `%M` the minute."

  - key: alert * select_*
    ko: 이벤트 종류를 선택한 알림은 선택된 종류만 받습니다.
    en: An alert with a selection gets only the selected kinds of events.

  - key: alert * email_*
    ko: 알림의 옵션은 적은 이름 그대로 에이전트에 변수로 전달됩니다.
    en: An alert's options reach its agent as variables, under exactly the names given.

  - key: file **
    when: alert-recipient
    ko: 알림 에이전트는 각 노드에서 `hacluster` 계정으로 실행되므로, 모든 노드에서 이 계정이 로그 파일에 쓸 수 있어야 합니다.
    en: Alert agents run as `hacluster` on each node, so that user must be able to write the log everywhere.

  - key: file **
    when: alert-agent
    ko: 클러스터는 알림의 정의만 공유하고 스크립트는 복사하지 않습니다. 노드마다 `hacluster`가 실행할 수 있는 스크립트가 필요합니다.
    en: "The cluster shares an alert's definition, but not its script: every node needs one that `hacluster` can execute."

  - key: service postfix running
    wants: .+
    ko: 메일 에이전트는 그 노드의 메일 서버에 메시지를 넘길 뿐이며, 배달은 메일 서버가 합니다.
    en: The mail agent only hands its message to the node's own mail server, which must deliver it.
