after: hosts-ssh
text:
  - ko: |
      첫 실습의 `pcs cluster setup` 한 줄이 하는 일을 이 장에서는 단계별로 나누어 봅니다. 여러 노드가 하나의 클러스터로 동작하려면 전체 노드 목록이 담긴 설정 파일과 비밀 키를 모두 똑같이 가지고 있어야 합니다. `pcs`가 이것들을 만들어 pcsd를 통해 배포해 줍니다. 명령은 클러스터에 들어갈 노드 중 아무 곳에서나 한 번씩만 입력합니다.
    en: |
      This chapter takes apart what the first lab's one line, `pcs cluster setup`, does. To act as one cluster, the nodes need identical copies of a configuration file that lists them all, and shared secret keys. `pcs` generates these and distributes them through pcsd. You type each command once, on any one of the future nodes.
  - diagram:
      ko: 준비된 머신은 세 단계를 거쳐 클러스터가 됩니다.
      en: Three steps turn prepared machines into a running cluster.
    rows:
      - - {id: a, text: {ko: "1. pcs host auth\n각 노드의 pcsd에 로그인", en: "1. pcs host auth\nlog in to each node's pcsd"}, tone: accent}
      - - {id: b, text: {ko: "2. pcs cluster setup\ncorosync.conf와 키 배포", en: "2. pcs cluster setup\ndistribute corosync.conf and the keys"}, tone: accent}
      - - {id: c, text: {ko: "3. pcs cluster start\nCorosync와 Pacemaker 시작", en: "3. pcs cluster start\nstart Corosync and Pacemaker"}, tone: good}
    links:
      - {from: a, to: b}
      - {from: b, to: c}
  - ko: |
      ### 인증과 구성

      `pcs host auth`는 각 노드에 hacluster로 로그인하고 접근 토큰을 `/var/lib/pcsd/known-hosts`에 저장합니다. 그래서 이후의 명령에는 암호가 필요 없습니다. `pcs cluster setup`에는 클러스터 이름과 노드를 적습니다. 여기에 적은 이름이 그대로 노드 이름이 됩니다. 이름이 다른 네트워크의 주소로 해석된다면 이름 뒤에 `addr=주소`를 덧붙입니다.
    en: |
      ### Authenticate and set up

      `pcs host auth` logs in to each node as hacluster and stores an access token in `/var/lib/pcsd/known-hosts`, so later commands need no password. `pcs cluster setup` takes a cluster name and the nodes. Each node is known from then on by exactly the name that you type here. If a name resolves to the wrong network, add `addr=ADDRESS` after it.
  - type: |
      node1# pcs host auth -u hacluster -p centos node{1..3}.example.com
      node1# pcs cluster setup ha_cluster_lab node{1..3}.example.com
  - ko: |
      그 결과 모든 노드에 똑같은 `/etc/corosync/corosync.conf`가 생깁니다. `nodelist` 섹션에는 노드마다 이름, 주소, 숫자 ID가 있고 `totem` 섹션에는 클러스터 이름과 통신 설정이 있습니다. 리소스는 이 파일이 아니라 클러스터가 시작된 뒤 CIB에 저장됩니다.

      Corosync의 비밀 키는 `/etc/corosync/authkey`입니다. 이 파일이 없는 노드에서는 Corosync가 시작하지 못하고, 내용이 다른 노드는 합류하지 못합니다. 그럴 때는 정상인 노드의 파일을 `scp`로 복사해 옵니다.
    en: |
      The result is `/etc/corosync/corosync.conf`, identical on all nodes. Its `nodelist` section gives each node a name, an address and a numeric ID, and `totem` holds the cluster's name and communication settings. Resources aren't in this file. They go into the CIB once the cluster is running.

      Corosync's secret key is `/etc/corosync/authkey`. Corosync can't start on a node that lacks this file, and a node with a different key can't join. In both cases, copy the file from a healthy node with `scp`.
  - type: |
      node1# cat /etc/corosync/corosync.conf
  - ko: |
      ### 클러스터 시작

      setup만으로는 아무것도 시작되지 않습니다. `start`는 Corosync와 Pacemaker를 지금 시작하고, `enable`은 부팅할 때 시작되게 합니다. `--all`이 없으면 명령을 입력한 노드에만 적용됩니다. setup 명령에 `--start --enable`을 붙여 한 번에 할 수도 있습니다.
    en: |
      ### Start the cluster

      Setup doesn't start anything. `start` starts Corosync and Pacemaker now, and `enable` makes them start at boot. Without `--all`, both affect only the local node. You can also add `--start --enable` to the setup command.
  - type: |
      node1# pcs cluster start --all --wait; pcs cluster enable --all
  - show: node1# pcs status
    notes:
      - at: No stonith devices
        ko: 펜싱은 기본적으로 필수인데 펜스 장치가 아직 없습니다. 이 상태에서는 클러스터가 리소스를 시작하지 않습니다.
        en: Fencing is required by default, but no fence device exists yet. Until that changes, the cluster starts no resources.
      - at: Current DC
        ko: 쿼럼을 얻었고 DC도 선출했습니다. 첫 선출에는 20초쯤 걸립니다.
        en: The nodes have quorum and have elected a DC. The first election takes about 20 seconds.
      - at: Online
        ko: 세 노드가 모두 합류했습니다.
        en: All three nodes have joined.
      - at: "corosync:"
        ko: 지금 실행 중이고 부팅할 때도 시작됩니다.
        en: Running now, and enabled at boot.
  - ko: |
      모든 노드를 한꺼번에 시작할 필요는 없습니다. `pcs cluster start` 뒤에 노드 이름을 적으면 그 노드만 시작하고, 과반수가 모이면 쿼럼이 생깁니다. 펜싱이 설정되어 있으면 이때까지 나타나지 않은 노드는 기본적으로 펜싱됩니다.
    en: |
      The nodes needn't all start together. With node names, `pcs cluster start` starts only those, and they have quorum once they are a majority. If fencing is set up, they then fence the nodes that haven't appeared, by default.
  - figure: forming
  - ko: |
      재부팅한 노드가 돌아오지 않으면 그 노드에서 두 가지를 확인합니다. `systemctl is-enabled corosync pacemaker`는 부팅할 때 시작되는지 알려 줍니다. `journalctl -u corosync`는 그 서비스(`-u`)의 로그를 보여 주므로 시작에 실패한 이유를 알 수 있습니다.
    en: |
      If a node doesn't return after a reboot, check two things on it. `systemctl is-enabled corosync pacemaker` tells whether they start at boot. `journalctl -u corosync` shows the log of that service (`-u`), with the reason for a failed start.
  - ko: |
      ### 첫 리소스 실행

      잃을 데이터가 없는 첫 실험에서는 클러스터 전체 설정으로 펜싱을 꺼도 됩니다. **운영 환경에서는 절대 끄면 안 됩니다.** 펜싱이 없으면 스플릿 브레인을 막지 못할 수 있습니다. 펜스 장치를 만드는 방법은 다음 단원에서 설명합니다.
    en: |
      ### Run a first resource

      For a first experiment with no data at risk, you may turn fencing off with a cluster-wide setting. **Never do this in production.** Without fencing, a cluster risks split brain. The next unit shows how to create fence devices.
  - type: |
      node1# pcs property set stonith-enabled=false
      node1# pcs resource create address ocf:heartbeat:IPaddr2 ip=192.168.90.200 --wait
      host# ping -c 2 192.168.90.200
  - ko: |
      `pcs cluster stop --all`은 설정을 남겨 둔 채 클러스터를 정상 종료합니다. `pcs cluster destroy --all`은 모든 노드의 설정을 영구히 지우므로, 먼저 백업하고 중지하십시오.
    en: |
      `pcs cluster stop --all` shuts the cluster down in an orderly way and keeps its configuration. `pcs cluster destroy --all` deletes every node's configuration for good, so back up and stop first.
  - slides:
      ko: '`--all`을 붙인 명령은 클러스터에 속한 노드에서 실행합니다. node4는 아직 클러스터에 속하지 않아 "all"이 어느 노드인지 모릅니다.'
      en: Run the `--all` commands on a node of the cluster. node4 isn't one yet, so it doesn't know which nodes "all" refers to.
