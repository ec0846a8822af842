after: lvm
text:
  - ko: 클러스터는 패키지도 설정 파일도 방화벽 규칙도 복사해 주지 않습니다. 에이전트가 생사를 확인하는 상태 페이지까지 **모든 노드**에 준비합니다. httpd를 직접 시작하지는 않습니다.
    en: The cluster copies no package, no configuration file and no firewall rule. Prepare them on **every node**, with the
      status page by which the agent tells that the server lives. Don't start httpd yourself.
  - type: |
      node1-4# dnf -y install httpd; firewall-cmd --permanent --add-service={http,https}; firewall-cmd --reload
      node1-4# cat > /etc/httpd/conf.d/server-status.conf <<END
      <Location /server-status>
        SetHandler server-status
        Require local
      </Location>
      END
  - ko: 문서는 공유 볼륨에 두고 볼륨, 파일 시스템, 주소, 서버를 한 그룹으로 묶습니다.
    en: The pages go on a shared volume; volume, file system, address and server make one group.
  - type: |
      node1# vgcreate --setautoactivation n vg_httpd /dev/sdd; lvcreate -l 100%FREE -n lv_httpd vg_httpd; mkfs.xfs /dev/vg_httpd/lv_httpd
      node1# mount /dev/vg_httpd/lv_httpd /mnt; echo Hello Pacemaker > /mnt/index.html; umount /mnt; vgchange -an vg_httpd
      node2-4# lvmdevices --adddev /dev/sdd
      node1# pcs resource create httpd_lvm LVM-activate vgname=vg_httpd vg_access_mode=system_id --group ha_httpd
      node1# pcs resource create httpd_fs Filesystem device=/dev/vg_httpd/lv_httpd directory=/var/www/html fstype=xfs --group ha_httpd
      node1# pcs resource create httpd_vip IPaddr2 ip=192.168.90.210 cidr_netmask=24 --group ha_httpd
      node1# pcs resource create website apache statusurl=http://127.0.0.1/server-status --group ha_httpd --wait
      host# curl -f http://192.168.90.210/
explainers:
  - id: forgotten
    title: {ko: 예비 노드에서 빠뜨린 것, en: What the spare node lacks}
    after: website
    story:
      ko: 웹 서버가 node1을 떠납니다. 후보는 node2, 그다음이 node3입니다.
      en: The web server leaves node1. node2 is next in line, then node3.
    knob: {ko: node2에서 미리 하는 일, en: Done on node2 beforehand}
    play: |
      node2# {{knob}}
      node1# pcs node standby node1
      wait# 60
      host# curl -sS -m 5 http://192.168.90.210/
    question:
      ko: 마지막에 website 리소스는 어느 노드에서 실행됩니까?
      en: Where does website run at the end?
    gauge: {kind: runs, resource: website, nodes: 3}
    settings:
      - value: ""
        gives: node2
        because:
          ko: 주소와 서버가 함께 옮겨 가고 node2가 응답합니다.
          en: Address and server move together, and node2 answers.
      - value: rm -f /etc/httpd/conf.d/server-status.conf
        gives: node3
        because:
          ko: 상태 페이지가 없어 시작이 실패합니다. 시작 실패는 한 번으로 그 노드를 제외시킵니다.
          en: Without the status page the start fails, and one failed start rules a node out.
      - value: firewall-cmd --remove-service=http
        gives: node2
        shows: Failed to connect
        because:
          ko: 에이전트는 노드 안에서 검사하므로 만족합니다. 그러나 밖에서는 아무도 접속하지 못합니다.
          en: The agent tests from inside the node and is content. Yet nobody outside gets through.
