after: hosts-ssh
text:
  - ko: |
      페일오버한 서비스는 새 노드에서도 자기 데이터가 필요합니다. 데이터가 죽은 노드의 로컬 디스크에만 있다면 꺼낼 방법이 없습니다. 흔한 해법은 노드 밖에 두고 모든 노드가 접근하는 공유 스토리지입니다.

      ### iSCSI

      iSCSI는 일반 TCP 네트워크의 3260 포트로 디스크 명령을 전달합니다. 서버를 **iSCSI 타깃**(target), 클라이언트를 **이니시에이터**(initiator)라고 합니다. 파일 서버와 달리 타깃은 블록을 그대로 제공하므로 이니시에이터에는 디스크로 보이고, 파일 시스템은 이니시에이터가 만듭니다.

      타깃과 이니시에이터는 `iqn.2023-02.com.example:blocks` 같은 IQN으로 식별합니다. IQN은 연월, 거꾸로 쓴 도메인 이름, 임의의 이름으로 이루어집니다. 여기서는 node4가 스토리지 서버 역할을 합니다.
    en: |
      A service that fails over needs its data on the new node. If the data is only on the failed node's own disk, it is out of reach. The usual solution is shared storage: disks that live outside the nodes, and that all of them can access.

      ### iSCSI

      iSCSI carries disk commands over an ordinary TCP network, on port 3260. The server is the **iSCSI target**, and each client is an **initiator**. Unlike a file server, a target provides raw blocks. The initiator sees a disk and puts its own file system on it.

      Targets and initiators are identified by names called IQNs, such as `iqn.2023-02.com.example:blocks`: a date, a reversed domain name and a label of your choice. Here node4 acts as the storage server.
  - diagram:
      ko: 백스토어를 타깃의 LUN으로 등록합니다. ACL에 있는 이니시에이터만 사용할 수 있습니다.
      en: A backstore becomes a LUN of the target. Only initiators listed in its ACLs can use it.
    rows:
      - - {id: b, text: {ko: "백스토어\nnode4의 파일 또는 디스크", en: "Backstore\na file or a disk on node4"}}
      - - {id: t, text: {ko: "타깃\nLUN, ACL, 3260 포트", en: "Target\nLUNs, ACLs, port 3260"}, tone: accent}
      - - {id: x, text: node1.init, tone: good}
        - {id: y, text: node2.init, tone: good}
        - {id: z, text: {ko: 그 밖의 이름, en: Other names}, tone: bad}
    links:
      - {from: b, to: t}
      - {from: t, to: x}
      - {from: t, to: y}
      - {from: t, to: z, style: cut}
  - ko: |
      ### 타깃 구성

      타깃은 커널에서 동작하며 `targetcli`로 설정합니다. target 서비스는 부팅할 때 저장된 설정을 복원합니다.
    en: |
      ### Build the target

      The target runs in the kernel, and you configure it with `targetcli`. The service named target restores the saved configuration at boot.
  - type: |
      node4# dnf -y install targetcli; systemctl enable --now target; mkdir -p /var/lib/iscsi_disks
      node4# firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload
  - ko: |
      디스크 하나부터 시작합니다. 데이터는 백스토어에 담깁니다. 백스토어의 이름은 이니시에이터에 디스크의 모델명으로 보이므로 용도에 맞게 짓습니다. 이어서 타깃을 만들고, 백스토어를 번호가 붙은 디스크인 **LUN**으로 연결합니다. fileio 백스토어는 쓰기를 캐시해 서버가 갑자기 멈추면 그 내용을 잃으므로, 운영 환경에서는 `write_back=false`를 붙이거나 블록 장치를 내보냅니다.
    en: |
      Begin with one disk. A backstore holds its data: name it after its purpose, since initiators see that name as the model of the disk. Then create the target, and attach the backstore as a **LUN**, a numbered disk. A fileio backstore caches writes, which a crash of the server then loses, so in production add `write_back=false` or export a block device.
  - type: |
      node4# targetcli backstores/fileio create data /var/lib/iscsi_disks/data.img 2G
      node4# targetcli iscsi/ create iqn.2023-02.com.example:blocks
      node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/data
  - ko: |
      NFS용과 GFS2용 디스크도 같은 타깃에 추가합니다.
    en: |
      The disks for NFS and GFS2 join the same target.
  - type: |
      node4# for d in nfs gfs2; do targetcli backstores/fileio create $d /var/lib/iscsi_disks/$d.img 2G; done
      node4# for d in nfs gfs2; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/$d; done
  - ko: |
      아직은 아무도 로그인할 수 없습니다. 이니시에이터마다 ACL을 추가하고 저장합니다.
    en: |
      So far, nobody may log in. Add an ACL for each initiator, and save.
  - type: |
      node4# for n in node{1..4}; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:$n.init; done
      node4# targetcli saveconfig
  - show: node4# targetcli ls iscsi | grep -v mapped_lun | sed 's/ \.\.\.* / /'
    notes:
      - at: node1.init
        ko: 이 이니시에이터는 로그인할 수 있고 LUN 세 개를 모두 봅니다.
        en: This initiator may log in, and sees all three LUNs.
      - at: lun0
        ko: 첫 번째 디스크와 그 실체인 파일입니다.
        en: The first disk, and the file behind it.
      - at: "3260"
        ko: 포털입니다. 타깃이 모든 주소에서 접속을 받습니다.
        en: "The portal: the target listens on all addresses."
  - ko: |
      이니시에이터는 로그인할 때 `/etc/iscsi/initiatorname.iscsi`에 적힌 이름을 보내고, 타깃은 그 이름을 ACL에서 찾습니다. 로그인에 성공하면 세션이 열립니다.
    en: |
      When an initiator logs in, it sends the name in its `/etc/iscsi/initiatorname.iscsi`, and the target looks for that name in the ACLs. A successful login opens a session.
  - figure: initiator
  - ko: |
      fileio 백스토어는 일반 파일이어서 연습에 편리합니다. 운영 환경에서는 `backstores/block`으로 논리 볼륨이나 디스크 전체를 내보냅니다. 어느 쪽이든 이니시에이터가 사용하는 동안 스토리지 서버에서 그 백스토어를 마운트하면 안 됩니다.

      ### targetcli 셸

      위 명령의 경로는 `targetcli ls`가 보여 주는 트리를 그대로 따릅니다. `tpg1`은 타깃과 함께 만들어지는 타깃 포털 그룹으로, LUN과 ACL, 접속을 받을 주소가 그 아래에 있습니다.

      한 줄 명령은 스크립트에 알맞습니다. 직접 작업할 때는 `targetcli`를 인자 없이 실행해 트리를 옮겨 다니는 편이 쉽고 IQN도 Tab으로 완성됩니다. 지금 해 보십시오.

      | 입력 | 하는 일 |
      |---|---|
      | `cd /backstores/fileio` | 해당 객체로 이동 |
      | `ls` | 그 아래의 내용 표시 |
      | `help create` | 현재 위치에서 `create`가 받는 인자 확인 |
      | `data/ info` | 이동하지 않고 다른 객체에 명령 실행 |
      | `exit` | 저장하고 종료 |

      ACL은 이니시에이터가 내세우는 이름만 확인합니다. CHAP으로 암호까지 요구하는 방법은 이니시에이터 장에서 다룹니다.
    en: |
      A fileio backstore is an ordinary file, which is convenient for practice. In production you would export a logical volume or a whole disk, with `backstores/block`. Either way, never mount the backstore on the storage server while initiators are using it.

      ### The targetcli shell

      The paths in these commands follow the tree that `targetcli ls` prints. `tpg1` is the target portal group, which is created with the target and holds its LUNs, ACLs and listening addresses.

      One-line commands suit scripts. By hand, it is easier to run `targetcli` without arguments and walk through the tree, with Tab completing the IQNs. Try it now:

      | Type | To |
      |---|---|
      | `cd /backstores/fileio` | go to an object |
      | `ls` | see what is below it |
      | `help create` | learn what `create` takes here |
      | `data/ info` | run a command on another object, without going there |
      | `exit` | save and leave |

      An ACL checks only the name that an initiator claims. The chapter on initiators adds a password, with CHAP.
  - slides:
      ko: 슬라이드와 이후 장의 머신에서는 백스토어 이름이 sdb, sdc, sdd입니다. 이름일 뿐이며, 노드에서 어느 디스크가 `/dev/sdb`가 될지와는 관계가 없습니다.
      en: In the slides, and on the machines of later chapters, the backstores are named sdb, sdc and sdd. Those are only labels, and don't decide which disk becomes `/dev/sdb` on a node.