mistakes:
  ko: |
    - **짧은 이름과 전체 이름을 섞어 쓰는 것.** pcs에게 node1과 node1.example.com은 다른 호스트입니다. 모든 명령에서 같은 형식을 쓰십시오.
    - **`enable`을 잊는 것.** 재부팅한 노드는 누군가 시작해 줄 때까지 `OFFLINE`으로 남습니다. 장애 노드를 먼저 조사하려고 일부러 이렇게 운영하는 곳도 있습니다.
    - **너무 일찍 판단하는 것.** 첫 DC가 선출될 때까지는 모든 노드가 `UNCLEAN`으로 표시됩니다. `--wait`를 쓰십시오.
  en: |
    - **Mixing short and full names.** To pcs, node1 and node1.example.com are different hosts. Use the same form in every command.
    - **Forgetting `enable`.** A node that reboots then stays `OFFLINE` until someone starts it. Some sites choose this on purpose, to inspect a failed node first.
    - **Judging too early.** Until the first DC is elected, all nodes are shown as `UNCLEAN`. Use `--wait`.
summary:
  ko: |
    - 한 노드에서 인증, 구성, 시작을 차례로 실행합니다.
    - `start`는 지금, `enable`은 부팅할 때 적용됩니다.
    - 새 클러스터는 펜싱을 설정하거나 끄기 전에는 리소스를 시작하지 않습니다.
  en: |
    - Authenticate, set up and start, all from one node.
    - `start` applies now, and `enable` applies at boot.
    - A new cluster starts no resources until fencing is configured or turned off.
