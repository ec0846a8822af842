after: mirror-service
text:
  - ko: |
      ### 미러를 클러스터에 맡기기

      클러스터가 DRBD를 관리하려면 두 노드에서 `systemctl disable --now drbd`를 실행하고 `ocf:linbit:drbd` 리소스를 만듭니다. 이 에이전트는 승격 가능 클론 밖에서는 프로브부터 실패하므로, `pcs resource create` 명령 끝에 `promotable notify=true`를 붙여 클론도 함께 만듭니다. 파일 시스템은 `pcs resource group add`로 서비스 그룹의 맨 앞에 넣습니다. 미완성 상태로 시작하지 않도록 리소스는 `--disabled`로 만들고 마지막에 `pcs resource enable`을 실행합니다. 이 장의 클러스터는 그렇게 구성되어 있습니다.
    en: |
      ### Handing the mirror to the cluster

      To let the cluster manage DRBD, run `systemctl disable --now drbd` on both nodes, and create an `ocf:linbit:drbd` resource. End that `pcs resource create` with `promotable notify=true`, because outside a promotable clone even the agent's probe fails. Put the file system first in the service's group with `pcs resource group add`. Create resources with `--disabled`, so that they don't start half configured, and run `pcs resource enable` last. This chapter's cluster was built that way.
  - show: node1# pcs constraint
    notes:
      - at: promote data-clone
        ko: 클론이 시작된 것만으로는 부족합니다. Secondary의 장치는 마운트할 수 없습니다.
        en: That the clone has started is not enough. A Secondary's device can't be mounted.
      - at: web with data-clone
        ko: 클론은 두 노드 모두에서 실행되므로, 역할을 지정해야 그룹이 Primary를 따라갑니다.
        en: The clone runs on both nodes, so only the role makes the group follow the Primary.
  - ko: |
      ### 서버 한 대에서 두 대로

      한 노드에서 실행 중인 그룹 shop을 다른 노드가 넘겨받으려면 그 노드에도 주소와 데이터가 있어야 합니다.

      1. `pcs resource defaults update resource-stickiness=100`으로 그룹을 제자리에 붙잡아 두고 [노드를 추가](#course=nodes)합니다.
      2. 서비스의 주소가 연결에 설정되어 있다면 `nmcli con mod eth0 -ipv4.addresses 주소/24`와 `nmcli con up eth0`으로 빼고, 그룹의 `IPaddr2` 리소스로 만듭니다.
      3. [미러를 만들고](#course=drbd/make-a-new-mirror) Primary에서 `mkfs.xfs /dev/drbd0`으로 포맷합니다. 그 장치에 있던 내용은 지워집니다.
      4. `pcs resource disable shop --wait`로 그룹을 중지합니다. 미러를 `/mnt`에 마운트하고, 소유자와 레이블을 보존하는 `cp -a 디렉터리/. /mnt/`로 데이터를 복사한 뒤 마운트를 해제합니다.
      5. 다음 명령으로 미러를 클러스터에 맡깁니다. `첫멤버`는 지금 그룹의 맨 앞에 있는 리소스입니다.

      ```
      pcs resource create data ocf:linbit:drbd drbd_resource=r0 promotable notify=true
      pcs resource create fs Filesystem device=/dev/drbd0 directory=디렉터리 fstype=xfs --disabled
      pcs resource group add shop fs --before 첫멤버
      pcs constraint colocation add shop with Promoted data-clone
      pcs constraint order promote data-clone then start shop
      pcs resource enable fs shop
      ```

      미러 대신 [이중화된 iSCSI 타깃](#course=ha-target)의 디스크를 공유하거나 [데이터베이스를 복제](#course=replication)할 수도 있습니다.
    en: |
      ### From one server to two

      Suppose that the group shop runs on a single node. To take over, another node needs its address and its data.

      1. Keep the group in place with `pcs resource defaults update resource-stickiness=100`, and [add the node](#course=nodes).
      2. If the service's address is part of a connection, remove it with `nmcli con mod eth0 -ipv4.addresses ADDRESS/24` and `nmcli con up eth0`. Make it an `IPaddr2` resource in the group.
      3. [Make a mirror](#course=drbd/make-a-new-mirror), and format it on the Primary with `mkfs.xfs /dev/drbd0`. That erases whatever the device held.
      4. Stop the group with `pcs resource disable shop --wait`. Mount the mirror on `/mnt`, copy the data with `cp -a DIRECTORY/. /mnt/`, which keeps owners and labels, and unmount it.
      5. Hand the mirror to the cluster. `FIRST` is the group's first member so far.

      ```
      pcs resource create data ocf:linbit:drbd drbd_resource=r0 promotable notify=true
      pcs resource create fs Filesystem device=/dev/drbd0 directory=DIRECTORY fstype=xfs --disabled
      pcs resource group add shop fs --before FIRST
      pcs constraint colocation add shop with Promoted data-clone
      pcs constraint order promote data-clone then start shop
      pcs resource enable fs shop
      ```

      Instead of a mirror, the nodes can share a disk of [an iSCSI target that fails over](#course=ha-target), or [replicate the database](#course=replication).
  - ko: |
      ### 노드 펜싱이 막지 못하는 것

      DRBD의 연결은 corosync의 링크와 별개입니다. 복제만 끊기면 기본적으로 클러스터에는 아무 일도 일어나지 않습니다. Primary는 혼자 계속 쓰고, Secondary는 자기 디스크를 여전히 `UpToDate`로 표시합니다. 이때 페일오버하면 낡은 사본이 승격되고, 그 사본에 쓰는 순간 두 사본이 갈라집니다.
    en: |
      ### What node fencing doesn't prevent

      DRBD's connection is separate from corosync's link. If only the replication fails, by default nothing happens in the cluster. The Primary goes on writing alone, and the Secondary still calls its disk `UpToDate`. A failover now promotes the stale copy, and with its first write the two copies have diverged.
  - diagram:
      ko: 멤버십에는 이상이 없으므로 어느 노드도 펜싱되지 않습니다.
      en: The membership is intact, so no node is fenced.
    rows:
      - - {id: a, text: "node1\nPacemaker", tone: good}
        - {id: b, text: "node2\nPacemaker", tone: good}
      - - {id: c, text: {ko: "Primary\n최신 데이터", en: "Primary\ncurrent data"}, tone: accent}
        - {id: d, text: {ko: "Secondary\n낡은 데이터", en: "Secondary\nstale data"}, tone: bad}
    links:
      - {from: a, to: b, style: both, text: corosync}
      - {from: c, to: d, style: cut, text: {ko: 복제, en: replication}}
      - {from: a, to: c, style: line}
      - {from: b, to: d, style: line}
  - ko: |
      ### 복구

      갈라진 두 사본은 다시 만나면 기본적으로 연결을 끊고, 적어도 한쪽은 `StandAlone` 상태가 됩니다. 어느 쪽의 변경을 버릴지는 관리자가 정합니다.

      1. 양쪽의 데이터를 비교하고, 버릴 쪽에서 필요한 파일을 `cp`나 `scp`로 미러 밖에 저장합니다.
      2. 버릴 쪽이 Primary이면 서비스를 다른 노드로 옮깁니다.
      3. 버릴 쪽에서 `drbdadm disconnect r0`과 `drbdadm connect --discard-my-data r0`을 실행합니다. 이미 StandAlone인 DRBD 8.4는 첫 명령에 `unknown connection` 오류를 내는데, 무시해도 됩니다.
      4. 남길 쪽이 `StandAlone`이면 그곳에서 `drbdadm connect r0`을 실행합니다.

      ### 예방

      노드가 둘이면 DRBD에 펜싱 정책을 설정합니다. 상대를 잃은 Primary가 핸들러를 호출하고, 핸들러는 다른 노드의 승격을 금지하는 제약 조건을 만듭니다. 클러스터의 노드 이름은 호스트 이름과 같아야 합니다. 두 노드의 리소스 설정에 다음을 넣고 `drbdadm adjust r0`으로 적용합니다.

      ```
      net { fencing resource-only; }
      handlers {
        fence-peer /usr/lib/drbd/crm-fence-peer.9.sh;
        unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh;
      }
      ```
    en: |
      ### Recovery

      When diverged copies meet, they drop the connection by default, and at least one goes `StandAlone`. You must decide which side loses its changes.

      1. Compare the data, and save what you need from the losing side outside the mirror, with `cp` or `scp`.
      2. If that side is Primary, move the service to the other node.
      3. On the losing side, run `drbdadm disconnect r0` and `drbdadm connect --discard-my-data r0`. If it is StandAlone already, DRBD 8.4 answers the first with a harmless `unknown connection`.
      4. If the other side is `StandAlone`, run `drbdadm connect r0` there.

      ### Prevention

      With two nodes, give DRBD a fencing policy. A Primary that loses its peer calls a handler, which adds a constraint against promoting any other node. The cluster's nodes must be named like their hosts. Add these lines to the resource on both nodes, and apply them with `drbdadm adjust r0`.

      ```
      net { fencing resource-only; }
      handlers {
        fence-peer /usr/lib/drbd/crm-fence-peer.9.sh;
        unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh;
      }
      ```
  - figure: fence-peer
  - ko: |
      이 정책이 있으면 서비스는 최신 사본이 돌아올 때까지 중단됩니다. 미러가 다른 클러스터의 디스크라면 그 클러스터는 [시작을 다시 시도](#course=outages/after-a-blackout)해야 합니다.
    en: |
      With such a policy, the service stays down until the current copy returns. If the mirror is the disk of another cluster, that one must [retry its starts](#course=outages/after-a-blackout).
  - ko: |
      세 번째 호스트가 있으면 DRBD 9의 자체 쿼럼(`options { quorum majority; }`)을 쓸 수 있습니다. 과반수에 속한 호스트만 쓸 수 있으며, 세 번째 호스트에는 디스크가 없어도 됩니다. 호스트가 둘뿐일 때 이를 켜면 한쪽의 장애만으로 쓰기가 멈춥니다.
    en: |
      With a third host, DRBD 9 can use a quorum of its own: `options { quorum majority; }`. Only hosts in the majority may write, and the third one needs no disk. With only two hosts, the failure of either would stop all writes.
mistakes:
  ko: |
    - **지금의 Primary를 무조건 남기기.** 페일오버 뒤에는 그쪽이 낡은 사본일 수 있습니다.
    - **`after-sb` 정책을 예방책으로 여기기.** 이 정책은 스플릿 브레인이 생긴 뒤에 동작합니다. `disconnect`와 `discard-zero-changes`는 쓰기를 잃지 않지만, 다른 정책은 한쪽의 쓰기를 묻지 않고 버릴 수 있습니다.
    - **핸들러가 만든 제약 조건을 직접 지우기.** 낡은 사본이 다시 승격될 수 있습니다. 복제를 고치면 저절로 지워집니다.
  en: |
    - **Keeping the current Primary without looking.** After a failover, that may be the stale copy.
    - **Taking an `after-sb` policy for prevention.** It acts after the split brain. `disconnect` and `discard-zero-changes` lose no write, but others can drop one side's writes without asking.
    - **Deleting the handler's constraint.** The stale copy can then be promoted. Repair the replication, and it goes by itself.
summary:
  ko: |
    - 서비스는 클론의 Promoted 역할과 함께, 승격된 뒤에 실행합니다.
    - 노드 펜싱은 끊어진 복제를 알지 못하므로 DRBD에는 펜싱 정책이나 자체 쿼럼이 필요합니다.
    - 스플릿 브레인을 복구하면 한쪽의 변경은 사라집니다.
  en: |
    - The service runs with the clone's Promoted role, and after the promotion.
    - Node fencing doesn't see broken replication. DRBD needs a fencing policy or a quorum of its own.
    - Recovering from a split brain costs one side's changes.
explainers:
  - id: fence-peer
    title: {ko: 낡은 사본은 승격될까, en: Is the stale copy promoted?}
    after: mirror-service
    customers: true
    story:
      ko: 이 정책을 기본값인 `dont-care`, 더 엄격한 `resource-and-stonith`와 비교해 보십시오. 두 핸들러는 설정되어 있습니다. 복제가 끊긴 뒤 Primary인 node1이 주문을 더 받고 스탠바이로 바뀝니다.
      en: Compare this policy with the default, `dont-care`, and with the stricter `resource-and-stonith`. Both handlers are configured. The replication fails, and node1, the Primary, takes more orders and goes into standby.
    knob: {ko: 펜싱 정책, en: Policy}
    stops:
      - {value: dont-care, label: dont-care}
      - {value: resource-only, label: resource-only}
      - {value: resource-and-stonith, label: resource-and-stonith}
    draws: [bans, promoted, held-writes]
    prepare: |
      node1-2# sed -i '/^resource/a\  handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }' /etc/drbd.d/r0.res
      node1-2# sed -i '/^resource/a net { fencing {{knob}}; }' /etc/drbd.d/r0.res
      node1-2# drbdadm adjust r0
    play: |
      node1# iptables -I INPUT -p tcp --dport 7788 -j DROP; iptables -I OUTPUT -p tcp --dport 7788 -j DROP
      node1# sleep 25; pcs node standby
      wait# 20
    question:
      ko: 어느 노드가 승격됩니까?
      en: Which node is promoted?
    gauge: {kind: promoted, resource: data, nodes: 2}
    settings:
      - value: dont-care
        gives: node2
        because:
          ko: 기본 정책은 핸들러를 호출하지 않습니다. node2가 그 주문 없이 승격되었습니다.
          en: The default policy calls no handler. node2 was promoted without those orders.
      - value: resource-only
        gives: ""
        because:
          ko: 핸들러가 node2의 승격을 금지했습니다. 서비스는 중단되지만 주문은 모두 node1에 남아 있습니다.
          en: The handler barred node2 from promotion. The service is down, and node1 keeps every order.
      - value: resource-and-stonith
        gives: ""
        because:
          ko: 같은 제약 조건이 생겼습니다. 이 정책은 핸들러가 성공할 때까지 쓰기도 멈춥니다.
          en: The handler added the same constraint. This policy also holds writes back until it has succeeded.
questions:
  - id: drbd-cluster-standalone
    after: mirror
    prepare: &diverged |
      node1# drbdadm disconnect r0
      node1-2# mount /dev/drbd0 /mnt; touch /mnt/$(hostname -s); umount /mnt
      node1# drbdadm connect r0; sleep 3
    show: node1# drbdadm status; dmesg | grep -i split
    ask:
      ko: 네트워크는 정상인데 복제되지 않습니다. 무엇을 해야 합니까?
      en: The network works, but nothing is replicated. What does it take?
    choices:
      - ko: 두 노드 중 하나의 변경을 버려야 합니다.
        en: One of the two nodes must discard its changes.
      - ko: DRBD가 다시 접속할 때까지 기다리면 됩니다.
        en: Waiting until DRBD connects again.
      - ko: 두 노드를 재부팅하면 변경이 합쳐집니다.
        en: Rebooting both nodes, which merges their changes.
    evidence:
      at: Split-Brain detected
      ko: 두 사본이 따로 바뀌었습니다. 버릴 쪽을 정하기 전에는 접속할 때마다 같은 결과가 나옵니다.
      en: The copies have changed separately. Every connection ends like this until one side gives way.
  - id: drbd-cluster-discard
    after: mirror
    prepare: *diverged
    task:
      ko: 스플릿 브레인 뒤에 두 노드가 모두 Secondary이고 StandAlone입니다. node1의 데이터를 남기려 합니다. node1이 다시 접속하기 전에 node2에서 실행할 명령을 입력하십시오.
      en: After a split brain, both nodes are Secondary and StandAlone. node1's data is to be kept. Type the command that node2 needs before node1 connects again.
    machine: node2
    solution: drbdadm connect --discard-my-data r0
    wrong: drbdadm connect r0
    check: |
      node1# drbdadm connect r0; sleep 15; drbdadm status | grep peer-disk:UpToDate
      node2# mount /dev/drbd0 /mnt; test -e /mnt/node1
    because:
      ko: node2가 자신의 변경을 버리고 node1의 데이터로 동기화되었습니다.
      en: node2 gave up its changes, and was synchronized from node1.
