after: lvm
text:
  - ko: |
      이제 실제 서비스를 만들 부품이 모두 갖추어졌습니다. 웹 서버에는 페이지, 클라이언트가 아는 주소, 서버 프로세스가 필요하며 모두 같은 노드에서 이 순서대로 준비되어야 합니다. 거의 모든 액티브/패시브 서비스가 같은 방식으로 구성됩니다.
    en: |
      You now have all the parts of a real service. A web server needs its pages, an address that clients know, and the server process, all on the same node and in that order. The same pattern applies to almost every active/passive service.
  - diagram:
      ko: 클러스터는 그룹만 옮깁니다. 아래 상자의 항목은 관리자가 모든 노드에 준비해야 합니다.
      en: The cluster moves the group. Everything in the lower box is your job, on every node.
    rows:
      - - {id: a, text: {ko: "1\n볼륨", en: "1\nVolume"}, tone: accent}
        - {id: b, text: {ko: "2\n파일 시스템", en: "2\nFile system"}, tone: accent}
        - {id: c, text: {ko: "3\n가상 IP", en: "3\nVirtual IP"}, tone: accent}
        - {id: d, text: "4\nApache", tone: accent}
      - - {id: e, text: {ko: "클러스터가 복사하지 않는 것\n패키지, 설정 파일, 방화벽 규칙", en: "Not copied by the cluster\npackages, configuration files, firewall rules"}, tone: warn}
  - ko: |
      ### 모든 노드 준비

      httpd를 설치하고 방화벽을 열되 서비스를 시작하거나 자동 시작으로 설정하지는 않습니다. `ocf:heartbeat:apache` 에이전트는 노드 안에서 상태 페이지를 요청해 서버를 검사하므로 그 페이지도 설정합니다.
    en: |
      ### Prepare every node

      Install httpd and open the firewall, but don't start or enable the service. The agent `ocf:heartbeat:apache` monitors the server by fetching a status page from the node itself, so configure that page too.
  - type: |
      node1-4# dnf -y install httpd; firewall-cmd --permanent --add-service={http,https}; firewall-cmd --reload
      node1-4# cat > /etc/httpd/conf.d/server-status.conf <<END
      <Location /server-status>
        SetHandler server-status
        Require local
      </Location>
      END
  - ko: |
      ### 공유 볼륨에 페이지 두기

      HA-LVM 장에서처럼 볼륨을 만듭니다. 잠깐 마운트해 페이지를 쓴 다음 마운트를 해제하고 비활성화합니다. 볼륨을 마운트하기 전에 `/var/www/html`에 쓴 페이지는 그 노드의 로컬 디스크에 남아 마운트 아래에 가려집니다. 이 명령들은 디스크를 덮어쓰므로, 의도한 디스크이고 비어 있는지 모든 노드에서 `lsblk -o +WWN,FSTYPE` 결과로 먼저 확인하십시오.
    en: |
      ### Put the pages on a shared volume

      Create the volume as in the HA-LVM chapter. Mount it briefly to write a page, then unmount and deactivate it. A page written to `/var/www/html` before the volume is mounted there would stay on one node's own disk, hidden under the mount. These commands overwrite the disk, so check with `lsblk -o +WWN,FSTYPE` on all nodes that it is the one you mean, and unused.
  - type: |
      node1# vgcreate --setautoactivation n vg_httpd /dev/sdd; lvcreate -l 100%FREE -n lv_httpd vg_httpd; mkfs.xfs /dev/vg_httpd/lv_httpd
      node1# mount /dev/vg_httpd/lv_httpd /mnt; echo Hello Pacemaker > /mnt/index.html; umount /mnt; vgchange -an vg_httpd
      node2-4# lvmdevices --adddev /dev/sdd
  - ko: |
      ### 그룹 만들기

      시작해야 하는 순서대로 리소스를 추가합니다.
    en: |
      ### Create the group

      Add the resources in the order in which they must start.
  - type: |
      node1# pcs resource create httpd_lvm LVM-activate vgname=vg_httpd vg_access_mode=system_id --group ha_httpd
      node1# pcs resource create httpd_fs Filesystem device=/dev/vg_httpd/lv_httpd directory=/var/www/html fstype=xfs --group ha_httpd
      node1# pcs resource create httpd_vip IPaddr2 ip=192.168.90.210 cidr_netmask=24 --group ha_httpd
      node1# pcs resource create website apache statusurl=http://127.0.0.1/server-status --group ha_httpd --wait
  - show: node1# pcs resource status ha_httpd
    notes:
      - at: httpd_lvm
        ko: 그룹이 뜨지 않으면 `Started`가 아닌 첫 리소스를 찾습니다.
        en: If the group doesn't start, look for the first member that isn't `Started`.
      - at: website
        ko: 서버가 실행 중이고 상태 페이지도 응답합니다. 밖에서 접속된다는 뜻은 아닙니다.
        en: The server is running and its status page answers. That says nothing about access from outside.
  - ko: |
      ### 볼륨에 SELinux 레이블 지정하기

      SELinux는 파일마다 레이블(label)을 붙이고, Apache에는 정책이 허용한 타입의 파일만 읽게 합니다. 웹 콘텐츠용 타입은 `httpd_sys_content_t`입니다. 새 파일 시스템에는 레이블이 없으므로 클라이언트는 403 Forbidden을 받습니다. apache 에이전트는 레이블을 고치지 않습니다. 상태 페이지는 파일이 아니어서 모니터도 계속 성공합니다. 다음 명령은 그룹이 실행되는 노드(여기서는 node3)에서 실행합니다.
    en: |
      ### Label the volume for SELinux

      SELinux gives every file a label, and lets Apache read only the types that its policy allows. The type for web content is `httpd_sys_content_t`. A new file system has no labels, so clients get 403 Forbidden. The apache agent doesn't correct labels. Its monitor keeps succeeding, because the status page is not a file. Run the next commands on the node that has the group, here node3.
  - show: node3# curl -fsS http://192.168.90.210/ 2>&1; ls -Z /var/www/html; ausearch -m avc -ts recent
    notes:
      - at: "403"
        ko: 리소스는 모두 `Started`인데 요청은 거부됩니다.
        en: Every resource is `Started`, yet the request is refused.
      - at: unlabeled_t:s0 index
        ko: 레이블의 세 번째 부분이 타입입니다. `unlabeled_t`는 레이블이 없다는 뜻입니다.
        en: The third part of a label is its type. `unlabeled_t` means that the file has none.
      - at: denied
        ko: 감사 로그에 누가(`httpd_t`) 어느 파일에 접근하다 거부되었는지 남습니다.
        en: The audit log says who (`httpd_t`) was denied which file.
  - ko: |
      `restorecon`은 경로에 맞는 레이블을 붙이므로 볼륨이 `/mnt`가 아니라 `/var/www/html`에 마운트되어 있을 때 실행합니다. 레이블은 파일 시스템에 저장되어 볼륨을 따라가므로 한 노드에서 한 번이면 됩니다. 그 뒤에 새로 만든 파일은 `cp`로 만든 것을 포함해 디렉터리의 레이블을 물려받고, `cp`로 덮어쓴 파일은 자기 레이블을 유지합니다. `mv`나 `cp -a`로 넣은 파일은 원래 레이블을 유지하므로 다시 실행해야 합니다.

      Filesystem 리소스에 `options=context=system_u:object_r:httpd_sys_content_t:s0`을 지정하는 방법도 있습니다. 그러면 저장된 레이블과 관계없이 모든 파일이 그 레이블을 가집니다.
    en: |
      `restorecon` sets the label that a path should have, so run it while the volume is mounted on `/var/www/html`, not on `/mnt`. Labels are stored in the file system and travel with the volume, so once, on one node, is enough. A new file, including one that `cp` creates, inherits the directory's label. A file that `cp` overwrites keeps its own. `mv` and `cp -a` keep a file's old label, so run it again after those.

      Alternatively, give the Filesystem resource `options=context=system_u:object_r:httpd_sys_content_t:s0`. Every file of the mount then has that label, whatever is stored.
  - type: |
      node3# restorecon -Rv /var/www/html
  - ko: |
      클라이언트처럼 클러스터 밖의 머신에서 접속해 봅니다. 그룹을 옮긴 뒤에도 다시 확인합니다.
    en: |
      Test as a client would, from a machine outside the cluster. Then move the group and test again.
  - type: |
      host# curl -f http://192.168.90.210/
      node1# pcs resource move ha_httpd
      host# curl -f http://192.168.90.210/
  - ko: |
      그룹을 옮기면 도착하는 노드도 시험하게 됩니다. 노드가 패시브인 동안에는 상태 페이지나 방화벽 규칙이 빠져 있어도 드러나지 않습니다.
    en: |
      A move also tests the node on which the group arrives. While a node is passive, a missing status page or firewall rule goes unnoticed.
  - figure: forgotten
  - ko: |
      이 장의 것과 같은 그룹이 둘이면 같은 80 포트와 같은 디렉터리를 쓰므로 한 노드에 함께 둘 수 없습니다. 점수가 `-INFINITY`인 코로케이션으로 떼어 놓습니다.
    en: |
      Two groups like this chapter's can't share a node, because both would use port 80 and the same directory. Keep them apart with a colocation score of `-INFINITY`.
  - ko: |
      ### 사이트가 응답하지 않을 때

      클러스터에서 바깥쪽으로 범위를 넓혀 갑니다. website가 중지되어 있으면 실패 기록을 읽습니다. 상태 페이지를 가져오지 못하거나 설정에 문법 오류가 있는 경우가 대부분이며, 문법 오류는 `apachectl configtest`로 찾습니다. 시작되어 있다면 액티브 노드에서 `curl http://127.0.0.1/`을 실행합니다. 기본 테스트 페이지나 "Forbidden"이 나오면 대개 페이지가 마운트된 볼륨에 없거나 읽을 권한이 없는 것입니다. SELinux가 거부했다면 `ausearch -m avc`에 나옵니다. 노드 안에서는 되는데 밖에서 안 되면 가상 IP에 ping을 보내 봅니다. 그것도 응답한다면 방화벽과 Apache의 `Listen` 주소를 확인합니다.
    en: |
      ### When the site doesn't answer

      Work outward from the cluster. If website is stopped, read the failed action. A status page that can't be fetched and a syntax error in the configuration are the usual causes; `apachectl configtest` finds the latter. If it is started, run `curl http://127.0.0.1/` on the active node. A default test page or "Forbidden" usually means that your pages aren't on the mounted volume, or aren't readable. `ausearch -m avc` shows whether SELinux denied them. If the page works locally but not from outside, ping the virtual IP. When that answers too, check the firewall and Apache's `Listen` address.
