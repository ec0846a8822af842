after: debian
text:
  - ko: |
      Pacemaker와 Corosync는 어느 배포판에서나 같은 방식으로 동작합니다. 다른 것은 버전, 패키지, 관리 도구입니다. SUSE는 pcs 대신 **crm 셸**(crmsh)을 쓰고, Debian과 Ubuntu에는 둘 다 있습니다. 두 도구는 같은 CIB를 편집하므로 지금까지 배운 개념은 그대로 통합니다.

      ### 설치하면 바로 시작됩니다

      이 장의 두 머신은 방화벽이 없는 Debian 12입니다. 패키지는 `dnf install` 대신 `apt install`로 설치합니다. Debian은 대부분의 서비스를 설치하자마자 활성화하고 시작합니다.
    en: |
      Pacemaker and Corosync work the same way on every distribution. The versions, the packages and the management tool differ. SUSE uses the **crm shell** (crmsh) instead of pcs, and Debian and Ubuntu have both. The two tools edit the same CIB, so every concept that you have learned still applies.

      ### Installing starts the service

      This chapter's two machines run Debian 12, without a firewall. `apt install` takes the place of `dnf install`. Debian enables and starts most services as soon as they are installed.
  - type: |
      node1-2# apt install -y pacemaker crmsh fence-agents
  - show: node2# sleep 30; crm status | grep -E 'configured|Online'
    notes:
      - at: Online
        ko: 머신마다 1노드 클러스터가 이미 실행 중입니다. 기본 설정 때문에 node2도 자신을 node1이라고 부릅니다.
        en: Each machine already runs a cluster of one. The packaged configuration makes even node2 call itself node1.
  - diagram:
      ko: 설치 직후에는 서로를 모르는 클러스터가 두 개입니다.
      en: After the installation there are two clusters, which know nothing of each other.
    rows:
      - - {id: a, text: {ko: "node1의 클러스터\n127.0.0.1, 1표", en: "node1's cluster\n127.0.0.1, 1 vote"}}
        - {id: b, text: {ko: "node2의 클러스터\n127.0.0.1, 1표", en: "node2's cluster\n127.0.0.1, 1 vote"}}
  - ko: |
      Apache(`apache2`) 같은 서버도 마찬가지입니다. 클러스터에 맡기기 전에 `systemctl disable --now apache2`로 꺼 둡니다.

      ### 클러스터 구성

      `pcs cluster setup`이 하던 일을 직접 해 봅니다. 키와 `corosync.conf`를 만들어 복사한 뒤 서비스를 재시작합니다. pcsd와 `pcs host auth`는 필요 없습니다. crm은 다른 노드에 SSH로 접속하며, 이 머신들에는 키가 준비되어 있습니다.
    en: |
      The same happens to a server such as Apache, which is called `apache2` here. Run `systemctl disable --now apache2` before you hand it to the cluster.

      ### Forming the cluster

      Do by hand what `pcs cluster setup` did for you: make a key and a `corosync.conf`, copy them, and restart the services. You need neither pcsd nor `pcs host auth`. crm reaches other nodes by SSH, and these machines have the keys for that.
  - type: |
      node1# corosync-keygen
      node1# cat > /etc/corosync/corosync.conf <<END
      totem {
        version: 2
        cluster_name: duo
        crypto_cipher: aes256
        crypto_hash: sha256
      }
      nodelist {
        node {
          name: node1
          nodeid: 1
          ring0_addr: 192.168.90.110
        }
        node {
          name: node2
          nodeid: 2
          ring0_addr: 192.168.90.120
        }
      }
      quorum {
        provider: corosync_votequorum
        two_node: 1
      }
      logging {
        to_syslog: yes
      }
      END
      node1# scp /etc/corosync/{authkey,corosync.conf} node2:/etc/corosync/
      node1-2# systemctl restart corosync pacemaker
      node1# sleep 30
  - ko: |
      ### 설정하기

      crm에서는 리소스 하나를 `primitive`라고 하며, 클론과 제약 조건의 ID도 직접 정합니다.

      | pcs | crm |
      |---|---|
      | `pcs config` | `crm configure show` |
      | `pcs stonith create ID AGENT …` | `crm configure primitive ID stonith:AGENT params …` |
      | `pcs resource create ID AGENT …` | `crm configure primitive ID AGENT params …` |
      | `pcs resource group add GROUP A B` | `crm configure group GROUP A B` |
      | `pcs resource clone A` | `crm configure clone ID A` |
      | `pcs constraint location A prefers NODE=50` | `crm configure location ID A 50: NODE` |
      | `pcs constraint colocation add B with A` | `crm configure colocation ID inf: B A` |
      | `pcs constraint order A then B` | `crm configure order ID Mandatory: A B` |
      | `pcs property set NAME=VALUE` | `crm configure property NAME=VALUE` |
      | `pcs resource defaults update NAME=VALUE` | `crm configure rsc_defaults NAME=VALUE` |
      | `pcs constraint delete ID` | `crm configure delete ID` |

      한 줄짜리 명령은 바로 적용됩니다. `crm configure`만 입력하면 프롬프트가 열리고, 여기서 바꾼 내용은 `commit`할 때 한꺼번에 적용됩니다. `pcs -f`와 `pcs cluster cib-push`를 쓰는 것과 같습니다. 프롬프트는 `quit`으로 끝냅니다. 같은 내용을 스크립트로 줄 수도 있습니다. 설정을 읽을 수 있는 사람은 펜스 장치의 암호도 볼 수 있으므로, 운영 환경에서는 이 머신들의 전원만 제어하는 계정을 씁니다.
    en: |
      ### Configuring

      crm calls a single resource a `primitive`. You also choose the ids of clones and constraints yourself.

      | pcs | crm |
      |---|---|
      | `pcs config` | `crm configure show` |
      | `pcs stonith create ID AGENT …` | `crm configure primitive ID stonith:AGENT params …` |
      | `pcs resource create ID AGENT …` | `crm configure primitive ID AGENT params …` |
      | `pcs resource group add GROUP A B` | `crm configure group GROUP A B` |
      | `pcs resource clone A` | `crm configure clone ID A` |
      | `pcs constraint location A prefers NODE=50` | `crm configure location ID A 50: NODE` |
      | `pcs constraint colocation add B with A` | `crm configure colocation ID inf: B A` |
      | `pcs constraint order A then B` | `crm configure order ID Mandatory: A B` |
      | `pcs property set NAME=VALUE` | `crm configure property NAME=VALUE` |
      | `pcs resource defaults update NAME=VALUE` | `crm configure rsc_defaults NAME=VALUE` |
      | `pcs constraint delete ID` | `crm configure delete ID` |

      A command on one line takes effect at once. `crm configure` alone opens a prompt, which collects your changes until you `commit` them, like `pcs -f` with `pcs cluster cib-push`. `quit` leaves it. The same lines can come from a script. Whoever can read the configuration sees the fence devices' password, so in production use an account that can only switch these machines.
  - type: |
      node1# crm configure <<END
      primitive kill-node1 stonith:fence_virsh params ip=192.168.122.1 username=root password=centos pcmk_host_list=node1 pcmk_delay_base=5s op monitor interval=60s
      primitive kill-node2 stonith:fence_virsh params ip=192.168.122.1 username=root password=centos pcmk_host_list=node2 op monitor interval=60s
      primitive vip ocf:heartbeat:IPaddr2 params ip=192.168.90.200 cidr_netmask=24 op monitor interval=10s
      commit
      END
  - show: node1# crm configure show vip
    notes:
      - at: primitive
        ko: 출력은 입력과 문법이 같습니다. `crm configure edit`은 이 텍스트를 편집기로 엽니다.
        en: The output has the syntax that you typed. `crm configure edit` opens this text in an editor.
      - at: op monitor
        ko: pcs와 달리 crm 4.4는 직접 적은 작업만 만듭니다.
        en: Unlike pcs, crm 4.4 creates only the operations that you write.
  - ko: |
      ### 운영하기

      | pcs | crm |
      |---|---|
      | `pcs status` | `crm status` |
      | `pcs resource describe AGENT` | `crm ra info AGENT` |
      | `pcs resource update ID NAME=VALUE` | `crm resource param ID set NAME VALUE` |
      | `pcs resource disable ID` | `crm resource stop ID` |
      | `pcs resource enable ID` | `crm resource start ID` |
      | `pcs resource move-with-constraint ID NODE` | `crm resource move ID NODE` |
      | `pcs resource clear ID` | `crm resource clear ID` |
      | `pcs resource cleanup ID` | `crm resource cleanup ID` |
      | `pcs node standby NODE` | `crm node standby NODE` |
      | `pcs node unstandby NODE` | `crm node online NODE` |
      | `pcs stonith fence NODE` | `crm node fence NODE` |
    en: |
      ### Operating

      | pcs | crm |
      |---|---|
      | `pcs status` | `crm status` |
      | `pcs resource describe AGENT` | `crm ra info AGENT` |
      | `pcs resource update ID NAME=VALUE` | `crm resource param ID set NAME VALUE` |
      | `pcs resource disable ID` | `crm resource stop ID` |
      | `pcs resource enable ID` | `crm resource start ID` |
      | `pcs resource move-with-constraint ID NODE` | `crm resource move ID NODE` |
      | `pcs resource clear ID` | `crm resource clear ID` |
      | `pcs resource cleanup ID` | `crm resource cleanup ID` |
      | `pcs node standby NODE` | `crm node standby NODE` |
      | `pcs node unstandby NODE` | `crm node online NODE` |
      | `pcs stonith fence NODE` | `crm node fence NODE` |
  - show: node1# crm resource move vip node2; crm configure show type:location
    notes:
      - at: cli-prefer
        ko: 이 제약 조건은 `crm resource clear vip`를 실행할 때까지 남습니다. `pcs resource move`는 이동이 끝나면 스스로 지웁니다.
        en: This constraint stays until you run `crm resource clear vip`. `pcs resource move` removes its own after the move.
  - ko: |
      다른 실습과 과제에서도 `dnf install crmsh`로 crm을 설치해 쓸 수 있습니다. 채점은 명령이 아니라 클러스터를 봅니다. 단, 실제 CentOS는 crmsh를 제공하지 않습니다.
    en: |
      You can use crm in the other labs and tasks too, after `dnf install crmsh`. Grading looks at the cluster, not at your commands. Real CentOS doesn't ship crmsh, though.
