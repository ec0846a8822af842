after: blog
text:
  - ko: |
      실제 애플리케이션에는 이 과정의 여러 내용이 함께 쓰입니다. WordPress에는 파일, 데이터베이스, 웹 서버, 주소가 필요하고, 그 아래에 공유 스토리지와 펜싱을 갖춘 클러스터가 있어야 합니다. 부품이 이만큼 많아지면 개별 명령보다, 전체가 동작하지 않을 때 실수를 찾는 일이 더 어렵습니다.

      ### 한 층씩 쌓기

      아래에서 위로 쌓되 다음 층을 올리기 전에 모든 노드에서 시험합니다. 그러면 문제는 대개 방금 올린 층에 있습니다.
    en: |
      A real application combines much of this course. WordPress needs files, a database, a web server and an address, on a cluster with shared storage and working fencing. With that many parts, the hard thing is no longer any single command. It is finding the mistake when the whole doesn't work.

      ### Build in layers

      Build from the bottom up, and test each layer on every node before you add the next. A failure is then usually in the layer that you just added.
  - diagram:
      ko: 맨 아래부터 시작합니다. 오른쪽은 각 층을 확인하는 방법입니다.
      en: Start at the bottom. The right column is the test for each layer.
    rows:
      - - {id: a, text: {ko: 5. Apache와 PHP, en: 5. Apache and PHP}, tone: accent}
        - {id: b, text: {ko: 사이트 접속, en: Open the site}}
      - - {id: c, text: {ko: "4. 가상 IP, MariaDB", en: "4. Virtual IP, MariaDB"}, tone: accent}
        - {id: d, text: {ko: 이동 후 조회, en: Query after a move}}
      - - {id: e, text: {ko: "3. 볼륨, 파일 시스템", en: "3. Volume, file system"}, tone: accent}
        - {id: f, text: {ko: 모든 노드로 이동, en: Move to every node}}
      - - {id: g, text: {ko: "2. 클러스터, 펜싱", en: "2. Cluster, fencing"}, tone: accent}
        - {id: h, text: {ko: 노드 펜싱, en: Fence a node}}
      - - {id: i, text: 1. iSCSI, tone: accent}
        - {id: j, text: {ko: 모든 노드에서 lsblk, en: lsblk on every node}}
  - ko: |
      ### WordPress에만 해당하는 내용

      - 모든 노드에 httpd, php, php-fpm, php-mysqlnd, mariadb-server가 필요합니다. php-fpm은 데이터가 없으므로 모든 노드에서 자동 시작으로 두면 됩니다.
      - Apache의 `DocumentRoot`와 MariaDB의 `datadir`가 모두 공유 볼륨 안을 가리켜야 합니다.
      - `curl -sL https://wordpress.org/latest.tar.gz | tar xz --strip-components=1 -C 디렉터리`로 WordPress를 그곳에 한 번만 풀고 소유자를 apache로 바꿉니다.
      - `mysql -e "create database wordpress; grant all on wordpress.* to wp@localhost identified by 'centos'"`로 데이터베이스와 사용자를 만듭니다. 명령줄의 암호는 다른 사용자도 볼 수 있으므로, 운영 환경에서는 `mysql`의 프롬프트에서 입력합니다.
      - `wp-config-sample.php`를 `wp-config.php`로 복사하고 데이터베이스 이름, 사용자, 암호를 적습니다.
      - 가상 IP로 사이트에 접속해 설치를 마칩니다.

      실습에서는 클러스터 운영 부분에서 배운 ACL과 알림도 함께 설정합니다.

      ### 완성된 서비스 살펴보기

      이 장의 머신에는 완성된 결과가 실행되고 있습니다.
    en: |
      ### What is specific to WordPress

      - Every node needs httpd, php, php-fpm, php-mysqlnd and mariadb-server. php-fpm keeps no data, so it can simply be enabled everywhere.
      - Apache's `DocumentRoot` and MariaDB's `datadir` must both point into the shared volume.
      - Unpack WordPress there once, with `curl -sL https://wordpress.org/latest.tar.gz | tar xz --strip-components=1 -C DIRECTORY`, and give the files to the user apache.
      - Create a database and a user for it: `mysql -e "create database wordpress; grant all on wordpress.* to wp@localhost identified by 'centos'"`. Other users can see a password on the command line, so in production type it at the prompt of `mysql`.
      - Copy `wp-config-sample.php` to `wp-config.php`, and enter the database's name, user and password.
      - Open the site at the virtual IP to finish the installation.

      The lab also asks for an ACL and an alert, as in the chapters on operating a cluster.

      ### See the finished service

      This chapter's machines already run the result.
  - show: node2# pcs resource status
    notes:
      - at: lvm
        ko: 데이터베이스와 웹 서버가 스토리지를 읽으므로 스토리지가 가장 먼저입니다.
        en: Storage comes first, because the database and the web server read from it.
      - at: \* db
        ko: 데이터베이스는 이를 쓰는 웹 서버보다 먼저 시작합니다.
        en: The database starts before the web server that needs it.
      - at: website
        ko: 웹 서버는 마지막에 시작되고 가장 먼저 중지됩니다.
        en: The web server starts last and stops first.
  - ko: |
      증상을 보면 대개 어느 층의 문제인지 알 수 있습니다. 접속 자체가 안 되면 가상 IP, Apache, 방화벽을 봅니다. 페이지 대신 PHP 소스나 503 오류가 나오면 그 노드에 PHP가 없거나 php-fpm이 실행 중이 아닙니다. "Error establishing a database connection"은 MariaDB나 `wp-config.php`의 값이 문제입니다. 페일오버 뒤에 설치 화면이 다시 나오면 데이터베이스가 공유 볼륨에 있지 않았던 것입니다.
    en: |
      The symptom usually points to the layer. No connection at all means the virtual IP, Apache or the firewall. PHP source code or a 503 error in place of a page means that PHP is missing or php-fpm isn't running on this node. "Error establishing a database connection" means MariaDB or the values in `wp-config.php`. The installation page after a failover means that the database wasn't on the shared volume.
  - ko: |
      **메뉴 → 브라우저**에서 `http://192.168.90.250/wp-admin/`에 admin 계정과 암호 centos로 로그인해 글을 하나 올립니다. 그런 다음 액티브 노드의 전원을 끊고 글이 남아 있는지 확인합니다.
    en: |
      Choose **Menu → Browser**, log in at `http://192.168.90.250/wp-admin/` as admin with the password centos, and publish a post. Then cut the power of the active node, and check that the post is still there.
  - type: |
      host# virsh destroy node1
      node2# sleep 45; pcs resource status; curl -fsS http://192.168.90.250/ | grep -o '<title>[^<]*'
  - ko: |
      액티브 노드의 장애는 여러 장애 중 하나일 뿐입니다. 설계를 검토할 때는 클러스터 밖의 머신까지 포함해, 하나씩 또는 여럿이 함께 꺼지면 어떻게 되는지 따져 봅니다.
    en: |
      The loss of the active node is only one of the possible failures. To review a design, ask the same question about every machine, including those outside the cluster, and about several at once.
  - figure: blog
