# Sentences for the cards of failures. Each must be true for the real tools wherever its condition holds.
# Patterns are regular expressions for the whole text, in any case. The first rule that fits is shown.

# `key` and `has` match a fact (src/lab/effects) and its present value. A slip has made that fact, or the finding names it.
# A score of seven digits is infinite.
facts:
  - key: property stonith-enabled
    has: false|no|n|off|0
    chapter: stonith
    ko: "`stonith-enabled=false`이면 응답 없는 노드를 펜싱하지 않고 죽었다고 가정하므로, 리소스가 두 곳에서 실행될 수 있습니다."
    en: "With `stonith-enabled=false`, a silent node is assumed dead without being fenced, so its resources can run twice."

  - key: setting corosync totem.cluster_name
    has: node\d.*
    chapter: first-cluster
    ko: "`pcs cluster setup`에는 클러스터 이름을 먼저 쓰고, 이어서 모든 노드를 씁니다."
    en: "`pcs cluster setup` takes the cluster's name first, and then all of its nodes."

  - key: profile .+
    has: .*autoconnect=no.*
    chapter: net
    ko: "`autoconnect no`인 프로필은 부팅할 때 활성화되지 않습니다."
    en: A profile with `autoconnect no` isn't activated at boot.

  - key: hosts \S+
    has: (127\.|::1).*
    chapter: hosts-ssh
    ko: /etc/hosts의 루프백 줄에 적은 이름은 다른 머신이 접속할 수 없는 주소로 해석됩니다.
    en: A name on a loopback line of /etc/hosts resolves to an address that no other machine can reach.

  - key: zone default
    has: trusted
    chapter: hosts-ssh
    ko: "`trusted` 존은 필요한 포트만이 아니라 모든 포트를 모든 출발지에 허용합니다."
    en: The zone `trusted` admits every port from every source, not just the one that is needed.

  - key: constraint order \S+ \S+
    has: .*(kind=Optional|score=0).*
    chapter: constraint
    ko: Optional 순서는 두 리소스가 마침 함께 시작하거나 중지할 때만 적용됩니다. Mandatory 순서는 항상 적용됩니다.
    en: An optional order counts only when both resources happen to start or stop together. A mandatory one always does.

  - key: constraint order \S+ \S+
    has: .*kind=Serialize.*
    chapter: constraint
    ko: "`kind=Serialize`는 두 작업이 겹치지 않게 할 뿐, 의존 관계를 만들지 않습니다."
    en: "`kind=Serialize` only keeps two actions from overlapping. It makes neither resource depend on the other."

  - key: constraint order \S+ \S+
    has: .*symmetrical=false.*
    chapter: constraint
    ko: "`symmetrical=false`이면 순서가 명시한 작업에만 적용됩니다. 예를 들어 시작 순서는 역순 중지에 적용되지 않습니다."
    en: With `symmetrical=false`, an order covers only the actions that it names. An order of starts then says nothing of the stops.

  - key: constraint other order (?!.*(action|kind|score)=).+
    has: .+
    chapter: constraint
    ko: 순서 제약 조건의 세트는 차례로 시작하며, `sequential=false`가 없으면 세트 안의 멤버도 차례로 시작합니다.
    en: Ordered sets start one after another, and so do a set's members unless it has `sequential=false`.

  - key: constraint colocation \S+ \S+
    has: score=-INFINITY
    chapter: constraint
    ko: "`-INFINITY` 코로케이션은 노드가 하나만 남아도 지켜지므로 의존하는 리소스가 중지됩니다. 유한한 점수는 양보합니다."
    en: A colocation of `-INFINITY` holds even on the last node, so the dependent resource stops. A finite score yields.

  - key: constraint colocation \S+ \S+
    has: score=-?\d{1,6}
    chapter: constraint
    ko: 유한한 코로케이션 점수는 선호일 뿐이며, 실행 중인 리소스를 옮기려면 스티키니스보다 커야 합니다.
    en: A finite colocation score is only a preference, and must outweigh stickiness to move a running resource.

  - key: constraint colocation \S+ \S+
    has: score=INFINITY
    chapter: constraint
    ko: "`INFINITY` 코로케이션에서는 앞의 리소스가 뒤의 리소스가 실행 중인 노드에서만 실행될 수 있습니다."
    en: With a colocation of `INFINITY`, the first resource may run only where the second one runs.

  - key: constraint location \S+ \S+
    has: .*score=-INFINITY.*
    chapter: constraint
    ko: "`ban`이나 점수 없는 `avoids`가 만드는 `-INFINITY`는 그 노드가 마지막 노드여도 적용됩니다. 기한을 정하지 않았다면 지울 때까지 남습니다."
    en: "`-INFINITY`, which `ban` and a plain `avoids` set, holds even for the last node. Without a lifetime, it stays until removed."

  - key: constraint location \S+ \S+
    has: score=-\d{1,6}
    chapter: constraint
    ko: 총점이 음수인 노드에서는 리소스가 실행될 수 없지만, 유한한 점수는 스티키니스나 다른 선호로 상쇄될 수 있습니다.
    en: A resource can't run where its total score is negative, but stickiness or a preference can outweigh a finite score.

  - key: constraint location \S+ \S+
    has: score=INFINITY
    chapter: score
    ko: "`prefers`의 기본 점수인 `INFINITY`는 유한한 스티키니스를 모두 이깁니다. 그런 스티키니스로는 리소스가 그 노드로 돌아가는 것을 막지 못합니다."
    en: "`INFINITY`, the default score of `prefers`, outweighs any finite stickiness, which then doesn't keep the resource from returning to that node."

  - key: (meta|default) target-role
    has: stopped
    chapter: resource
    ko: "`disable`이 설정하는 `target-role=Stopped`가 있으면, 다시 활성화할 때까지 그 리소스와 거기에 의존하는 리소스가 중지됩니다."
    en: With `target-role=Stopped`, which `disable` sets, a resource and all that depends on it stay stopped until it is enabled.

  - key: op monitor( \S+)? on-fail
    has: ignore
    chapter: intro
    ko: "`on-fail=ignore`이면 모니터의 실패를 성공으로 취급하므로 아무것도 복구하지 않습니다."
    en: With `on-fail=ignore`, a failed monitor counts as a success, so nothing is recovered.

  - key: op monitor( \S+)? on-fail
    has: standby
    chapter: intro
    ko: "`on-fail=standby`는 그 노드의 모든 리소스를 옮기지만 노드를 펜싱하지는 않습니다."
    en: "`on-fail=standby` moves all resources off the node, but doesn't fence it."

  - key: (acl|role) .+
    has: (.+, )?write( .+)?
    chapter: acl
    ko: "`write` 권한은 선택한 요소와 그 안의 모든 것을 바꿀 수 있게 합니다. `read`는 보여 주기만 합니다."
    en: "`write` lets a user change the selected element and everything inside it. `read` only shows it."

