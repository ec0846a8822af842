after: web
text:
  - ko: |
      클러스터를 돌보는 사람이 모두 터미널에서 일하는 것은 아닙니다. 전체 상황을 살펴보거나 가끔 설정을 바꿀 때를 위해 pcs는 웹 UI도 제공합니다. 노드를 준비할 때 켜 둔 pcsd가 이 화면을 서비스합니다.

      ### pcsd의 역할

      pcsd는 2224 포트에서 HTTPS 요청을 받는 관리용 서비스입니다. `pcs cluster start --all`이나 corosync.conf 배포처럼 다른 노드의 데몬과 파일을 다루는 일에는 pcsd가 필요합니다. `pcs resource create`처럼 CIB만 읽고 고치는 명령은 로컬 Pacemaker와 직접 통신합니다.
    en: |
      Not everyone who looks after a cluster works in a terminal. For an overview, or for an occasional change, pcs also offers a web UI. It is served by pcsd, the daemon that you enabled when you prepared the nodes.

      ### What pcsd does

      pcsd is a management service that takes HTTPS requests on port 2224. `pcs` needs it to manage another node's daemons and files, as when it runs `pcs cluster start --all` or distributes corosync.conf. Commands that only read or change the CIB, such as `pcs resource create`, talk to the local Pacemaker directly.
  - figure: pcsd
  - ko: |
      pcsd가 멈춘 노드에서는 웹 UI와 원격 명령을 쓸 수 없습니다. 상태 출력에 어떻게 나타나는지 확인해 봅니다.
    en: |
      When pcsd is down, you lose the web UI and remote commands for that node. See how that looks in the status.
  - type: |
      node1# ss -ntlp | grep 2224
      node3# systemctl stop pcsd
  - show: node1# pcs status pcsd; pcs status | grep Online
    notes:
      - at: "node3: Offline"
        ko: node3의 pcsd가 응답하지 않는다는 뜻일 뿐입니다.
        en: This means only that pcsd on node3 doesn't answer.
      - at: "Online: \\["
        ko: node3은 여전히 클러스터의 정상 멤버입니다.
        en: node3 is still a full member of the cluster.
  - type: |
      node3# systemctl start pcsd
  - ko: |
      ### pcs가 노드에 접속하지 못할 때

      pcs가 노드 이름과 함께 "Unable to communicate with"나 "Unable to connect to"를 출력하면 Corosync가 아니라 그 노드의 pcsd에 접속하지 못한 것입니다. 오류에 나온 노드에서 세 가지를 차례로 확인합니다. `systemctl status pcsd`가 실행 중으로 나오는지, 방화벽이 2224 포트를 허용하는지, 노드 이름이 올바른 주소로 해석되는지입니다.

      "Unable to authenticate"는 다릅니다. pcsd가 응답은 했지만 저장된 토큰을 받아들이지 않은 것으로, 노드를 다시 설치했을 때 흔히 생깁니다. 그 노드에 대해 `pcs host auth`를 다시 실행하십시오. 토큰은 `/var/lib/pcsd/known-hosts`에 저장됩니다.
    en: |
      ### When pcs can't reach a node

      When pcs says "Unable to communicate with" or "Unable to connect to" and names a node, it means that node's pcsd, not Corosync. Check three things on the node that it names, in this order: that `systemctl status pcsd` shows it running, that the firewall allows port 2224, and that its name resolves to the right address.

      "Unable to authenticate" is different. pcsd answered, but didn't accept the stored token, for example because the node was reinstalled. Run `pcs host auth` for that node again. Tokens are kept in `/var/lib/pcsd/known-hosts`.
  - ko: |
      ### 웹 UI 사용

      **메뉴 → 브라우저**를 선택해 `https://192.168.90.110:2224/`에 접속하고 hacluster 계정과 암호 centos로 로그인합니다. 실제 클러스터에서는 pcsd가 자체 서명 인증서를 쓰므로 브라우저가 먼저 경고를 표시합니다.

      웹 UI와 `pcs`는 같은 CIB를 다루므로 한쪽에서 바꾼 내용이 다른 쪽에도 나타납니다. 어느 노드의 주소로 접속해도 되므로 평소 쓰던 노드가 다운되었을 때도 쓸 수 있습니다.
    en: |
      ### Use the web UI

      Choose **Menu → Browser**, go to `https://192.168.90.110:2224/`, and log in as hacluster with the password centos. On a real cluster, your browser warns you first, because pcsd starts with a self-signed certificate.

      The web UI works on the same CIB as `pcs`, so a change made in one appears in the other. Any node's address will do, which is useful when the node that you normally use is down.
