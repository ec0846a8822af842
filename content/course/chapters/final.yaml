after: blog
text:
  - ko: 마지막 랩에서는 모든 것을 직접 쌓습니다. 아래에서부터 iSCSI, 클러스터, 펜싱, 볼륨, 주소, 데이터베이스, 웹 서버 순이고, ACL과 알림을 더합니다. 한 층을 올릴 때마다 다른 노드로 옮겨 보면
      잘못을 그 자리에서 찾을 수 있습니다.
    en: "In the last lab you build it all yourself, from the bottom up: iSCSI, cluster, fencing, volume, address, database,
      web server, with an ACL and an alert beside them. Move the group to another node after each layer, and you find
      each mistake while it is fresh."
  - ko: 먼저 완성된 모습을 봅니다. **열기** 메뉴의 브라우저로 `http://192.168.90.250/wp-admin/`에 admin, 암호 centos로 로그인해 글을 쓰고, 전원을 뽑은 뒤 다시 읽어
      봅니다.
    en: First see where you are going. With the browser from the menu **Open**, log in at `http://192.168.90.250/wp-admin/`
      as admin with the password centos. Write a post, pull the plug, and read it again.
  - type: |
      node2# pcs resource config shop
      host# virsh destroy node1
      node2# sleep 45; pcs resource; curl -fsS http://192.168.90.250/ | grep -o '<title>[^<]*'
explainers:
  - id: blog
    title: {ko: 무엇까지 견디는가, en: What it survives}
    after: blog
    story:
      ko: 세 노드 클러스터가 node1에서 WordPress를 실행합니다. 디스크는 클러스터 밖의 node4가 제공합니다.
      en: A cluster of three runs WordPress on node1. Its disk is served by node4, which is no member.
    knob: {ko: 전원을 잃는 머신, en: Machines that lose power}
    prepare: |
      host# curl -fsS -c jar -d 'log=admin&pwd=centos' http://192.168.90.250/wp-login.php
    play: |
      host# for n in {{knob}}; do virsh destroy $n; done
      wait# 180
      host# curl -fsS -m 10 -b jar -d 'post_title=Still+here&content=Hello' http://192.168.90.250/wp-admin/post-new.php
      host# curl -fsS -m 10 http://192.168.90.250/ | grep -o 'Still here'
    question:
      ko: 3분 뒤에 새 글을 올릴 수 있습니까?
      en: Can a new post be published three minutes later?
    gauge: {kind: works}
    settings:
      - value: node1
        gives: yes
        because:
          ko: 토큰 유실, 새 멤버십, 펜싱, 그리고 그룹의 순서대로 시작. 이 과정의 모든 것이 여기에 있습니다.
          en: "A lost token, a new membership, fencing, and the group's starts in order: the whole course in one run."
      - value: node2 node3
        gives: no
        shows: "curl: (7)"
        because:
          ko: node1은 멀쩡하지만 정족수를 잃어 서비스를 내려놓습니다.
          en: node1 is healthy, but without quorum it lays the service down.
      - value: node4
        gives: no
        shows: "error: 500"
        because:
          ko: 노드가 셋이어도 스토리지는 하나입니다. 디스크에 처음 쓰는 순간 드러납니다. 단일 장애점은 자리만 옮겼습니다.
          en: Three nodes, but one storage server. It shows at the first write to the disk. The single point of failure has only
            moved.
