# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: d545c541133d3bc5
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: keepalived
    format: 12
    title:
      ko: keepalived와 두 마스터
      en: keepalived and two masters
    world: ready
    machines:
      - node1
      - node2
      - node3
      - node4
    goals:
      - id: proxy
        text:
          ko: node1과 node2에서 HAProxy가 실행되고, 부팅할 때도 시작됩니다.
          en: HAProxy runs on node1 and node2, and starts at boot.
        checks:
          - each:
              - node1
              - node2
            holds: machines.$node.units.haproxy.active && machines.$node.units.haproxy.enabled
            otherwise:
              ko: $node의 haproxy 유닛이 실행 중이 아니거나 활성화되지 않았습니다.
              en: The haproxy unit of $node isn't both running and enabled.
      - id: elect
        latched: true
        text:
          ko: keepalived가 두 노드 중 하나에만 192.168.90.200을 설정합니다.
          en: keepalived puts 192.168.90.200 on just one of the two nodes.
        checks:
          - each:
              - node1
              - node2
            holds: machines.$node.units.keepalived.active
            otherwise:
              ko: $node에서 keepalived가 실행되고 있지 않습니다.
              en: keepalived isn't running on $node.
          - holds: size(['node1', 'node2'].filter(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1)) == 1
            otherwise:
              ko: 이 주소를 가진 노드가 없거나 둘입니다.
              en: Neither node has the address, or both have it.
          - after:
              - wait: 15
            holds: size(['node1', 'node2'].filter(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1)) == 1
            otherwise:
              ko: 복사본에서 15초를 기다리자 마스터가 하나가 아니었습니다. 서로의 광고를 받고 있습니까?
              en: In a copy, there wasn't just one master 15 seconds later. Do the nodes hear each other?
      - id: split
        latched: true
        text:
          ko: 두 노드가 동시에 마스터가 되게 합니다.
          en: Make both nodes master at once.
        checks:
          - holds: reached('elect') && size(['node1', 'node2'].filter(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1)) == 2
            otherwise:
              ko: 두 노드가 아직 갈라지지 않았습니다.
              en: The nodes haven't been split yet.
      - id: serve
        latent: true
        text:
          ko: 마스터가 하나이고, 어느 노드의 HAProxy가 중지되어도 웹 사이트가 15초 안에 응답합니다.
          en: There is one master, and the website answers within 15 seconds when either HAProxy stops.
        checks:
          - each:
              - node1
              - node2
            holds: machines.$node.units.keepalived.active
            otherwise:
              ko: $node에서 keepalived가 실행되고 있지 않습니다.
              en: keepalived isn't running on $node.
          - holds: size(['node1', 'node2'].filter(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1)) == 1
            otherwise:
              ko: 이 주소를 가진 노드가 없거나 둘입니다.
              en: Neither node has the address, or both have it.
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: systemctl stop haproxy; sleep 15; curl -fsm 3 192.168.90.200 | grep "node[34]"
              limit: 30
            otherwise:
              ko: 복사본에서 $node의 HAProxy를 중지하자 웹 사이트가 응답하지 않았습니다.
              en: In a copy where HAProxy was stopped on $node, the website did not answer.
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: own=$(find /etc/keepalived -type f); included=$(sed -nE 's#^\s*include\w*\s+(/\S+).*#\1#p' $own); grep -ls virtual_router_id $own $included | xargs sed -i -e '/^\s*priority/d' -e '/virtual_router_id/a priority 1'; systemctl restart keepalived; sleep 15; ! ip addr | grep 192.168.90.200
              limit: 30
            otherwise:
              ko: 복사본에서 $node의 우선순위를 낮추어도 주소를 내놓지 않았습니다. 상대의 광고를 받고 있습니까?
              en: In a copy where $node had the lowest priority, it kept the address. Does it hear the other node?
      - id: choose
        text:
          ko: "keepalived만으로는 안전하지 않은 것은 무엇입니까? (proxy: 이 HAProxy, dns: DNS 캐시, database: 마스터가 되면 승격되는 데이터베이스)"
          en: For which is keepalived alone unsafe? This proxy, a DNS cache, or a database that is promoted on the master?
        choices:
          - proxy
          - dns
          - database
        checks:
          - answer: "'database'"
            otherwise:
              ko: 두 노드가 동시에 요청을 받으면 무엇을 잃습니까?
              en: What is lost if both nodes take requests at once?
    promises:
      - id: node1
        weight: 2
        served: 192.168.90.200
        succeeds:
          - host# curl -fsSm 3 192.168.90.200 | grep 'node[34]'
          - node3-4# systemctl stop httpd; sleep 12; curl -fsSm 3 192.168.90.200 | grep 'node[34]'
          - node1-2# ! ip -o -4 addr | grep 192.168.90.200/ | grep -v '/24 '
        under:
          - power-off
          - uplink
        within: 15
      - id: boot-node1
        weight: 2
        served: 192.168.90.200
        oneHolder: 192.168.90.200
        under:
          - kill
        within: 15
      - id: power-cut
        keepsGoals:
          - proxy
          - serve
        under:
          - restart
  files:
    before.sh: |
      node3-4# dnf -y install httpd; hostname -s > /var/www/html/index.html; systemctl enable --now httpd
      node1-4# firewall-cmd --permanent --add-service=http; firewall-cmd --reload
      node1-2# dnf -y install haproxy keepalived
      node1-2# cat > /etc/haproxy/haproxy.cfg <<'END'
      defaults
          mode http
          timeout connect 5s
          timeout client 30s
          timeout server 30s

      listen web
          bind 192.168.90.200:80
          server node3 192.168.90.130:80 check
          server node4 192.168.90.140:80 check
      END
      node1# dnf -y install sshpass; ssh-keygen -q -N '' -f /root/.ssh/id_rsa; ssh-keyscan node2 >> /root/.ssh/known_hosts; sshpass -p centos ssh-copy-id node2
