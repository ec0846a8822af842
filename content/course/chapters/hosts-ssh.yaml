after: net
text:
  - ko: DNS가 고장 나도 서로를 찾도록 이름을 `/etc/hosts`에 적고, node4에서 SSH로 모두에게 나눠 줍니다. 호스트 키 확인을 끄는 것은 실습에서만 합니다.
    en: So that nodes find each other even without DNS, their names go into `/etc/hosts`, which node4 hands out over SSH.
      Switch the check of host keys off in a lab only.
  - type: |
      node4# for i in 1 2 3 4; do echo 192.168.90.1${i}0 node$i.example.com node$i; done >> /etc/hosts
      node4# dnf -y install sshpass; ssh-keygen -t rsa -N '' -f ~/.ssh/id_rsa; echo StrictHostKeyChecking=no > ~/.ssh/config
      node4# for n in node{1..4}; do sshpass -p centos ssh-copy-id $n; done
      node4# for n in node{1..3}; do scp /etc/hosts $n:/etc/hosts; done
  - ko: 모든 노드에 네 가지가 필요합니다. 패키지, 실행 중인 pcsd, 열린 방화벽, hacluster 계정의 암호입니다.
    en: "Every node needs four things: the packages, a running pcsd, an open firewall and a password for the account
      hacluster."
  - type: |
      node4# for n in node{1..4}; do ssh $n 'dnf --enablerepo=highavailability -y install pacemaker pcs firewalld && systemctl enable --now firewalld pcsd'; done
      node4# for n in node{1..4}; do ssh $n 'firewall-cmd --add-service=high-availability && firewall-cmd --runtime-to-permanent && echo centos | passwd --stdin hacluster'; done
explainers:
  - id: firewall
    title: {ko: 방화벽의 두 가지 설정, en: The firewall's two configurations}
    after: hosts-ssh
    story:
      ko: node2의 닫힌 방화벽을 열고 재부팅합니다.
      en: The closed firewall of node2 is opened, and node2 boots again.
    knob: {ko: 방화벽을 여는 방법, en: How the firewall is opened}
    prepare: |
      node2# firewall-cmd --permanent --remove-service=high-availability; firewall-cmd --reload
    play: |
      node2# firewall-cmd {{knob}}
      host# virsh reboot node2
      wait# 45
      node1# pcs host auth -u hacluster -p centos node2
    question:
      ko: node1이 node2에 인증할 수 있습니까?
      en: Can node1 authenticate with node2?
    gauge: {kind: works}
    settings:
      - value: --add-service=high-availability
        gives: no
        shows: Unable to communicate
        because:
          ko: 런타임 규칙은 재부팅과 함께 사라집니다.
          en: A runtime rule goes with the boot.
      - value: --permanent --add-service=high-availability
        gives: yes
        because:
          ko: 영구 규칙은 reload나 부팅 때부터 적용됩니다.
          en: A permanent rule counts from the next reload or boot.
      - value: --permanent --add-port=2224/tcp
        gives: yes
        because:
          ko: pcsd에는 2224번이면 됩니다. 그러나 Corosync의 UDP 포트는 여전히 닫혀 있습니다.
          en: Port 2224 is all that pcsd needs. Corosync's UDP ports are still closed, though.
