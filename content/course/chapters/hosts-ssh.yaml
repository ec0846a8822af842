after: net
text:
  - ko: |
      막 설치한 머신은 서로 통신이 되어도 아직 클러스터가 될 수 없습니다. 각 머신이 서로의 주소를 알아야 하고, 클러스터 소프트웨어가 설치되어 있어야 하며, 다른 노드가 보내는 명령을 받을 수 있어야 합니다. 한 노드에서 하나만 빠져도 구성에 실패하므로 모든 노드를 똑같이 준비하는 것이 좋습니다.

      ### 이름 해석과 SSH

      클러스터가 DNS 서버에 의존하지 않도록 노드 이름을 모든 노드의 `/etc/hosts`에 적습니다. Pacemaker 자체는 SSH를 쓰지 않지만, 키로 로그인할 수 있게 해 두면 터미널 하나에서 모든 노드를 준비할 수 있습니다. 여기서는 node4에서 작업합니다.

      `ssh-keygen`은 RSA 키(`-t rsa`)를 암호 없이(`-N ''`) 만들어 `-f`에 적은 파일에 저장합니다. `ssh-copy-id`가 이 키를 각 노드에 설치하고, 그때 필요한 root 암호는 `sshpass -p centos`가 대신 입력합니다. `-o StrictHostKeyChecking=no`는 처음 접속하는 호스트를 확인하는 질문을 생략하므로 시험 환경에서만 쓰십시오. ssh와 scp에도 쓸 수 있습니다. `scp`는 파일을 복사하며, 다른 노드의 파일은 `노드:경로`로 적습니다. `sshpass -p`의 암호는 다른 사용자도 볼 수 있고 마지막 줄은 각 노드의 `/etc/hosts`를 교체하므로, 운영 환경에서는 암호를 직접 입력하고 그 파일에는 줄만 추가합니다.
    en: |
      Freshly installed machines can't form a cluster yet, even if they reach each other. Each one must know the others' addresses, have the cluster software installed, and accept commands from the other nodes. If one node lacks one of these, the setup fails, so it pays to prepare all nodes in the same way.

      ### Names and SSH

      A cluster shouldn't depend on a DNS server, so the node names go into `/etc/hosts` on every node. Pacemaker itself doesn't need SSH, but logging in with a key lets you prepare all nodes from one terminal. Here that is node4.

      `ssh-keygen` makes an RSA key (`-t rsa`) without a passphrase (`-N ''`), in the file after `-f`. `ssh-copy-id` installs it on each node, while `sshpass -p centos` supplies the root password. `-o StrictHostKeyChecking=no` skips the question about an unknown host, so use it only in a test environment. ssh and scp take it too. `scp` copies a file, where `node:path` names one on another node. Other users can see the password of `sshpass -p`, and the last line replaces each node's `/etc/hosts`, so in production type the password and add to that file.
  - type: |
      node4# for i in 1 2 3 4; do echo 192.168.90.1${i}0 node$i.example.com node$i; done >> /etc/hosts
      node4# dnf -y install sshpass; ssh-keygen -t rsa -N '' -f ~/.ssh/id_rsa
      node4# for n in node{1..4}; do sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no $n; done
      node4# for n in node{1..3}; do scp /etc/hosts $n:/etc/hosts; done
  - ko: |
      ### 패키지, pcsd, 방화벽

      `pcs`는 다른 노드에서 할 일이 있으면 그 노드의 **pcsd**에 요청합니다. pcsd는 TCP 2224 포트에서 기다리는 데몬입니다. 이때 hacluster 계정으로 로그인하는데, 패키지가 이 계정을 만들어 주지만 암호는 설정하지 않습니다. Corosync는 이와 별도로 UDP 포트를 씁니다.
    en: |
      ### Packages, pcsd and the firewall

      When `pcs` needs something done on another node, it asks that node's **pcsd**, a daemon that listens on TCP port 2224. It logs in as hacluster, an account that the packages create without a password. Corosync uses separate UDP ports.
  - diagram:
      ko: 관리 통신과 클러스터 통신은 서로 다른 포트를 씁니다. 방화벽에서 둘 다 허용해야 합니다.
      en: Management and cluster traffic use different ports. The firewall must allow both.
    rows:
      - - {id: a, text: "pcs\nnode1"}
        - {id: b, text: "pcsd\nnode2", tone: accent}
      - - {id: c, text: "Corosync\nnode1"}
        - {id: d, text: "Corosync\nnode2", tone: accent}
    links:
      - {from: a, to: b, text: TCP 2224}
      - {from: c, to: d, style: both, text: UDP 5405}
  - ko: |
      어느 포트가 닫혔는지에 따라 문제가 드러나는 단계가 다릅니다. TCP 2224가 닫혀 있으면 각 노드의 pcsd에 계정(`-u`)과 암호(`-p`)로 로그인하는 첫 명령 `pcs host auth`부터 분명한 오류를 냅니다. 운영 환경에서는 `-p`를 빼고 pcs가 물을 때 암호를 입력합니다. UDP 통신만 차단되면 구성은 성공하지만 각 노드가 자기만 보고 나머지를 모두 오프라인으로 표시합니다.
    en: |
      A closed port shows up at a different step depending on which one it is. If TCP 2224 is closed, the very first command fails with a clear error: `pcs host auth`, which logs in to each node's pcsd with a user (`-u`) and a password (`-p`). In production, leave out `-p`, and pcs asks for the password. If only the UDP traffic is blocked, the setup succeeds, but each node then sees itself alone and reports all the others as offline.
  - ko: |
      패키지는 기본적으로 꺼져 있는 highavailability 저장소에 있으므로 `--enablerepo`로 켭니다. `-y`는 확인 질문을 생략하고, `passwd --stdin`은 암호를 파이프에서 읽습니다. `systemctl enable --now`는 서비스를 지금 시작하고 부팅할 때도 시작되게 합니다.
    en: |
      The packages are in the highavailability repository, which is disabled by default, so `--enablerepo` turns it on. `-y` confirms every question, and `passwd --stdin` reads the password from the pipe. `systemctl enable --now` starts a service and also makes it start at boot.
  - type: |
      node4# for n in node{1..4}; do ssh $n 'dnf --enablerepo=highavailability -y install pacemaker pcs firewalld && systemctl enable --now firewalld pcsd'; done
      node4# for n in node{1..4}; do ssh $n 'echo centos | passwd --stdin hacluster'; done
  - ko: |
      클러스터는 소프트웨어를 복사해 주지 않습니다. 웹 서버 패키지인 httpd처럼 리소스가 실행할 프로그램도 `dnf install`로 모든 노드에 설치해야 합니다. 빠진 노드에서는 시작이 `not installed`로 실패합니다. 설치 여부는 `rpm -q httpd`로 확인합니다.
    en: |
      A cluster copies no software. Whatever its resources run, such as the web server's package httpd, needs `dnf install` on every node too. On a node that lacks it, the start fails with `not installed`. `rpm -q httpd` tells whether a package is there.
  - ko: |
      firewalld의 설정은 지금 적용 중인 런타임 설정과 부팅할 때 읽는 영구 설정으로 나뉘며, 둘 다 바꾸어야 합니다. `--add-service`로 규칙을 추가한 뒤 `--runtime-to-permanent`로 저장하거나, `--permanent`로 추가한 뒤 `firewall-cmd --reload`를 실행합니다. `--add-port`는 포트 하나만 엽니다.
    en: |
      firewalld has two configurations: the runtime one, which is in effect now, and the permanent one, which is loaded at boot. Change both. Either add a rule with `--add-service` and save it with `--runtime-to-permanent`, or add it with `--permanent` and then run `firewall-cmd --reload`. `--add-port` opens a single port.
  - figure: firewall
  - type: |
      node4# for n in node{1..4}; do ssh $n 'firewall-cmd --add-service=high-availability && firewall-cmd --runtime-to-permanent'; done
  - show: node1# systemctl is-active pcsd; passwd -S hacluster; firewall-cmd --permanent --list-services
    notes:
      - at: ^active
        ko: pcsd가 실행 중입니다.
        en: pcsd is running.
      - at: hacluster
        ko: "`PS`는 암호가 설정되었다는 뜻입니다. `LK`이면 계정이 잠겨 있습니다."
        en: "`PS` means that a password is set. `LK` would mean that the account is locked."
      - at: high-availability
        ko: 이 방화벽 서비스 하나로 pcsd, Corosync 등 클러스터 구성 요소의 포트가 모두 열립니다.
        en: This one firewall service opens the ports of pcsd, Corosync and the other cluster components.