mistakes:
  ko: |
    - **`http://`로 접속하는 것.** pcsd는 HTTPS만 받습니다.
    - **2224 포트를 모두에게 여는 것.** hacluster의 암호를 아는 사람은 클러스터를 장악할 수 있으므로 노드와 관리 네트워크에서 오는 접속만 허용하십시오.
    - **PCSD Status의 `Offline`을 노드 장애로 읽는 것.** `pcs status`의 노드 목록을 확인하십시오.
  en: |
    - **Using `http://`.** pcsd accepts only HTTPS.
    - **Exposing port 2224 to everyone.** Whoever knows hacluster's password controls the cluster. Allow only the nodes and management networks.
    - **Reading `Offline` under PCSD Status as a node failure.** Check the node list in `pcs status`.
summary:
  ko: |
    - pcsd는 2224 포트에서 원격 pcs 명령을 수행하고 웹 UI를 제공합니다.
    - pcsd가 멈춰도 리소스는 계속 실행됩니다.
  en: |
    - pcsd carries out remote pcs commands and serves the web UI on port 2224.
    - Resources keep running when pcsd is down.
explainers:
  - id: pcsd
    title: {ko: 서비스에 필요한 데몬, en: Which daemons does a service need?}
    after: web
    story:
      ko: 노드마다 pcsd, Pacemaker, Corosync가 실행됩니다. web을 실행 중인 node1에서 하나를 중지해 보십시오. web의 다음 후보는 node2입니다.
      en: Each node runs pcsd, Pacemaker and Corosync. Stop one of them on node1, which runs web. The second choice for web is node2.
    knob: {ko: 중지할 데몬, en: Daemon}
    stops:
      - {value: pcsd, label: pcsd}
      - {value: pacemaker, label: pacemaker}
      - {value: corosync, label: corosync}
    play: |
      node1# systemctl stop {{knob}}
      wait# 15
      node2# pcs resource
    picture: false
    question:
      ko: web은 어디에서 실행됩니까?
      en: Where does web run?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: pcsd
        gives: node1
        because:
          ko: pcsd는 관리용이므로 없어도 클러스터는 동작합니다.
          en: pcsd is only for management. The cluster runs without it.
      - value: pacemaker
        gives: node2
        because:
          ko: Pacemaker는 종료하기 전에 리소스를 다른 노드로 넘깁니다.
          en: Pacemaker moves its resources away before it exits.
      - value: corosync
        gives: node2
        because:
          ko: Pacemaker가 Corosync에 의존하므로 systemd가 Pacemaker를 먼저 중지하고 web이 옮겨 갑니다.
          en: Pacemaker depends on Corosync, so systemd stops Pacemaker first, and web moves.
questions:
  - id: gui-offline
    prepare: |
      node1# systemctl stop pcsd
    show: node2# pcs status pcsd; pcs status | grep -E 'Online|web'
    ask:
      ko: node1은 어떤 상태입니까?
      en: What is the state of node1?
    choices:
      - ko: web을 정상적으로 서비스하고 있고 pcsd만 멈추었습니다.
        en: It is serving web normally, but its pcsd is down.
      - ko: 클러스터에서 빠졌고 곧 펜싱됩니다.
        en: It has left the cluster and is about to be fenced.
      - ko: 스탠바이 상태입니다.
        en: It is in standby.
    evidence:
      at: "Online: \\["
      ko: Pacemaker는 node1을 온라인으로 표시합니다. 위쪽 줄은 pcsd의 상태일 뿐입니다.
      en: Pacemaker lists node1 as online. The lines above are only about pcsd.