mistakes:
  ko: |
    - **다 만들고 나서야 처음 시험하는 것.** 여러 실수가 서로를 가립니다.
    - **수동으로 띄운 것을 그대로 두는 것.** 준비하느라 MariaDB를 시작했거나 볼륨을 마운트했다면 리소스를 만들기 전에 되돌리십시오.
    - **노드의 고유 주소로 접속해 설치하는 것.** WordPress가 그 주소를 저장해 방문자를 계속 그리로 보냅니다.
  en: |
    - **Building everything before the first test.** Several mistakes then hide each other.
    - **Leaving hand-started services running.** If you started MariaDB or mounted the volume to prepare it, undo that before you create the resources.
    - **Installing through a node's own address.** WordPress stores that address, and keeps sending visitors there.
summary:
  ko: |
    - 한 층씩 만들고 그때마다 그룹을 옮겨 봅니다.
    - 사이트의 파일과 데이터베이스는 공유 볼륨에, 서버 프로그램과 그 설정은 모든 노드에 둡니다.
  en: |
    - Build one layer at a time, and move the group after each.
    - The site's files and database belong on the shared volume. The servers and their settings belong on every node.
explainers:
  - id: blog
    title: {ko: 사이트가 견디는 장애, en: What does the site survive?}
    after: blog
    story:
      ko: 이 3노드 클러스터는 node1에서 WordPress를 실행하고, 디스크는 클러스터에 속하지 않는 node4가 제공합니다. 전원을 끊을 머신을 골라 보십시오. 3분 뒤에 "Survived"라는 글을 올리고 첫 페이지에서 찾아봅니다.
      en: This three-node cluster runs WordPress on node1, with a disk from node4, which isn't a member. Choose which machines lose power. Three minutes later, a client publishes the post "Survived", and looks for it on the front page.
    knob: {ko: 전원 차단, en: Off}
    stops:
      - {value: virsh destroy node1, label: node1}
      - {value: virsh destroy node2; virsh destroy node3, label: "node2, node3"}
      - {value: virsh destroy node4, label: node4}
    prepare: |
      host# curl -fsS -c jar -d 'log=admin&pwd=centos' http://192.168.90.250/wp-login.php
    play: |
      host# {{knob}}
      wait# 180
      host# curl -fsS -m 10 -b jar -d 'post_title=Survived&content=Hello' http://192.168.90.250/wp-admin/post-new.php
      host# curl -fsS -m 10 http://192.168.90.250/ | grep -o Survived
    question:
      ko: 글이 올라갑니까?
      en: Is the post published?
    gauge: {kind: works}
    settings:
      - value: virsh destroy node1
        gives: yes
        because:
          ko: 토큰 타임아웃, 새 멤버십 구성, node1 펜싱을 거쳐 그룹이 node2에서 시작됩니다.
          en: The token times out, a new membership forms, node1 is fenced, and the group starts on node2.
      - value: virsh destroy node2; virsh destroy node3
        gives: no
        shows: "curl: (7)"
        because:
          ko: node1은 정상이지만 쿼럼이 없어 리소스를 중지합니다.
          en: node1 is healthy, but without quorum it stops its resources.
      - value: virsh destroy node4
        gives: no
        shows: "error: 500"
        because:
          ko: 하나뿐인 스토리지 서버가 단일 장애점입니다. 디스크에 처음 쓰는 순간 실패합니다.
          en: The only storage server is a single point of failure. The first write to the disk fails.
questions:
  - id: final-chain
    prepare: |
      node1# pcs resource disable db --wait
    show: node1# pcs resource status
    ask:
      ko: 사이트에 접속되지 않습니다. 어느 리소스부터 살펴보아야 합니까?
      en: The site is down. Which resource should you look at first?
    choices:
      - ko: db
        en: db
      - ko: website
        en: website
      - ko: vip
        en: vip
    evidence:
      at: \* db
      ko: 시작되지 않은 첫 리소스입니다. website는 그룹에서 그 뒤에 있어서 중지되었을 뿐입니다.
      en: This is the first member that isn't started. website is stopped only because it comes later in the group.
