# Constraints, scores and node attributes. src/explain/rules/README.md describes the fields.

constraint:
  - key: constraint order * *
    when: reversed
    ko: "`A then B`에서는 A가 먼저 시작되고 나중에 중지됩니다. 따라서 필요한 쪽을 앞에 씁니다."
    en: In `A then B`, A starts first and stops last, so what is needed comes first.

  - key: constraint colocation * *
    when: reversed
    ko: "`A with B`에서는 B가 먼저 배치되고 A가 거기에 의존합니다. 필수 조건을 지킬 수 없으면 중지되는 쪽은 A입니다."
    en: In `A with B`, B is placed first and A depends on it. If a mandatory colocation is impossible, A stops.

  - key: constraint order * *
    has: .*(kind=Optional|score=0).*
    ko: Optional 순서는 두 리소스가 마침 함께 시작하거나 중지할 때만 적용됩니다. Mandatory 순서는 항상 적용됩니다.
    en: An optional order counts only when both resources happen to start or stop together. A mandatory one always does.

  - key: constraint order * *
    has: .*kind=Serialize.*
    ko: "`kind=Serialize`는 두 작업이 겹치지 않게 할 뿐, 의존 관계를 만들지 않습니다."
    en: "`kind=Serialize` only keeps two actions from overlapping. It makes neither resource depend on the other."

  - key: constraint order * *
    has: .*symmetrical=false.*
    ko: "`symmetrical=false`이면 순서가 시작에만 적용되고 역순 중지에는 적용되지 않습니다."
    en: With `symmetrical=false`, an order covers only the start, and not the stop in reverse.

  - key: constraint order * *
    wants: .*first-action=promote.*
    ko: 시작된 인스턴스는 아직 승격된 것이 아닙니다. 승격된 인스턴스가 필요한 리소스는 `promote` 뒤로 순서를 정해야 합니다.
    en: A started instance isn't promoted yet, so what needs the primary must be ordered after `promote`.

  - key: constraint order * *
    wants: ""
    ko: 필수 순서 제약 조건이 있으면 뒤의 리소스는 앞의 리소스를 기다리고, 그것이 중지되면 함께 중지됩니다.
    en: A mandatory order makes the second resource wait for the first, and stop whenever that stops.

  - key: constraint order * *|(order )?after *
    wants: .+
    ko: 리소스가 다른 리소스를 기다리게 하는 것은 순서 제약 조건과 그룹뿐입니다. 코로케이션은 위치만 정합니다.
    en: Only an order constraint or a group makes one resource wait for another. A colocation says only where.

  - key: constraint other order **
    has: .+
    ko: 순서 제약 조건의 세트는 차례로 시작하며, `sequential=false`가 없으면 세트 안의 멤버도 차례로 시작합니다.
    en: Ordered sets start one after another, and so do a set's members unless it has `sequential=false`.

  - key: constraint colocation * *
    has: (?!.*with-rsc-role=(Promoted|Master)).*
    wants: .*with-rsc-role=(Promoted|Master).*
    ko: 승격된 역할과의 코로케이션만 승격된 인스턴스를 따라갑니다. 클론과의 코로케이션은 아무 인스턴스나 허용합니다.
    en: Only a colocation with the promoted role follows the primary. One with the clone accepts any instance.

  - key: constraint colocation * *
    has: score=[^-].*
    wants: score=-.*
    ko: 기본값 `INFINITY` 같은 양수 코로케이션 점수는 리소스를 한데 모읍니다. 떼어 놓는 것은 음수 점수입니다.
    en: A positive colocation score, like the default `INFINITY`, pulls resources together. A negative one keeps them apart.

  - key: constraint colocation * *
    has: score=-?\d+
    wants: .*INFINITY
    ko: 유한한 코로케이션 점수는 선호일 뿐입니다. 항상 지켜지는 것은 `INFINITY`와 `-INFINITY`뿐입니다.
    en: A finite colocation score is only a preference. Only `INFINITY` or `-INFINITY` always holds.

  - key: constraint colocation * *
    when: finite-for-group
    wants: score=-?INFINITY
    ko: 그룹에 주든 그 멤버에 주든 유한한 코로케이션 점수는 선호일 뿐입니다. 무한대 점수만 항상 지켜집니다.
    en: A finite colocation score is only a preference, with a group or its member. An infinite one always holds.

  - key: constraint colocation * *
    has: score=-INFINITY
    ko: "`-INFINITY` 코로케이션은 노드가 하나만 남아도 지켜지므로 의존하는 리소스가 중지됩니다. 유한한 점수는 양보합니다."
    en: A colocation of `-INFINITY` holds even on the last node, so the dependent resource stops. A finite score yields.

  - key: constraint colocation * *
    has: score=-?\d+
    ko: 유한한 코로케이션 점수는 선호일 뿐이며, 실행 중인 리소스를 옮기려면 스티키니스보다 커야 합니다.
    en: A finite colocation score is only a preference, and must outweigh stickiness to move a running resource.

  - key: constraint colocation * *
    has: score=INFINITY
    ko: "`INFINITY` 코로케이션에서는 앞의 리소스가 뒤의 리소스가 실행 중인 노드에서만 실행될 수 있습니다."
    en: With a colocation of `INFINITY`, the first resource may run only where the second one runs.

  - key: constraint colocation * *
    wants: score=-.*
    ko: 음수 코로케이션은 두 리소스가 어디로 옮겨지든 서로 떼어 놓습니다. 위치 제약 조건은 노드만 지정합니다.
    en: A negative colocation keeps two resources apart wherever they move. A location constraint knows only nodes.

  - key: constraint (other )?colocation **|(with|follows) *
    wants: .+
    ko: 리소스가 어디로 옮겨지든 같은 노드에 두려면 코로케이션이나 그룹이 필요합니다. 순서 제약 조건은 시점만 정합니다.
    en: It takes a colocation or a group to keep resources together wherever they move. An order says only when.

  - key: constraint (other )?location **
    when: only-preferred
    ko: 양수 점수는 `INFINITY`라도 선호일 뿐입니다. 다른 노드에서 실행되지 않게 하려면 그 노드에 `-INFINITY`를 줍니다.
    en: A positive score, even `INFINITY`, is only a preference. To keep a resource off other nodes, give those `-INFINITY`.

  - key: constraint (other )?location **
    when: negative-score
    ko: "`-INFINITY`가 아니어도 점수 합계가 음수인 노드에서는 리소스가 실행되지 못합니다. 선호만 나타내려면 원하는 노드에 양수 점수를 줍니다."
    en: Any negative total bans a node, not only `-INFINITY`. For a mere preference, give the wanted node a positive score.

  - key: constraint location * *
    when: unknown-node
    ko: 제약 조건은 노드 이름이 정확해야 적용되는데, 이 클러스터에는 `{wrong}` 노드가 없습니다.
    en: A constraint counts only for a node's exact name, and this cluster has no node `{wrong}`.

  - key: constraint (other )?location **
    when: fixed-nodes
    ko: 노드 이름을 쓴 제약 조건은 그 노드에 고정됩니다. 속성의 변화를 따라가는 것은 규칙뿐입니다.
    en: A constraint that names a node stays with that node. Only a rule follows an attribute when it changes.

  - key: constraint location * *
    has: .*score=-INFINITY.*
    ko: "`ban`이나 점수 없는 `avoids`가 만드는 `-INFINITY`는 그 노드가 마지막 노드여도 적용됩니다. 기한을 정하지 않았다면 지울 때까지 남습니다."
    en: "`-INFINITY`, which `ban` and a plain `avoids` set, holds even for the last node. Without a lifetime, it stays until removed."

  - key: constraint location * *
    wants: score=-INFINITY
    ko: 리소스가 어떤 경우에도 그 노드에서 실행되지 않게 하는 점수는 `-INFINITY`뿐입니다.
    en: Only a score of `-INFINITY` keeps a resource off a node in every case.

  - key: constraint location * *
    has: score=-\d+
    ko: 총점이 음수인 노드에서는 리소스가 실행될 수 없지만, 유한한 점수는 스티키니스나 다른 선호로 상쇄될 수 있습니다.
    en: A resource can't run where its total score is negative, but stickiness or a preference can outweigh a finite score.

  - key: constraint other location **|node attribute *
    when: unknown-attribute
    ko: 규칙은 노드 속성을 정확한 이름으로 읽는데, `{wrong}` 속성을 가진 노드가 없습니다.
    en: A rule reads a node attribute by its exact name, and no node has one called `{wrong}`.

  - key: constraint other location **
    when: unknown-value
    ko: 규칙은 속성 값 전체를 비교하는데, `{wrong}`인 노드가 없습니다.
    en: A rule compares the attribute's whole value, and no node has `{wrong}`.

  - key: constraint other location **
    when: and-for-or
    ko: "`and`로 이은 규칙은 모든 조건이 동시에 맞는 노드에만 적용됩니다. `or`는 하나만 맞으면 됩니다."
    en: With `and`, a rule applies only where all its conditions hold at once. With `or`, one is enough.

  - key: constraint other location **
    when: banned-by-rule
    ko: "`-INFINITY` 규칙은 조건이 맞는 모든 노드를 금지하며, 다른 노드가 남지 않아도 마찬가지입니다."
    en: A rule with `-INFINITY` bans every node where its condition holds, even if no other node is left.

  - key: constraint other location **|rule (text|reads *)
    ko: 규칙은 조건이 맞는 노드에 점수를 줍니다. 양수 점수는 리소스를 끌어오고, 합계가 음수이면 실행을 금지합니다.
    en: "A rule scores the nodes where its condition holds: a positive score attracts the resource, a negative total bans it."

  - key: node attribute *
    ko: 노드 속성은 한 노드에 속합니다. 직접 정의한 속성은 규칙이나 제약 조건이 읽어야 배치에 영향을 줍니다.
    en: A node attribute belongs to one node. A custom one affects placement only if a rule or constraint reads it.

  - key: property symmetric-cluster
    ko: "`symmetric-cluster=false`이면 리소스는 위치 제약 조건이 허용한 노드에서만 실행됩니다."
    en: With `symmetric-cluster=false`, a resource may run only on nodes that a location constraint allows.