mistakes:
  ko: |
    - **재시작하지 않고 `systemctl start`만 실행하는 것.** 설치할 때 시작된 1노드 클러스터가 그대로 남습니다.
    - **`op monitor`를 빠뜨리는 것.** 서비스나 펜스 장치가 고장 나도 클러스터가 알지 못하므로 채점에서도 약점으로 봅니다.
    - **`commit`을 잊는 것.** `show`에는 보이지만 클러스터에는 적용되지 않습니다.
  en: |
    - **`systemctl start` instead of a restart.** The cluster of one from the installation keeps running.
    - **Leaving out `op monitor`.** The cluster won't notice when a service or fence device fails, so grading counts that as a weakness.
    - **Forgetting `commit`.** `show` lists the change, but the cluster doesn't have it.
summary:
  ko: |
    - pcs와 crm은 같은 CIB를 편집합니다.
    - Debian은 대부분의 서비스를 설치하자마자 시작합니다. 클러스터도 예외가 아닙니다.
    - crm에서는 모니터를 직접 적고, 이동한 뒤에는 제약 조건을 직접 지웁니다.
  en: |
    - pcs and crm edit the same CIB.
    - Debian starts most services that it installs, including a cluster.
    - With crm, write each monitor yourself, and clear the constraint after a move.
