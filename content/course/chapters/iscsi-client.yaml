after: target
text:
  - ko: |
      이제 타깃이 디스크 세 개를 제공합니다. 서비스를 실행할 수 있는 모든 노드가 이 디스크를 볼 수 있어야 하고, 재부팅한 뒤에도 저절로 다시 연결되어야 합니다. 그러지 않으면 데이터가 없는 노드로 페일오버하게 됩니다.

      ### 이름 설정, 검색, 로그인

      연결은 세 단계입니다. 먼저 타깃의 ACL에 등록한 이름을 이니시에이터에 설정합니다. 이름은 노드마다 달라야 하며 iscsid 데몬은 시작할 때만 이 이름을 읽습니다.
    en: |
      The target now offers three disks. Every node that may run a service must see them, and must see them again after a reboot without anyone's help. Otherwise a failover ends on a node that has no data.

      ### Name, discover, log in

      Connecting takes three steps. First give the initiator the name that the target's ACL expects. Each node needs a name of its own, and the daemon iscsid reads it only when it starts.
  - type: |
      node1-4# dnf -y install iscsi-initiator-utils; echo InitiatorName=iqn.2023-02.com.example:$(hostname -s).init > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid
  - ko: |
      검색(discovery)은 서버에 어떤 타깃이 있는지 물어 그 결과를 저장합니다. 로그인하면 세션이 열리고 LUN이 디스크로 나타납니다. CentOS의 기본 설정에서는 부팅할 때 저장된 타깃에 자동으로 로그인합니다.
    en: |
      Discovery asks the server which targets it has, and saves a record of each. Logging in opens a session, and the LUNs appear as disks. With CentOS's defaults, the node logs in to the saved targets at boot.
  - show: node1# iscsiadm -m discovery -t sendtargets -p 192.168.90.140
    notes:
      - at: blocks
        ko: 포털과 타깃의 이름입니다. node1에는 아직 새 디스크가 없습니다.
        en: The portal and the target's name. node1 has no new disks yet.
  - type: |
      node1# iscsiadm -m node --login
  - show: node1# iscsiadm -m session; lsblk -d -o NAME,SIZE,WWN
    notes:
      - at: "tcp:"
        ko: 타깃과의 세션 하나로 LUN 세 개를 모두 씁니다.
        en: One session with the target carries all three LUNs.
      - at: ^sdb
        ko: 장치 이름은 인식된 순서로 정해져 노드마다 다를 수 있습니다. WWN은 어디서나 같은 디스크를 가리키며 `/dev/disk/by-id`에 링크가 있습니다.
        en: Letters are assigned in order of detection, and may differ between nodes. The WWN identifies the disk everywhere, and is linked under `/dev/disk/by-id`.
  - ko: |
      나머지 노드에서도 두 단계를 반복합니다.
    en: |
      Repeat both steps on the other nodes.
  - type: |
      node2-4# iscsiadm -m discovery -t sendtargets -p 192.168.90.140; iscsiadm -m node --login
  - ko: |
      어느 단계에서 실패했는지를 보면 원인을 좁힐 수 있습니다. 검색이 실패하면 대개 주소, 타깃의 방화벽, 타깃의 실행 여부 같은 네트워크 쪽 문제입니다. 검색은 되는데 로그인이 실패하면 대개 타깃이 이니시에이터의 이름이나 암호를 거부한 것입니다. 로그인은 되는데 디스크가 나타나지 않으면 대개 그 이니시에이터에 연결된 LUN이 없는 것입니다.
    en: |
      If a step fails, its position tells you where to look. A failed discovery is usually a network problem: the address, the target's firewall, or a target that isn't running. A failed login after a successful discovery usually means that the target refused the initiator's name or password. A successful login without new disks usually means that no LUN is mapped to that initiator.
  - ko: |
      ### 디스크는 하나, 커널은 여럿

      각 노드는 공유 디스크를 자기만의 디스크로 여기고 읽은 내용을 캐시합니다. 다른 노드가 디스크를 바꾸어도 알려 주는 장치는 없습니다. 파티션 테이블도 마찬가지여서, 커널은 디스크를 처음 인식할 때와 `partprobe` 같은 명령이 요청할 때 테이블을 읽습니다.
    en: |
      ### One disk, several kernels

      Each node treats the shared disk as if it were its own, and caches what it has read. Nothing tells a node that another has changed the disk. That includes the partition table, which a kernel reads when it finds the disk, and when a command such as `partprobe` asks it to.
  - figure: stale
  - ko: |
      디스크에 파티션을 만든 뒤에는 다른 노드에서 `partprobe`를 실행해 테이블을 다시 읽게 합니다. 타깃에 LUN을 추가한 뒤에는 모든 노드에서 세션을 다시 스캔합니다.
    en: |
      After you partition a disk, run `partprobe` on the other nodes to make them reread the table. After you add a LUN to the target, rescan the session on every node.
  - type: |
      node2# partprobe /dev/sdb; iscsiadm -m session --rescan
  - ko: |
      같은 이유로 XFS나 ext4 같은 일반 파일 시스템을 두 노드에서 마운트하면 위험합니다. 서로를 모른 채 블록을 할당해 상대의 데이터를 덮어씁니다. iSCSI는 이를 막지 않으므로 클러스터가 막아야 합니다.
    en: |
      The same caching makes it dangerous to mount an ordinary file system, such as XFS or ext4, on two nodes. Each allocates blocks without knowing about the other, and they overwrite each other's data. iSCSI doesn't prevent this. The cluster must.
  - ko: |
      ### CHAP으로 암호 요구하기

      node1의 이름은 어느 머신이든 내세울 수 있습니다. **CHAP**을 쓰면 이니시에이터가 암호를 안다는 것도 증명해야 합니다. node1의 ACL에 암호를 저장하고 포털 그룹이 인증을 요구하게 합니다. 인증은 로그인할 때 하므로 node1을 로그아웃해 결과를 확인합니다. `-T`로 타깃을 지정하지 않으면 이 `iscsiadm` 명령들은 모든 타깃에 적용되며, 로그아웃하면 사용 중인 디스크도 사라집니다.
    en: |
      ### Require a password with CHAP

      Any machine can claim node1's name. With **CHAP**, an initiator must also prove that it knows a password. Store one in node1's ACL, and make the portal group demand authentication. It is checked at login, so log node1 out to see the effect. Without `-T` and a target's name, these `iscsiadm` commands affect all targets, and a logout takes away even disks that are in use.
  - type: |
      node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/iqn.2023-02.com.example:node1.init set auth userid=node1 password=practice-only
      node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1 set attribute authentication=1
      node1# iscsiadm -m node --logout
  - show: node1# iscsiadm -m node --login
    notes:
      - at: authorization
        ko: ACL이 없을 때와 같은 오류입니다. 이 오류가 나오면 이름과 암호를 모두 확인합니다.
        en: The same error as for a missing ACL. Check both the name and the password when you see it.
  - ko: |
      node1에 저장된 타깃 레코드에 같은 값을 넣습니다. `/etc/iscsi/iscsid.conf`는 검색할 때 레코드에 복사되므로 지금은 그 파일만 고쳐서는 적용되지 않습니다.
    en: |
      Put the same values into node1's record of the target. Editing `/etc/iscsi/iscsid.conf` wouldn't be enough now, because that file is copied into the record at discovery.
  - type: |
      node1# iscsiadm -m node -o update -n node.session.auth.authmethod -v CHAP
      node1# iscsiadm -m node -o update -n node.session.auth.username -v node1
      node1# iscsiadm -m node -o update -n node.session.auth.password -v practice-only
      node1# iscsiadm -m node --login
  - ko: |
      다른 노드의 세션은 아직 살아 있지만 다음에 로그인할 때 거부됩니다. 운영 환경에서는 노드마다 암호를 따로 주고, CHAP은 데이터를 암호화하지 않으므로 스토리지 네트워크도 분리합니다. 여기서는 인증을 다시 끕니다.
    en: |
      The other nodes still have their sessions, but would be refused at their next login. In production, give each its own password, and keep storage on a separate network, since CHAP doesn't encrypt the data. Here, switch it off again.
  - type: |
      node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1 set attribute authentication=0
  - slides:
      ko: 로그에 connection error 1020이 반복되면 두 노드가 같은 이니시에이터 이름을 써서 서로의 세션을 끊고 있는지 확인하십시오. iscsid를 중지하면 메시지만 사라질 뿐입니다.
      en: If the log repeats connection error 1020, check whether two nodes share an initiator name and keep displacing each other. Stopping iscsid only hides the message.