mistakes:
  ko: |
    - **방화벽을 런타임 설정에서만 여는 것.** 다음 reload나 재부팅 때 규칙이 사라집니다.
    - **노드 이름을 127.0.0.1에 연결하는 것.** Corosync는 기본적으로 이름을 해석한 주소를 쓰므로 클러스터 네트워크의 주소가 나와야 합니다.
    - **Corosync나 Pacemaker를 미리 시작하는 것.** 아직 설정이 없습니다. 지금은 pcsd만 실행되면 됩니다.
  en: |
    - **Opening the firewall only at runtime.** The rule is lost at the next reload or reboot.
    - **Mapping a node's name to 127.0.0.1.** By default, Corosync uses the address that the name resolves to, so that must be on the cluster network.
    - **Starting Corosync or Pacemaker now.** They have no configuration yet. Only pcsd should be running.
summary:
  ko: |
    이 구성에서는 모든 노드에 다음이 필요합니다.

    - 모든 노드의 이름이 들어 있는 `/etc/hosts`
    - pacemaker와 pcs 패키지, 그리고 자동 시작으로 설정되어 실행 중인 pcsd
    - hacluster 계정의 암호
    - 런타임과 영구 설정 양쪽에 추가한 방화벽 서비스 high-availability
  en: |
    In this setup, every node needs:

    - all node names in `/etc/hosts`
    - the packages pacemaker and pcs, with pcsd enabled and running
    - a password for hacluster
    - the firewall service high-availability, at runtime and permanently