mistakes:
  ko: |
    - **systemd에서 httpd를 자동 시작으로 설정하는 것.** 패시브 노드에서도 부팅할 때 클러스터와 무관하게 시작됩니다.
    - **한 노드에서 상태 페이지를 빠뜨리는 것.** 그 노드에서 시작에 실패하고 `pcs resource cleanup` 전까지 후보에서 빠집니다.
    - **방화벽을 잊는 것.** 클러스터는 정상이라고 하는데 클라이언트는 접속하지 못합니다.
    - **403 오류를 `setenforce 0`으로 해결하는 것.** 그 노드에서 다음 부팅까지만 통하므로 페일오버하면 오류가 되돌아옵니다.
  en: |
    - **Enabling httpd in systemd.** It starts at boot on a passive node, outside the cluster's control.
    - **Omitting the status page on one node.** The start fails there, and the node is excluded until you run `pcs resource cleanup`.
    - **Forgetting the firewall.** The cluster reports no problem, but clients can't connect.
    - **Curing a 403 with `setenforce 0`.** That lasts until the next boot, and on one node only. The error returns with a failover.
summary:
  ko: |
    - 볼륨, 파일 시스템, 가상 IP, 서버를 이 순서로 그룹에 넣습니다.
    - 새 볼륨은 제자리에 마운트한 뒤 `restorecon`으로 레이블을 지정합니다.
    - 소프트웨어와 설정은 모든 노드에 준비하고 접속 시험은 밖에서 합니다.
  en: |
    - Group the volume, the file system, the virtual IP and the server, in that order.
    - Label a new volume with `restorecon`, once it is mounted in its place.
    - Prepare software and configuration on every node, and test from outside.