explainers:
  - id: forming
    title: {ko: 일부 노드만 시작하기, en: Starting some of the nodes}
    after: auth
    story:
      ko: 3노드 클러스터를 구성만 하고 아직 시작하지 않았습니다. 쿼럼을 얻으려면 과반수의 노드가 필요합니다.
      en: A three-node cluster has been set up but not started. Quorum requires a majority of its nodes.
    knob: {ko: 시작할 노드, en: Start}
    stops:
      - {value: node1, label: {ko: 한 대, en: one}}
      - {value: node2 node3, label: {ko: 두 대, en: two}}
      - {value: --all, label: {ko: 모두, en: all}}
    draws: [majority]
    prepare: |
      node1# pcs cluster setup trio node1 node2 node3
    play: |
      node1# pcs cluster start {{knob}}
      wait# 30
    question:
      ko: 마지막에 쿼럼이 있는 노드는 어느 것입니까?
      en: Which nodes have quorum at the end?
    gauge: {kind: quorate, nodes: 3}
    settings:
      - value: --all
        gives: node1 node2 node3
        because:
          ko: 노드들이 서로를 찾고 쿼럼을 얻은 다음 DC를 선출합니다.
          en: The nodes find each other, gain quorum and then elect a DC.
      - value: node1
        gives: ""
        because:
          ko: 셋 중 하나는 과반수가 아닙니다. 데몬은 실행되지만 리소스는 시작할 수 없습니다.
          en: One node of three is not a majority. Its daemons run, but it may not start resources.
      - value: node2 node3
        gives: node2 node3
        because:
          ko: 어느 두 노드든 과반수입니다. setup을 실행한 노드라고 해서 특별한 역할이 있지는 않습니다.
          en: Any two nodes are a majority. The node on which you ran the setup has no special role.
questions:
  - id: first-cluster-enable
    after: trio
    task:
      ko: 클러스터가 실행 중입니다. 모든 노드가 재부팅한 뒤 자동으로 다시 합류하게 하십시오.
      en: The cluster is running. Make all of its nodes rejoin automatically after a reboot.
    machine: node1
    solution: pcs cluster enable --all
    wrong: pcs cluster enable
    check: |
      node1-3# systemctl is-enabled corosync && systemctl is-enabled pacemaker
    because:
      ko: 세 노드 모두에서 Corosync와 Pacemaker가 자동 시작으로 설정되었습니다.
      en: Corosync and Pacemaker are now enabled on all three nodes.
  - id: first-cluster-no-fencing
    after: first-cluster
    prepare: |
      node1# pcs resource create address IPaddr2 ip=192.168.90.200; sleep 10
    show: node1# pcs status | grep -E 'stonith|DC|Online|address'
    ask:
      ko: 새 클러스터에서 첫 리소스가 시작되지 않는 이유는 무엇입니까?
      en: Why doesn't this new cluster start its first resource?
    choices:
      - ko: 펜싱이 켜져 있는데 펜스 장치가 없습니다.
        en: Fencing is on, but there is no fence device.
      - ko: 노드들이 아직 쿼럼을 얻지 못했습니다.
        en: The nodes have not gained quorum yet.
      - ko: 리소스를 `pcs resource enable`로 켜지 않았습니다.
        en: Nobody has run `pcs resource enable` for it.
    evidence:
      at: No stonith
      ko: 쿼럼은 있고 리소스도 `disabled`가 아닙니다. 펜싱이 켜져 있는데 장치가 없으면 리소스를 시작하지 않습니다.
      en: There is quorum, and the resource is not `disabled`. With fencing on and no device, the cluster starts nothing.
  - id: first-cluster-names
    prepare: |
      node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com
    show: node1# pcs cluster setup demo node1 node2 2>&1 | head -2
    ask:
      ko: node1.example.com과 node2.example.com의 인증은 방금 성공했습니다. 구성이 실패하는 이유는 무엇입니까?
      en: node1.example.com and node2.example.com were just authenticated. Why does the setup fail?
    choices:
      - ko: 인증할 때와 다른 이름을 썼습니다.
        en: It uses other names than the authentication did.
      - ko: 짧은 이름이 `/etc/hosts`에 없습니다.
        en: The short names are missing from `/etc/hosts`.
      - ko: node2에서도 인증을 실행해야 합니다.
        en: The authentication must be run on node2 too.
    evidence:
      at: not known to pcs
      ko: pcs는 입력한 이름 그대로 토큰을 저장합니다. 주소가 같아도 이름이 다르면 다른 호스트입니다.
      en: pcs stores each token under the name that you typed. Another name is another host, even with the same address.