- revision: 2428980bc238e6a7
  releases:
    - 1.0.0
  changes:
    lab/format: 11
    lab/goals/elect/checks/2..3: []
- revision: 3fe278f9df274df2
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/goals/serve/checks/3/probe/run: find /etc/keepalived -name '*.conf' | xargs sed -i -e '/^ *priority/d' -e '/virtual_router_id/a priority 1'; systemctl restart keepalived; sleep 15; ! ip addr | grep 192.168.90.200
- revision: d5373019fcde8027
  releases:
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/promises: null
    lab/exam:
      - id: node1
        title:
          ko: node1의 전원이 꺼집니다.
          en: node1 loses its power.
        weight: 1
        do:
          - powerOff: node1
        expect:
          - within: 15
            servedAt:
              address: http://192.168.90.200/
              from: host
              shows: node
            text:
              ko: 클라이언트가 웹 사이트에 접속할 수 있습니다.
              en: Clients reach the website.
      - id: node2
        title:
          ko: node2의 케이블이 뽑힙니다.
          en: The cable of node2 is pulled.
        weight: 1
        do:
          - unplug: node2 eth1
        expect:
          - within: 15
            servedAt:
              address: http://192.168.90.200/
              from: host
              shows: node
            text:
              ko: 클라이언트가 웹 사이트에 접속할 수 있습니다.
              en: Clients reach the website.
      - id: boot-node1
        title:
          ko: node1 노드가 재부팅한 뒤 node2의 HAProxy가 중지됩니다.
          en: node1 reboots, and then HAProxy stops on node2.
        weight: 1
        do:
          - reset: node1
          - wait: 60
          - run:
              machine: node2
              command: systemctl stop haproxy
        expect:
          - within: 15
            servedAt:
              address: http://192.168.90.200/
              from: host
              shows: node
            text:
              ko: 클라이언트가 웹 사이트에 접속할 수 있습니다.
              en: Clients reach the website.
      - id: boot-node2
        title:
          ko: node2 노드가 재부팅한 뒤 node1의 HAProxy가 중지됩니다.
          en: node2 reboots, and then HAProxy stops on node1.
        weight: 1
        do:
          - reset: node2
          - wait: 60
          - run:
              machine: node1
              command: systemctl stop haproxy
        expect:
          - within: 15
            servedAt:
              address: http://192.168.90.200/
              from: host
              shows: node
            text:
              ko: 클라이언트가 웹 사이트에 접속할 수 있습니다.
              en: Clients reach the website.
      - id: power-cut
        title:
          ko: 두 노드가 함께 재부팅합니다.
          en: Both nodes reboot together.
        weight: 1
        do:
          - reset: node1
          - reset: node2
          - wait: 60
        expect:
          - within: 15
            servedAt:
              address: http://192.168.90.200/
              from: host
              shows: node
            text:
              ko: 클라이언트가 웹 사이트에 접속할 수 있습니다.
              en: Clients reach the website.
          - within: 15
            holds: size(['node1', 'node2'].filter(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1)) == 1
            text:
              ko: 한 노드만 주소를 가집니다.
              en: Only one node has the address.