explainers:
  - id: forgotten
    title: {ko: 준비가 덜 된 노드, en: A badly prepared node}
    after: website
    story:
      ko: node2의 준비를 하나 빠뜨려 보십시오. 그 뒤에 웹 서버가 node1을 떠납니다. 다음 후보는 node2, 그다음은 node3입니다.
      en: Leave something out on node2. After that, the web server has to leave node1. Its second choice is node2, and its third is node3.
    knob: {ko: 빠뜨린 것, en: Missing}
    stops:
      - {value: "", label: {ko: 없음, en: Nothing}}
      - {value: rm -f /etc/httpd/conf.d/server-status.conf, label: {ko: 상태 페이지, en: Status page}}
      - {value: firewall-cmd --remove-service=http, label: {ko: 방화벽 규칙, en: Firewall rule}}
    draws: [bans]
    play: |
      node2# {{knob}}
      node1# pcs node standby node1
      wait# 7
      host# curl -sS -m 5 http://192.168.90.210/
    question:
      ko: website는 어디에서 실행됩니까?
      en: Where does website run?
    gauge: {kind: runs, resource: website, nodes: 3}
    settings:
      - value: ""
        gives: node2
        because:
          ko: 가상 IP와 서버가 함께 옮겨 가고 node2가 응답합니다.
          en: The virtual IP and the server move together, and node2 answers.
      - value: rm -f /etc/httpd/conf.d/server-status.conf
        gives: node3
        because:
          ko: 상태 페이지가 없어 node2에서 시작에 실패합니다. 기본적으로 시작에 한 번만 실패해도 그 노드가 제외되므로 그룹이 다음 노드로 갑니다.
          en: Without the status page, the start fails on node2. By default, one failed start excludes a node, so the group moves on.
      - value: firewall-cmd --remove-service=http
        gives: node2
        shows: Failed to connect
        because:
          ko: 에이전트는 노드 안에서 검사하므로 성공합니다. 클라이언트는 방화벽에 막힙니다.
          en: The agent checks from inside the node, so it succeeds. Clients are blocked by the firewall.