mistakes:
  ko: |
    - **이름을 바꾸고 iscsid를 재시작하지 않는 것.** 이미 실행 중이던 iscsid는 예전 이름으로 로그인을 시도합니다.
    - **공유 디스크를 `/etc/fstab`에 넣는 것.** 모든 노드가 부팅할 때 마운트해 버립니다.
  en: |
    - **Changing the name without restarting iscsid.** If it was already running, the login uses the old name.
    - **Adding the shared disk to `/etc/fstab`.** Every node then mounts it at boot.
summary:
  ko: |
    - 모든 노드에서 고유한 이름을 설정하고, 검색하고, 로그인합니다.
    - 공유 디스크는 WWN으로 식별하고, XFS나 ext4는 한 번에 한 노드에서만 마운트합니다.
  en: |
    - On every node: set a unique name, discover and log in.
    - Identify shared disks by WWN, and mount XFS or ext4 on only one node at a time.
explainers:
  - id: stale
    title: {ko: 갱신되지 않은 파티션 테이블, en: A stale partition table}
    after: iscsi-client
    story:
      ko: node1이 공유 디스크에 파티션 `/dev/sdb1`을 만들었습니다. node2에도 이 파티션이 보이게 해 보십시오.
      en: node1 has created the partition `/dev/sdb1` on a shared disk. Try to make node2 see it too.
    knob: {ko: 다음 명령, en: Next command}
    stops:
      - {value: node1# partprobe /dev/sdb, label: {ko: node1에서 partprobe, en: partprobe on node1}}
      - {value: node2# partprobe /dev/sdb, label: {ko: node2에서 partprobe, en: partprobe on node2}}
      - {value: host# virsh reboot node2, label: {ko: node2 재부팅, en: Reboot node2}}
    prepare: |
      node1# parted --script /dev/sdb mklabel gpt mkpart primary 0% 100%
    draws: [storage]
    play: |
      {{knob}}
      wait# 45
      node2# ls /dev/sdb1
    question:
      ko: node2에 파티션이 보입니까?
      en: Does node2 see the partition?
    gauge: {kind: works}
    settings:
      - value: node1# partprobe /dev/sdb
        gives: no
        because:
          ko: 테이블은 커널마다 따로 기억합니다. 이 명령은 node1의 것만 갱신했습니다.
          en: Each kernel keeps its own copy of the table. This command refreshed only node1's.
      - value: node2# partprobe /dev/sdb
        gives: yes
        because:
          ko: node2가 테이블을 다시 읽었습니다. node3과 node4는 아직 예전 것을 가지고 있습니다.
          en: node2 has reread the table. node3 and node4 still have the old one.
      - value: host# virsh reboot node2
        gives: yes
        because:
          ko: node2가 부팅하면서 다시 로그인해 현재 테이블을 읽습니다.
          en: node2 logs in again at boot, and reads the current table.
questions:
  - id: iscsi-client-refused
    prepare: |
      node1# dnf -y install iscsi-initiator-utils
    show: node1# iscsiadm -m discovery -t sendtargets -p 192.168.90.140; iscsiadm -m node --login
    ask:
      ko: 로그인에 실패하는 이유는 무엇입니까?
      en: Why does the login fail?
    choices:
      - ko: node1의 이니시에이터 이름이 타깃의 ACL에 없습니다.
        en: node1's initiator name isn't in the target's ACLs.
      - ko: 스토리지 서버의 방화벽이 TCP 3260 포트를 막고 있습니다.
        en: The firewall on the storage server blocks TCP port 3260.
      - ko: 다른 노드가 이미 디스크를 쓰고 있습니다.
        en: Another node is already using the disks.
    evidence:
      at: authorization
      ko: 검색이 되었으므로 네트워크는 정상입니다. 타깃이 이 이니시에이터를 거부했습니다.
      en: Discovery worked, so the network is fine. The target refused this initiator.
