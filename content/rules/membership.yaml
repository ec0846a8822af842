# Corosync, quorum and the nodes of a cluster. src/explain/rules/README.md describes the fields.

first-cluster:
  - key: user hacluster password
    ko: "`pcs host auth`는 각 노드에 `hacluster`로 로그인하므로, 모든 노드에 그 암호를 설정해야 합니다."
    en: "`pcs host auth` logs in to each node as `hacluster`, so every node needs that password set."

  - key: service pcsd running
    wants: .+
    ko: pcs는 2224번 포트의 pcsd를 통해 머신에 접속하므로, 머신마다 pcsd가 실행되어야 합니다.
    en: pcs reaches a machine through its pcsd, on port 2224, so pcsd must run on each.

  - key: service (corosync|pacemaker) (running|enabled)
    when: unsaved
    wants: "true"
    ko: "클러스터를 시작한 효과는 재부팅 전까지입니다. `pcs cluster enable` 등으로 클러스터 서비스의 자동 시작을 켜야 노드가 스스로 다시 합류합니다."
    en: "Starting the cluster lasts until the next reboot. To rejoin by itself, a node needs `pcs cluster enable` or its equivalent."

  - key: service (corosync|pacemaker) (running|enabled)|node online
    wants: "true"
    ko: 노드는 클러스터 서비스가 실행 중일 때만 참여합니다. `pcs cluster start`는 지금, `enable`은 부팅할 때 시작합니다.
    en: A node takes part only while its cluster services run. `pcs cluster start` starts them now, `enable` at boot.

  - key: setting corosync totem.cluster_name
    has: node\d.*
    ko: "`pcs cluster setup`에는 클러스터 이름을 먼저 쓰고, 이어서 모든 노드를 씁니다."
    en: "`pcs cluster setup` takes the cluster's name first, and then all of its nodes."

  - key: file /etc/corosync/authkey(**)?
    ko: Corosync는 자신과 같은 `authkey`로 만든 메시지만 받으므로, 모든 노드에 같은 파일이 있어야 합니다.
    en: Corosync accepts only messages made with its own `authkey`, so all nodes need the same file.

nodes:
  - key: setting corosync (nodelist|*/nodeid)
    ko: 클러스터의 노드는 실행 여부와 상관없이 corosync.conf에 적힌 노드입니다. 기존 멤버에서 `pcs cluster node`로 바꿉니다.
    en: A cluster's nodes are those in corosync.conf, running or not. `pcs cluster node`, typed on a member, changes them.

token:
  - key: setting corosync **|file /etc/corosync/corosync.conf**
    when: one-node
    ko: 노드는 각자의 corosync.conf를 읽습니다. 편집한 내용은 `pcs cluster sync` 등으로 복사해야 다른 노드에 전달됩니다.
    en: Each node reads its own corosync.conf. An edit reaches the others only when copied, as by `pcs cluster sync`.

  - key: setting corosync **
    when: replaced
    ko: "`pcs cluster sync`는 명령을 입력한 노드의 corosync.conf로 모든 노드의 파일을 덮어씁니다."
    en: "`pcs cluster sync` overwrites every node's corosync.conf with that of the node where it is typed."

  - key: setting corosync **
    when: unapplied
    ko: Corosync는 시작할 때만 파일을 읽습니다. 대부분의 설정은 `pcs cluster reload corosync`로도 적용됩니다.
    en: Corosync reads its file only at its start, or, for most settings, with `pcs cluster reload corosync`.

  - key: setting corosync totem.(token|consensus|token_coefficient)
    ko: "응답 없는 노드는 `token`(밀리초)에 세 번째 노드부터 한 대마다 `token_coefficient`를 더하고, 여기에 `consensus`를 더한 시간 뒤에 제외됩니다."
    en: "A silent node is dropped after `token` milliseconds, plus `token_coefficient` for each node beyond the second, plus `consensus`."

  - key: setting corosync totem.config_version
    ko: "`config_version`이 다른 노드보다 낮은 노드는 합류하려다 종료됩니다."
    en: A node whose `config_version` is lower than the others' exits when it tries to join.

  - key: setting corosync totem.(crypto_*|transport)
    ko: 노드는 전송 방식과 암호화 설정이 같아야 서로 통신할 수 있습니다.
    en: Nodes understand each other only with the same transport and encryption settings.

links:
  - key: setting corosync */ring\d_addr
    seen: .*(same|share|separate|own network).*
    ko: 링크는 노드마다 주소 하나씩을 연결합니다. 별도의 네트워크에 있어야 이중화가 됩니다.
    en: A link joins one address of each node. It adds redundancy only on a network of its own.


  - key: setting corosync totem.(interface*|link_mode)
    ko: passive 모드의 knet은 동작하는 링크 중 `link_priority`가 가장 높은 것을, 같으면 번호가 가장 낮은 것을 씁니다.
    en: In passive mode, knet uses the working link with the highest `link_priority`, and of equal ones the lowest number.