questions:
  - id: apache-unreachable
    after: website
    prepare: |
      node1# firewall-cmd --remove-service=http
    show: node2# pcs resource status; ping -c1 192.168.90.210 | grep received; curl -sS -m 5 http://192.168.90.210/
    ask:
      ko: 가장 가능성이 높은 원인은 무엇입니까?
      en: What is the most likely cause?
    choices:
      - ko: node1의 방화벽이 HTTP를 막고 있습니다.
        en: The firewall on node1 blocks HTTP.
      - ko: Apache가 실행 중이 아닙니다.
        en: Apache isn't running.
      - ko: 가상 IP가 어느 노드에도 없습니다.
        en: The virtual IP isn't assigned to any node.
    evidence:
      at: curl
      ko: 주소는 ping에 응답하고 에이전트의 로컬 검사도 성공합니다. 밖에서 80 포트에만 접속되지 않습니다.
      en: The address answers ping, and the agent's local check succeeds. Only port 80 is unreachable from outside.
  - id: apache-forbidden
    after: website
    prepare: |
      node1# echo New page > /root/index.html; mv -f /root/index.html /var/www/html/
    show: node1# pcs resource status; curl -fsS http://192.168.90.210/; ls -lZ /var/www/html
    ask:
      ko: 페이지를 교체한 뒤로 요청이 거부됩니다. 원인은 무엇입니까?
      en: Requests are refused since the page was replaced. Why?
    choices:
      - ko: 페이지를 /root에서 옮겨 와서 그곳의 SELinux 레이블이 남아 있습니다.
        en: The page was moved in from /root, and has kept the SELinux label from there.
      - ko: 페이지의 소유자가 root여서 Apache가 읽지 못합니다.
        en: The page belongs to root, so Apache can't read it.
      - ko: 방화벽이 HTTP를 막고 있습니다.
        en: The firewall blocks HTTP.
    evidence:
      at: admin_home_t
      ko: 권한은 누구나 읽을 수 있게 되어 있지만 타입이 웹 콘텐츠용이 아닙니다. `restorecon`으로 고칩니다.
      en: The permissions let anyone read it, but its type is not one for web content. `restorecon` corrects it.
  - id: apache-relabel
    after: website
    prepare: |
      node1# echo New page > /root/index.html; mv -f /root/index.html /var/www/html/
    task:
      ko: SELinux가 node1의 `/var/www/html/index.html` 접근을 거부합니다. enforcing 모드를 유지한 채 페이지가 제공되게 하십시오.
      en: SELinux denies access to `/var/www/html/index.html` on node1. Have the page served, and stay in enforcing mode.
    machine: node1
    solution: restorecon -R /var/www/html
    wrong: setenforce 0
    check: |
      node1# curl -f http://192.168.90.210/ && getenforce | grep Enforcing && ! ausearch -m avc | grep permissive=1
    because:
      ko: 이제 파일의 타입이 Apache가 읽을 수 있는 타입입니다.
      en: The file now has a type that Apache may read.