# `error` matches what a line with a slip has printed.
errors:
  - error: .*invalid (resource|stonith) options?:? '(migration-threshold|failure-timeout|resource-stickiness|priority|target-role|is-managed|allow-migrate|provides|clone-max|interleave|notify)'.*
    chapter: property
    ko: Pacemaker가 읽는 옵션은 `meta` 뒤에 씁니다. 이 단어가 없으면 pcs는 에이전트의 파라미터로 받아들입니다.
    en: Options for Pacemaker itself go after `meta`. Without that word, pcs takes them for the agent's parameters.

  - error: .*invalid (resource|stonith) options?:? '(interval|timeout|on-fail)'.*
    chapter: property
    ko: 작업의 옵션은 `op`와 작업 이름 뒤에 씁니다. 아니면 pcs는 에이전트의 파라미터로 받아들입니다.
    en: An operation's options go after `op` and its name. Otherwise pcs takes them for the agent's parameters.

  - error: "Error: (invalid .*option|unknown cluster property).*"
    chapter: property
    ko: pcs는 이름과 위치가 정확한 옵션만 인식하며, 모르는 옵션이 하나라도 있으면 `--force` 없이는 명령 전체를 거부합니다.
    en: pcs knows an option only by its exact name and place. Without `--force`, one unknown option makes it refuse the whole command.

  - error: "Error: required .*option.*"
    chapter: resource
    ko: 필수 옵션이 하나라도 빠지면 pcs는 `--force` 없이는 아무것도 만들지 않습니다.
    en: Without `--force`, pcs creates nothing until all required options are given.

  - error: "Error: .*already exists.*"
    chapter: resource
    ko: 같은 것을 두 번 만들 수는 없습니다. 다시 만들어도 기존 것이 대체되지 않습니다.
    en: Nothing can be created twice, and creating it again doesn't replace it.

  - error: "Error: .*(Agent .* is not installed|Unable to find agent).*"
    chapter: resource
    ko: 에이전트는 노드에 설치되어 있어야 하고, `pcs resource list`나 `pcs stonith list`에 나오는 이름으로 써야 합니다.
    en: An agent must be installed on the node, and named as `pcs resource list` or `pcs stonith list` shows it.

  - error: "Error: .*(resource.* (does not|do not|doesn't) exist|unable to find (a )?resource).*"
    chapter: resource
    ko: 명령에는 이미 있는 리소스의 정확한 ID만 쓸 수 있습니다. 클론의 ID는 보통 `-clone`으로 끝납니다.
    en: A command can name only resources that exist already, by their exact ids. A clone's id normally ends in `-clone`.

  - error: .*stonith-watchdog-timeout.*sbd is disabled.*
    chapter: sbd
    ko: "`stonith-watchdog-timeout`은 SBD가 실행된 뒤에 설정합니다. SBD를 실행하려면 활성화한 뒤 클러스터를 재시작해야 합니다."
    en: Set `stonith-watchdog-timeout` only once SBD runs, which takes a cluster restart after enabling it.

  - error: .*not known to pcs.*
    chapter: first-cluster
    ko: pcs는 바로 그 이름으로 `pcs host auth`를 마친 호스트에만 접속합니다.
    en: pcs contacts a host only after `pcs host auth` for exactly that name.

  - error: .*(No match for argument|Unable to find a match).*
    chapter: hosts-ssh
    ko: dnf는 활성화된 저장소에서만 패키지를 찾으며, 하나라도 없으면 아무것도 설치하지 않습니다.
    en: dnf looks for packages only in the enabled repositories. If one is missing, it installs none.

  - error: .*command not found.*
    chapter: hosts-ssh
    ko: 명령은 이름이 정확하고 그 머신에 패키지가 설치되어 있어야 실행됩니다.
    en: A command runs only under its exact name, on a machine where its package is installed.

  - error: .*Unit .*(not found|does not exist).*
    chapter: hosts-ssh
    ko: 패키지의 유닛은 그 패키지를 설치해야 생기며, 그 이름은 패키지 이름과 다를 수 있습니다.
    en: systemd knows a package's unit only once that is installed, and the unit's name may differ from the package's.

  - error: .*INVALID_(SERVICE|PORT|PROTOCOL).*
    chapter: hosts-ssh
    ko: firewalld에서 서비스는 `--get-services`에 나오는 이름으로, 포트는 `번호/tcp`나 `번호/udp`로 씁니다.
    en: firewalld takes a service by a name from `--get-services`, and a port as `NUMBER/tcp` or `NUMBER/udp`.