quorum:
  - key: property no-quorum-policy
    has: suicide|fence
    ko: "`no-quorum-policy={has}`이면 소수 파티션이 스스로를 펜싱합니다. `stop`은 리소스를 중지하고 `freeze`는 유지합니다."
    en: With `no-quorum-policy={has}`, a minority fences itself. With `stop` it stops its resources, and with `freeze` keeps them.

  - key: property no-quorum-policy
    ko: 쿼럼이 없을 때 `stop`은 리소스를 모두 중지하고, `freeze`는 실행 중인 것만 유지하며, `ignore`는 새로 시작하고 펜싱까지 합니다.
    en: Without quorum, `stop` stops all resources, `freeze` keeps those that run, and `ignore` even starts others and fences.

  - key: setting corosync quorum.two_node
    ko: 두 표 중 한 표는 과반수가 아닙니다. `two_node`는 한 노드만으로 쿼럼을 유지하게 하고 판정은 펜싱에 맡깁니다.
    en: One of two votes is no majority. `two_node` lets one node keep quorum, and leaves the decision to fencing.

  - key: quorum( expected)?|setting corosync (quorum.expected_votes|*/quorum_votes)
    ko: 쿼럼에는 보통 기대 표 수의 과반수가 필요하며, 기대 표 수에는 중지된 노드의 표도 들어갑니다.
    en: Quorum normally takes more than half of the expected votes, which include those of stopped nodes.

split:
  - key: setting corosync quorum.wait_for_all
    ko: "`wait_for_all=1`이면 시작하는 클러스터는 모든 노드를 볼 때까지 쿼럼이 없습니다. 아니면 표만 충분하면 됩니다."
    en: With `wait_for_all=1`, a starting cluster has no quorum until it has seen all nodes. Otherwise it needs only enough votes.

  - key: setting corosync quorum.auto_tie_breaker(_node)?
    ko: "`auto_tie_breaker`를 켜면 정확히 절반의 표라도 지정한 노드(기본값은 ID가 가장 낮은 노드)가 있는 쪽은 쿼럼을 유지합니다."
    en: With `auto_tie_breaker`, exactly half the votes keep quorum if they include the chosen node, by default the lowest id.

  - key: setting corosync quorum.last_man_standing_window
    ko: "기대 표 수는 노드가 빠진 뒤 `last_man_standing_window` 밀리초가 지나야 낮아집니다. 그 전에 다음 노드가 빠지면 쿼럼을 잃을 수 있습니다."
    en: "The expected votes fall only `last_man_standing_window` milliseconds after a node has left. Losing the next one sooner can cost quorum."

  - key: setting corosync quorum.last_man_standing
    ko: "`last_man_standing`은 노드가 하나씩 빠질 때 기대 표 수를 낮춥니다. 둘에서 하나가 될 때는 `auto_tie_breaker`도 필요합니다."
    en: "`last_man_standing` lowers the expected votes as nodes leave one by one. The step from two to one needs `auto_tie_breaker`."

qdevice:
  - key: setting corosync quorum.device.(net.algorithm|votes)
    ko: "`ffsplit`에서는 장치가 한 표를 더해 동수 분할을 판정합니다. `lms`에서는 마지막 한 노드도 쿼럼을 유지합니다."
    en: With `ffsplit`, the device adds one vote to break an even split. With `lms`, it keeps even one last node quorate.

  - key: setting corosync quorum.device.net.tie_breaker
    ko: 동등한 파티션 중에서는 이미 쿼럼을 가진 쪽이 표를 유지합니다. 그런 쪽이 없으면 `tie_breaker`가 노드 ID로 고르며, 기본값은 `lowest`입니다.
    en: "Of equal partitions, one that already has quorum keeps the vote. Otherwise `tie_breaker` picks by node id, by default the `lowest`."

  - key: setting corosync quorum.device.(sync_)?timeout
    ko: 쿼럼은 장치의 `sync_timeout` 동안 결정되지 않을 수 있으므로, SBD의 워치독 타임아웃이 그보다 길어야 합니다.
    en: Quorum can stay undecided for the device's `sync_timeout`, so SBD's watchdog timeout must be longer.

  - key: setting corosync quorum.device.(model|net.host)|service corosync-q(netd|device) running
    ko: 추가 표를 받으려면 클러스터 밖의 호스트에서 `corosync-qnetd`가 실행되고, 각 노드의 `corosync-qdevice`가 거기에 접속해야 합니다.
    en: The extra vote needs `corosync-qnetd` running on a host outside the cluster, and `corosync-qdevice` on each node reaching it.

logs:
  - key: setting corosync logging.(to_)?logfile
    ko: Corosync는 `to_logfile`이 켜져 있고 디렉터리가 있을 때 `logging` 섹션의 `logfile`에 기록합니다.
    en: Corosync writes to the `logfile` of its `logging` section, if `to_logfile` is on and the folder exists.

  - key: setting pacemaker *
    when: one-node
    ko: /etc/sysconfig/pacemaker는 노드마다 따로 있으며 `pcs cluster sync`로 복사되지 않습니다.
    en: Each node has its own /etc/sysconfig/pacemaker, and `pcs cluster sync` doesn't copy it.

  - key: file /etc/logrotate**
    ko: logrotate는 설정에 적힌 파일만 순환합니다.
    en: logrotate rotates only the files that its configuration names.
