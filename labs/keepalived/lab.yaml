# VRRP moves an address without quorum or fencing. That suits a service without state, and no other.
id: keepalived
title:
  ko: keepalived와 두 마스터
  en: keepalived and two masters
duration: 25
difficulty: intermediate
world: ready
machines: [node1, node2, node3, node4]

goals:
  - id: proxy
    text:
      ko: node1과 node2에서 HAProxy가 실행되고, 부팅할 때도 시작됩니다.
      en: HAProxy runs on node1 and node2, and starts at boot.
    checks:
      - each: [node1, node2]
        holds: machines.$node.units.haproxy.active && machines.$node.units.haproxy.enabled
        otherwise: {ko: $node의 haproxy 유닛이 실행 중이 아니거나 활성화되지 않았습니다., en: The haproxy unit of $node isn't both running and enabled.}

  - id: elect
    latched: true
    text:
      ko: keepalived가 두 노드 중 하나에만 192.168.90.200을 설정합니다.
      en: keepalived puts 192.168.90.200 on just one of the two nodes.
    checks:
      - &running
        each: [node1, node2]
        holds: machines.$node.units.keepalived.active
        otherwise: {ko: $node에서 keepalived가 실행되고 있지 않습니다., en: keepalived isn't running on $node.}
      - &held
        holds: >-
          ['node1', 'node2'].exists(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1
          && '192.168.90.200' in machines[n].vrrpAddresses)
        otherwise: {ko: 어느 노드에도 keepalived가 부여한 주소가 없습니다., en: keepalived has put the address on neither node.}
      - &single
        holds: &one size(['node1', 'node2'].filter(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1)) == 1
        otherwise: {ko: 두 노드 모두 이 주소를 가지고 있습니다., en: Both nodes have the address.}
      # A node that hears nobody also begins as a backup.
      - after: [wait: 15]
        holds: *one
        otherwise: {ko: 복사본에서 15초를 기다리자 마스터가 하나가 아니었습니다. 서로의 광고를 받고 있습니까?, en: "In a copy, there wasn't just one master 15 seconds later. Do the nodes hear each other?"}

  - id: split
    latched: true
    text:
      ko: 두 노드가 동시에 마스터가 되게 합니다.
      en: Make both nodes master at once.
    checks:
      - holds: reached('elect')
        otherwise: {ko: 먼저 두 노드가 마스터를 하나만 뽑아야 합니다., en: The nodes must first elect a single master.}
      - holds: size(['node1', 'node2'].filter(n, machines[n].running && '192.168.90.200' in machines[n].addresses.eth1)) == 2
        otherwise: {ko: 두 노드가 아직 갈라지지 않았습니다., en: The nodes haven't been split yet.}
      - each: [node1, node2]
        holds: "'192.168.90.200' in machines.$node.vrrpAddresses"
        otherwise: {ko: $node에 주소는 있지만 keepalived가 마스터는 아닙니다., en: "$node has the address, but its keepalived isn't master."}

  - id: serve
    latent: true
    text:
      ko: 마스터가 하나이고, 어느 노드의 HAProxy가 중지되어도 웹 사이트가 15초 안에 응답합니다.
      en: There is one master, and the website answers within 15 seconds when either HAProxy stops.
    checks:
      - *running
      - *held
      - *single
      - each: [node1, node2]
        probe: {machine: $node, run: 'systemctl stop haproxy; sleep 15; curl -fsm 3 192.168.90.200 | grep "node[34]"', limit: 30}
        otherwise: {ko: 복사본에서 $node의 HAProxy를 중지하자 웹 사이트가 응답하지 않았습니다., en: 'In a copy where HAProxy was stopped on $node, the website did not answer.'}
      - each: [node1, node2]
        after: [{powerOff: node3}, {powerOff: node4}]
        probe: {machine: $node, run: 'systemctl stop haproxy; sleep 15; ! curl -fsm 3 192.168.90.200 | grep "node[34]"', limit: 30}
        otherwise:
          ko: node3과 node4를 끈 복사본에서도 그 페이지가 나왔습니다. 프록시는 요청을 두 웹 서버로 전달해야 합니다.
          en: In a copy where node3 and node4 were off, their page still came. Each proxy must pass requests on to them.
      # A master that hears nobody goes unnoticed until it has to yield.
      - each: [node1, node2]
        probe:
          machine: $node
          run: >-
            own=$(find /etc/keepalived -type f); included=$(sed -nE 's#^\s*include\w*\s+(/\S+).*#\1#p' $own);
            grep -ls virtual_router_id $own $included | xargs sed -i -e '/^\s*priority/d' -e '/virtual_router_id/a priority 1';
            systemctl restart keepalived; sleep 15; ! ip addr | grep 192.168.90.200
          limit: 30
        otherwise: {ko: 복사본에서 $node의 우선순위를 낮추어도 주소를 내놓지 않았습니다. 상대의 광고를 받고 있습니까?, en: 'In a copy where $node had the lowest priority, it kept the address. Does it hear the other node?'}

  - id: choose
    text:
      ko: "keepalived만으로는 안전하지 않은 것은 무엇입니까? (proxy: 이 HAProxy, dns: DNS 캐시, database: 마스터가 되면 승격되는 데이터베이스)"
      en: For which is keepalived alone unsafe? This proxy, a DNS cache, or a database that is promoted on the master?
    choices: [proxy, dns, database]
    checks:
      - answer: "'database'"
        otherwise: {ko: 두 노드가 동시에 요청을 받으면 무엇을 잃습니까?, en: What is lost if both nodes take requests at once?}

hints:
  - goal: proxy
    each: [node1, node2]
    when: machines.$node.units.haproxy.active && !machines.$node.units.haproxy.enabled
    nudge: {ko: $node에서 systemctl is-enabled haproxy를 확인합니다., en: Check systemctl is-enabled haproxy on $node.}
    diagnosis: {ko: $node에서 HAProxy가 실행 중이지만 부팅할 때는 시작되지 않습니다., en: "HAProxy runs on $node, but doesn't start at boot."}
    command: {machine: $node, type: systemctl enable haproxy}
  - goal: proxy
    each: [node1, node2]
    when: '!machines.$node.units.haproxy.active || !machines.$node.units.haproxy.enabled'
    nudge: {ko: $node에서 systemctl status haproxy를 확인합니다., en: Read systemctl status haproxy on $node.}
    diagnosis:
      ko: 노드에 없는 주소에 바인드하려면 ip_nonlocal_bind가 필요합니다.
      en: To bind an address that the node doesn't have, HAProxy needs ip_nonlocal_bind.
    command: {machine: $node, type: "echo 'net.ipv4.ip_nonlocal_bind = 1' > /etc/sysctl.d/haproxy.conf; sysctl --system; systemctl enable --now haproxy"}
  - goal: [elect, serve]
    each: [node1, node2]
    when: >-
      !files('$node', '/etc/keepalived').contains('192.168.90.200') || !files('$node', '/etc/keepalived').contains('eth1')
    nudge: &file {ko: $node에서 /etc/keepalived/keepalived.conf를 읽어 봅니다., en: Read /etc/keepalived/keepalived.conf on $node.}
    diagnosis:
      ko: eth1에 192.168.90.200을 설정하는 인스턴스가 없으므로, 지금의 파일을 /root에 보관하고 새로 씁니다.
      en: No instance puts 192.168.90.200 on eth1, so save the present file in /root and write a new one.
    command:
      machine: $node
      type: |-
        cp /etc/keepalived/keepalived.conf /root/keepalived.conf.old
        cat > /etc/keepalived/keepalived.conf <<EOF
        global_defs {
            script_user root
            enable_script_security
        }
        vrrp_script haproxy {
            script "/usr/bin/systemctl is-active haproxy"
            interval 2
        }
        vrrp_instance web {
            interface eth1
            virtual_router_id 51
            priority fact('$node' == 'node1' ? '150' : '100')
            virtual_ipaddress {
                192.168.90.200/24
            }
            track_script {
                haproxy
            }
        }
        EOF
        systemctl enable keepalived
        systemctl restart keepalived
        sleep 10
  - goal: [elect, serve]
    each: [node1, node2]
    when: '!machines.$node.units.keepalived.active'
    nudge: &log {ko: $node에서 keepalived -t와 journalctl -u keepalived를 확인합니다., en: 'On $node, run keepalived -t and read journalctl -u keepalived.'}
    diagnosis: {ko: $node에서 keepalived가 실행되고 있지 않습니다., en: keepalived isn't running on $node.}
    command: {machine: $node, type: systemctl enable --now keepalived; sleep 10}
  # Any ID will do if both nodes have it. A condition can't extract a number, so this compares their digits.
  - goal: [elect, serve]
    each: [node1, node2]
    when: >-
      !file('$node', '/etc/keepalived/keepalived.conf').matches(r'virtual_router_id\s+51\b')
      && [r'\b', r'\d\b', r'\d\d\b'].exists(rest, ['0', '1', '2', '3', '4', '5', '6', '7', '8', '9'].exists(digit,
      file('node1', '/etc/keepalived/keepalived.conf').matches(r'virtual_router_id\s+\d*' + digit + rest)
      != file('node2', '/etc/keepalived/keepalived.conf').matches(r'virtual_router_id\s+\d*' + digit + rest)))
    nudge: {ko: 두 노드의 keepalived.conf를 비교합니다., en: Compare keepalived.conf on the two nodes.}
    diagnosis: {ko: virtual_router_id가 같은 노드끼리만 마스터를 뽑습니다., en: Only nodes with the same virtual_router_id elect a master together.}
    command:
      machine: $node
      type: |-
        sed -i -E 's/virtual_router_id\s+[0-9]+/virtual_router_id 51/' /etc/keepalived/keepalived.conf
        systemctl restart keepalived; sleep 10
  - goal: [elect, serve]
    each: [node1, node2]
    when: file('$node', '/etc/keepalived/keepalived.conf').contains('vrrp_strict')
    nudge: *log
    diagnosis: {ko: vrrp_strict를 설정한 마스터는 가상 IP로 오는 패킷을 버립니다., en: "With vrrp_strict, a master drops the packets for its virtual IP."}
    command: {machine: $node, type: sed -i s/vrrp_strict// /etc/keepalived/keepalived.conf; systemctl restart keepalived; sleep 10}
  - goal: elect
    each: [node1, node2]
    when: &closed "!files('$node', '/etc/firewalld/zones').matches('(name|value)=.(vrrp|112)')"
    nudge: &rules {ko: $node에서 firewall-cmd --list-all을 확인합니다., en: Read firewall-cmd --list-all on $node.}
    diagnosis: &protocol {ko: VRRP는 포트가 없는 별도의 IP 프로토콜입니다., en: 'VRRP is an IP protocol of its own, without ports.'}
    command: &open {machine: $node, type: firewall-cmd --permanent --add-protocol=vrrp; firewall-cmd --reload; sleep 5}
  - goal: split
    each: [node1, node2]
    when: >-
      machines.$node.units.keepalived.active && '192.168.90.200' in machines.$node.addresses.eth1
      && !('192.168.90.200' in machines.$node.vrrpAddresses)
    nudge: {ko: $node에서 journalctl -u keepalived를 확인합니다., en: Read journalctl -u keepalived on $node.}
    diagnosis: {ko: 수동으로 주소를 추가해도 마스터가 되지는 않습니다., en: An address that is added by hand doesn't make a master.}
    command: {machine: $node, type: ip address del 192.168.90.200/24 dev eth1}
  - goal: split
    each: [node1, node2]
    when: "!('192.168.90.200' in machines.$node.addresses.eth1)"
    nudge: {ko: 백업은 마스터가 살아 있다는 것을 어떻게 압니까?, en: How does the backup know that the master is alive?}
    diagnosis: {ko: 광고를 받지 못하는 백업은 마스터가 됩니다., en: A backup that gets no advertisements becomes master.}
    command: {machine: $node, type: iptables -I INPUT -p vrrp -j DROP; sleep 10}
  - goal: serve
    each: [node1, node2]
    when: "!files('$node', '/etc/keepalived').matches(r'(?m)^[^#!\\n]*track_(script|process|file)')"
    nudge: *file
    diagnosis:
      ko: 인스턴스가 아무 검사도 추적하지 않아, HAProxy가 멈춰도 주소를 계속 가집니다.
      en: The instance tracks no check, so it keeps the address when HAProxy stops.
    command:
      machine: $node
      type: |-
        sed -i '/^vrrp_instance/i vrrp_script check_haproxy {\n    script "/usr/bin/systemctl is-active haproxy"\n    interval 2\n}' /etc/keepalived/keepalived.conf
        sed -i '/virtual_router_id/a track_script {\n    check_haproxy\n}' /etc/keepalived/keepalived.conf
        systemctl restart keepalived; sleep 10
  - goal: serve
    each: [node1, node2]
    when: >-
      !file('$node', '/etc/haproxy/haproxy.cfg').matches(r'(?m)^\s*server\s+\S+\s+(192\.168\.90\.1[34]0|node[34])\b')
    nudge: {ko: $node에서 /etc/haproxy/haproxy.cfg의 server 줄을 읽어 봅니다., en: Read the server lines of /etc/haproxy/haproxy.cfg on $node.}
    diagnosis:
      ko: node3이나 node4를 가리키는 server 줄이 없으므로, 두 웹 서버를 가리키는 줄로 바꿉니다.
      en: No server line leads to node3 or node4, so replace them by two that do.
    command:
      machine: $node
      type: |-
        sed -i '/^\s*server\s/d' /etc/haproxy/haproxy.cfg
        for i in 3 4; do echo "    server node$i 192.168.90.1${i}0:80 check"; done >> /etc/haproxy/haproxy.cfg
        systemctl restart haproxy; sleep 10
  - {goal: serve, each: [node1, node2], when: *closed, nudge: *rules, diagnosis: *protocol, command: *open}
  - goal: serve
    each: [node1, node2]
    when: file('$node', '/etc/keepalived/keepalived.conf').matches(r'weight\s+-?\d')
    nudge: {ko: HAProxy가 멈추면 두 노드의 우선순위는 각각 얼마가 됩니까?, en: What is the priority of each node once HAProxy has stopped?}
    diagnosis: {ko: weight가 없으면 검사에 실패한 마스터는 반드시 주소를 내놓습니다., en: "Without a weight, a master whose check fails always gives up the address."}
    command:
      machine: $node
      type: sed -i -E 's/weight\s+-?[0-9]+//' /etc/keepalived/keepalived.conf; systemctl restart keepalived; sleep 10
  - goal: serve
    nudge: {ko: 두 노드에서 iptables -S와 firewall-cmd --list-all을 확인합니다., en: Read iptables -S and firewall-cmd --list-all on both nodes.}
    diagnosis:
      ko: 두 노드가 서로의 광고를 받아야 하므로, iptables 규칙을 모두 지웁니다.
      en: Each node must hear the other's advertisements, so clear all iptables rules.
    command: {machine: node1, type: iptables -F; firewall-cmd --reload; ssh node2 'iptables -F; firewall-cmd --reload'; sleep 5}
  - goal: choose
    nudge: {ko: 클라이언트가 보낸 것을 저장하는 서비스는 무엇입니까?, en: Which of them stores what clients send?}
    diagnosis: {ko: 두 데이터베이스가 각자 받은 쓰기는 저절로 합쳐지지 않습니다., en: Nothing merges the writes that two databases have each accepted.}
    command: {machine: node1, type: lab answer choose database}

  - goal: [node1, boot-node1, power-cut, weaknesses]
    each: [node1, node2]
    when: '!machines.$node.units.firewalld.active || !machines.$node.units.firewalld.enabled'
    nudge: {ko: $node에서 systemctl status firewalld를 확인합니다., en: Check systemctl status firewalld on $node.}
    diagnosis: {ko: $node의 방화벽은 켜 두고 VRRP를 영구히 허용해야 합니다., en: The firewall of $node must stay on and admit VRRP permanently.}
    command: {machine: $node, type: systemctl enable --now firewalld; firewall-cmd --permanent --add-protocol=vrrp; firewall-cmd --reload; sleep 5}
  - goal: [node1, boot-node1, power-cut]
    each: [node1, node2]
    when: >-
      !(file('$node', '/etc/sysctl.conf') + files('$node', '/etc/sysctl.d')).contains('ip_nonlocal_bind')
      && file('$node', '/proc/sys/net/ipv4/ip_nonlocal_bind').startsWith('1')
    nudge: {ko: $node의 /etc/sysctl.d를 확인합니다., en: Check /etc/sysctl.d on $node.}
    diagnosis: {ko: ip_nonlocal_bind가 파일에 없어 재부팅하면 꺼집니다., en: "ip_nonlocal_bind is in no file, so a reboot turns it off."}
    command: {machine: $node, type: echo 'net.ipv4.ip_nonlocal_bind = 1' > /etc/sysctl.d/haproxy.conf}
  - goal: [node1, boot-node1, power-cut]
    each: [node1, node2]
    when: machines.$node.units.keepalived.active && !machines.$node.units.keepalived.enabled
    nudge: {ko: $node에서 systemctl is-enabled keepalived 출력을 확인합니다., en: Check systemctl is-enabled keepalived on $node.}
    diagnosis: {ko: keepalived가 지금은 실행 중이지만 부팅할 때는 시작되지 않습니다., en: "keepalived runs now, but doesn't start at boot."}
    command: {machine: $node, type: systemctl enable keepalived}
  - goal: [node1, boot-node1, power-cut]
    nudge: {ko: 두 노드 모두 재부팅한 뒤에도 마스터가 될 수 있습니까?, en: Can either node be master after a reboot?}
    diagnosis:
      ko: sysctl 설정과 VRRP 방화벽 규칙이 영구적이고, 두 서비스가 enable되어 있어야 합니다.
      en: The sysctl setting and the VRRP rule must be permanent, and both services enabled.
    command: {machine: node2, type: firewall-cmd --permanent --list-all; cat /etc/keepalived/keepalived.conf}

promises:
  - id: node1
    weight: 2
    served: 192.168.90.200
    succeeds:
      - host# curl -fsSm 3 192.168.90.200 | grep 'node[34]'
      - node3-4# systemctl stop httpd; sleep 12; curl -fsSm 3 192.168.90.200 | grep 'node[34]'
      - node1-2# ! ip -o -4 addr | grep 192.168.90.200/ | grep -v '/24 '
    under: [power-off, uplink]
    within: 15
  - id: boot-node1
    weight: 2
    served: 192.168.90.200
    oneHolder: 192.168.90.200
    under: [kill]
    within: 15
  - id: power-cut
    keepsGoals: [proxy, serve]
    under: [restart]