questions:
  - id: debian-alone
    prepare: |
      node1-2# apt install -y pacemaker crmsh fence-agents
      wait# 30
    show: node2# hostname; crm status | grep -E 'node.* configured|Online'
    ask:
      ko: 두 머신에 Pacemaker를 방금 설치했습니다. node2에서 본 이 출력은 무엇을 뜻합니까?
      en: Pacemaker has just been installed on both machines. What does this output on node2 mean?
    choices:
      - ko: node2가 node1이라는 이름으로 별개의 클러스터를 실행합니다.
        en: node2 runs a cluster of its own, under the name node1.
      - ko: node2가 node1의 클러스터를 찾아 합류를 기다립니다.
        en: node2 has found node1's cluster, and is waiting to join it.
      - ko: node1이 node2를 펜싱했습니다.
        en: node1 has fenced node2.
    evidence:
      at: 1 node configured
      ko: 패키지의 corosync.conf에는 주소가 127.0.0.1인 node1만 있습니다.
      en: The packaged corosync.conf has only one node, node1 at 127.0.0.1.
  - id: debian-stop
    prepare: |
      node1# apt install -y pacemaker crmsh fence-agents
      wait# 30
      node1# crm configure property stonith-enabled=false
      node1# crm configure primitive vip ocf:heartbeat:IPaddr2 params ip=192.168.90.200 cidr_netmask=24 op monitor interval=10s
      wait# 5
    task:
      ko: 이 머신에는 pcs가 없습니다. `pcs resource disable vip`와 같은 일을 crm으로 하십시오.
      en: This machine has no pcs. Use crm to do what `pcs resource disable vip` does.
    machine: node1
    solution: crm resource stop vip
    wrong: crm resource unmanage vip
    check: |
      node1# crm_mon -1r | grep 'vip.*Stopped (disabled)'
    because:
      ko: 두 명령 모두 메타 속성 target-role을 Stopped로 설정합니다.
      en: Both commands set the meta attribute target-role to Stopped.