score:
  - key: constraint (other )?location **
    when: against-stickiness
    ko: 실행 중인 리소스는 선호하는 노드와 현재 노드의 점수 차이가 스티키니스보다 클 때만 옮겨집니다. 여기서 스티키니스는 {stickiness}입니다.
    en: A running resource moves to a preferred node only if that node leads by more than its stickiness, which is {stickiness} here.

  - key: constraint location * *
    has: score=INFINITY
    ko: "`prefers`의 기본 점수인 `INFINITY`는 유한한 스티키니스를 모두 이기므로, 노드가 돌아올 때마다 리소스도 돌아갑니다."
    en: "`INFINITY`, the default score of `prefers`, outweighs any finite stickiness: the resource returns whenever that node does."

  - key: (meta|default) resource-stickiness
    ko: "`resource-stickiness`는 리소스가 실행 중인 노드의 점수에 더해지므로, 그보다 작은 점수 차이로는 리소스가 옮겨지지 않습니다. 그룹에서는 멤버의 값이 합산됩니다."
    en: "A resource's current node gets `resource-stickiness` extra points, so a smaller lead doesn't move it. A group adds up its members' values."

  - key: property node-health-strategy
    ko: "`node-health-strategy`를 설정하면 `#health` 속성이 red인 노드는 모든 리소스를 잃을 수 있습니다."
    en: Under a `node-health-strategy`, a node with a red `#health` attribute can lose all its resources.