explainers:
  - id: firewall
    title: {ko: 런타임 규칙과 영구 규칙, en: Runtime and permanent rules}
    after: hosts-ssh
    story:
      ko: node2의 방화벽이 클러스터 통신을 막고 있습니다. 규칙을 추가한 뒤 node2를 재부팅합니다.
      en: The firewall of node2 blocks cluster traffic. You add a rule, and then node2 reboots.
    knob: {ko: 규칙, en: Rule}
    stops:
      - {value: --add-service=high-availability, label: {ko: 런타임, en: runtime}}
      - {value: --permanent --add-service=high-availability, label: {ko: 영구, en: permanent}}
      - {value: --permanent --add-port=2224/tcp, label: {ko: 2224만, en: only 2224}}
    prepare: |
      node2# firewall-cmd --permanent --remove-service=high-availability; firewall-cmd --reload
    play: |
      node2# firewall-cmd {{knob}}
      host# virsh reboot node2
      wait# 45
      node1# pcs host auth -u hacluster -p centos node2
    question:
      ko: 재부팅한 node2에 pcs가 로그인할 수 있습니까?
      en: Can pcs log in to node2 afterwards?
    gauge: {kind: works}
    settings:
      - value: --add-service=high-availability
        gives: no
        shows: Unable to communicate
        because:
          ko: 런타임 규칙은 재부팅하면 사라집니다.
          en: A runtime rule is lost at reboot.
      - value: --permanent --add-service=high-availability
        gives: yes
        because:
          ko: 영구 규칙은 다음 reload나 부팅 때부터 적용됩니다.
          en: A permanent rule takes effect at the next reload or boot.
      - value: --permanent --add-port=2224/tcp
        gives: yes
        because:
          ko: pcsd에는 2224 포트만 있으면 됩니다. 다만 Corosync의 UDP 포트는 따로 열어야 합니다.
          en: pcsd needs only port 2224. Corosync's UDP ports still have to be opened.
questions:
  - id: hosts-ssh-unreachable
    after: hosts-ssh
    prepare: |
      node2# systemctl stop pcsd
    show: node1# ping -c1 node2 | grep received; pcs host auth -u hacluster -p centos node2 node3
    ask:
      ko: node2에서 무엇을 확인해야 합니까?
      en: What should you check on node2?
    choices:
      - ko: pcsd가 실행 중이고 2224 포트가 열려 있는지
        en: Whether pcsd is running and port 2224 is open.
      - ko: hacluster 계정의 암호가 맞게 설정되어 있는지
        en: Whether the account hacluster has the right password.
      - ko: eth1에 주소가 있는지
        en: Whether eth1 has an address.
    evidence:
      at: Unable to communicate
      ko: node2는 ping에 응답하지만 pcsd에는 연결되지 않습니다. 암호가 틀렸다면 다른 오류가 나옵니다.
      en: node2 answers ping, but its pcsd can't be reached. A wrong password gives a different error.
  - id: hosts-ssh-password
    after: hosts-ssh
    prepare: |
      node2# passwd -l hacluster
    show: node1# pcs host auth -u hacluster -p centos node1 node2
    ask:
      ko: node2에서 무엇을 확인해야 합니까?
      en: What should you check on node2?
    choices:
      - ko: hacluster의 암호
        en: The password of hacluster
      - ko: pcsd가 실행 중인지
        en: That pcsd is running
      - ko: 방화벽의 2224 포트
        en: Port 2224 in the firewall
    evidence:
      at: incorrect
      ko: pcsd가 응답해 로그인을 거부했으므로 서비스와 방화벽은 정상입니다.
      en: pcsd answered and refused the login, so the service and the firewall are fine.
  - id: hosts-ssh-firewall
    after: hosts-ssh
    prepare: |
      node1# firewall-cmd --permanent --remove-service=high-availability; firewall-cmd --reload
    task:
      ko: 이 노드의 방화벽에서 클러스터용 서비스를 열되, 지금 바로 적용되고 재부팅 뒤에도 남게 하십시오.
      en: Open the firewall service for the cluster on this node, both now and after a reboot.
    machine: node1
    check: |
      node1# firewall-cmd --query-service=high-availability && firewall-cmd --permanent --query-service=high-availability
    solution: firewall-cmd --permanent --add-service=high-availability; firewall-cmd --reload
    wrong: firewall-cmd --add-service=high-availability
    because:
      ko: 런타임 설정과 영구 설정에 모두 규칙이 있습니다.
      en: The rule is in both the runtime and the permanent configuration.
