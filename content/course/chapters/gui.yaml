after: web
text:
  - ko: "`pcs`가 다른 노드에 시키는 일은 그 노드의 **pcsd**가 TCP 2224번에서 받아 처리합니다. 같은 포트에 관리 화면도 있습니다. **열기** 메뉴의 브라우저에서
      `https://192.168.90.110:2224/`에 hacluster, 암호 centos로 로그인합니다."
    en: "What `pcs` wants of another node is done by that node's **pcsd**, on TCP port 2224. The same port serves a page for
      administrators: take the browser from the menu **Open**, go to `https://192.168.90.110:2224/`, and log in as
      hacluster with the password centos."
  - type: |
      node1# ss -ntlp | grep 2224
      node1# pcs status pcsd
explainers:
  - id: pcsd
    title: {ko: 어느 데몬이 서비스를 지키는가, en: Which daemon keeps the service}
    after: web
    story:
      ko: web은 node1에 있고 다음 후보는 node2입니다.
      en: web is on node1, and node2 is next in line.
    knob: {ko: node1에서 멈추는 데몬, en: Daemon stopped on node1}
    play: |
      node1# systemctl stop {{knob}}
      wait# 15
    question:
      ko: 마지막에 web 리소스는 어느 노드에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: pcsd
        gives: node1
        because:
          ko: pcsd는 관리용 창구일 뿐입니다. 클러스터는 pcsd 없이도 돌아갑니다.
          en: pcsd is only the administrator's door. The cluster runs without it.
      - value: pacemaker
        gives: node2
        because:
          ko: Pacemaker는 리소스를 넘겨준 뒤에 끝납니다.
          en: Pacemaker hands its resources over before it ends.
      - value: corosync
        gives: node2
        because:
          ko: Pacemaker가 Corosync에 의존하므로 systemd가 Pacemaker부터 멈춥니다.
          en: Pacemaker depends on Corosync, so systemd stops Pacemaker first.