mistakes:
  ko: |
    - **`saveconfig`나 서비스 자동 시작을 빠뜨리는 것.** 재부팅하면 설정한 내용이 복원되지 않습니다. targetcli는 대화형 셸을 끝낼 때에는 스스로 저장합니다.
    - **이니시에이터 이름을 잘못 적는 것.** 검색은 되지만 로그인에 실패합니다.
  en: |
    - **Skipping `saveconfig` or not enabling the service.** What you configured is missing after the next reboot. targetcli saves by itself when you leave its interactive shell.
    - **Mistyping an initiator's name.** Discovery still works, but the login fails.
summary:
  ko: |
    - 타깃은 백스토어를 LUN으로 만들어 ACL에 있는 이니시에이터에 제공합니다.
    - 스토리지 서버도 이중화하지 않으면 단일 장애점입니다.
  en: |
    - A target exports backstores as LUNs to the initiators in its ACLs.
    - The storage server is itself a single point of failure, unless it is redundant too.
explainers:
  - id: initiator
    title: {ko: 로그인할 수 있는 이니시에이터, en: Who may log in?}
    after: target
    story:
      ko: ACL에는 node1.init부터 node4.init까지 있습니다. node1의 이름을 바꾸어 가며 로그인한 뒤 세션 목록을 확인해 보십시오.
      en: The ACLs list node1.init through node4.init. Let node1 log in under different names, and look at its sessions.
    knob: {ko: node1의 이름, en: node1's name}
    stops:
      - {value: node1.init, label: node1.init}
      - {value: node1, label: node1}
      - {value: node2.init, label: node2.init}
    prepare: |
      node1# dnf -y install iscsi-initiator-utils
    draws: [storage]
    play: |
      node1# echo InitiatorName=iqn.2023-02.com.example:{{knob}} > /etc/iscsi/initiatorname.iscsi
      node1# iscsiadm -m discovery -t sendtargets -p 192.168.90.140
      node1# iscsiadm -m node --login
      wait# 2
      node1# iscsiadm -m session
    question:
      ko: 로그인에 성공합니까?
      en: Does the login succeed?
    gauge: {kind: works}
    settings:
      - value: node1.init
        gives: yes
        because:
          ko: ACL에 있는 이름이므로 로그인에 성공하고 디스크 세 개가 나타납니다.
          en: The name is in an ACL, so the login succeeds and three disks appear.
      - value: node1
        gives: no
        shows: error (24
        because:
          ko: 이름이 ACL과 정확히 일치하지 않아 로그인이 오류 24(인가 실패)로 끝납니다.
          en: The name matches no ACL exactly, so the login ends with error 24, an authorization failure.
      - value: node2.init
        gives: yes
        because:
          ko: 타깃은 이름의 진위를 확인하지 않습니다. node2의 이름을 도용하지 못하게 하려면 CHAP 같은 인증이 필요합니다.
          en: The target doesn't verify the name. It takes authentication, such as CHAP, to stop node1 from using node2's.
questions:
  - id: iscsi-server-acl
    after: target
    task:
      ko: 이니시에이터 `iqn.2023-02.com.example:node5.init`에 타깃 `iqn.2023-02.com.example:blocks`의 사용을 허용하십시오.
      en: Allow the initiator `iqn.2023-02.com.example:node5.init` to use the target `iqn.2023-02.com.example:blocks`.
    machine: node4
    solution: targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node5.init
    wrong: targetcli iscsi/ create iqn.2023-02.com.example:node5.init
    check: |
      node4# targetcli ls iscsi/iqn.2023-02.com.example:blocks/tpg1/acls | grep -F iqn.2023-02.com.example:node5.init
    because:
      ko: 새 ACL에 기존 LUN이 자동으로 연결됩니다. 유지하려면 `targetcli saveconfig`를 실행합니다.
      en: The new ACL maps the existing LUNs automatically. Run `targetcli saveconfig` to keep it.