cluster:
  - key: property placement-strategy
    ko: "`placement-strategy`가 `default`인 동안에는 용량과 사용량이 무시됩니다."
    en: Capacities and utilization are ignored while `placement-strategy` is `default`.

  - key: (node )?utilization *
    ko: 리소스는 같은 이름의 용량이 충분히 남은 노드에만 배치됩니다. 설정하지 않은 값은 0입니다.
    en: A resource fits on a node only if enough capacity of the same name is left. Unset amounts are 0.

  - key: (meta|default) priority
    ko: 모든 리소스를 실행할 수 없으면 `priority`가 높은 리소스부터 배치됩니다. 기본값은 0입니다.
    en: When not all resources fit, those with the higher `priority` are placed first. The default is 0.

links:
  - key: constraint other location **|parameter name
    when: other-ping-attribute
    ko: ping 에이전트는 리소스 이름과 상관없이 `{right}` 속성에 기록하는데, 규칙은 `{wrong}` 속성을 읽습니다.
    en: The ping agent writes the attribute `{right}`, whatever the resource is called, but the rule reads `{wrong}`.

  - key: constraint other location **
    when: ping-unused
    review: ping-unused

  - key: node attribute pingd
    review: attribute-set-by-hand

  - key: parameter host_list
    ko: ping 에이전트는 `host_list`의 주소만 확인하므로, 감시할 링크 너머의 주소를 적어야 합니다.
    en: The ping agent tests only the addresses in `host_list`, so they must lie behind the link to be watched.

  - key: parameter multiplier
    ko: ping 속성 값은 응답한 호스트 수에 `multiplier`를 곱한 것이며, 규칙은 이 값을 봅니다.
    en: The ping attribute is the number of hosts that answer times `multiplier`, and rules see that product.

  - key: parameter dampen
    ko: ping 속성의 변화는 `dampen` 시간이 지나야 클러스터에 반영됩니다.
    en: A change of the ping attribute reaches the cluster only after `dampen` has passed.

  - key: parameter name
    agent: ping
    ko: "`name`은 ping 에이전트가 기록하는 속성이며 기본값은 `pingd`입니다. 규칙도 같은 속성을 읽어야 합니다."
    en: "`name` is the attribute that the ping agent writes, `pingd` by default. The rule must read the same."

  - key: cloned
    agent: ping
    ko: ping 리소스는 자신이 실행되는 노드만 측정하므로 클론으로 만들어야 합니다.
    en: A ping resource measures only the node on which it runs, so it must be cloned.

booth:
  - key: constraint (other )?ticket **|ticket *
    ko: 티켓은 각 사이트에서 제약 조건으로 묶은 리소스만 통제합니다. 티켓을 잃었을 때의 처리는 `loss-policy`가 정합니다.
    en: A ticket controls only the resources that a constraint binds to it, at each site. `loss-policy` handles its loss.

  - key: granted *
    ko: 티켓에 묶인 리소스는 티켓을 받은 사이트에서만 실행되며, Booth가 없으면 티켓이 두 사이트에 동시에 부여될 수도 있습니다.
    en: Resources bound to a ticket run only where it is granted. Without Booth, nothing keeps you from granting it at both sites.

  - key: file /etc/booth**
    ko: 모든 사이트와 중재자에 같은 Booth 설정과 키가 있어야 하며, Booth는 시작할 때 이를 읽습니다.
    en: All sites and the arbitrator need the same Booth configuration and key, and read them when Booth starts.

  - key: service booth* running
    ko: Booth는 과반수로 티켓을 부여하므로, 두 사이트 중 하나에 장애가 나면 중재자의 표가 필요합니다.
    en: Booth grants a ticket by majority, so after one of two sites fails, it needs the arbitrator's vote.
