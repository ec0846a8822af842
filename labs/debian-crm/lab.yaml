# The fenced pair of the lab fence-race, built with Debian's packages and the crm shell.
id: debian-crm
title:
  ko: Debian에서 crm으로 클러스터 구축하기
  en: A cluster on Debian with crm
duration: 25
difficulty: intermediate
world: after-debian
tools: course
machines: [node1, node2, host]

goals:
  - id: software
    text:
      ko: 두 노드에 Pacemaker와 crmsh가 설치되어 있습니다.
      en: Pacemaker and crmsh are installed on both nodes.
    checks:
      - state:
          node1-2: {package pacemaker: true, package crmsh: true}

  - id: cluster
    text:
      ko: node1과 node2가 하나의 클러스터를 이룹니다. 이 클러스터는 통신을 암호화하고 부팅할 때 시작됩니다.
      en: node1 and node2 form one cluster, which encrypts its traffic and starts at boot.
    settling: '!idle'
    checks:
      - each: &nodes [node1, node2]
        holds: machines.$node.cluster.quorate && size(machines.$node.cluster.online) == 2
        otherwise: {ko: $node에서 Online인 노드가 두 대가 아닙니다., en: "$node doesn't see two nodes online."}
      - probe: {machine: node1, run: corosync-cmapctl totem.crypto_cipher, shows: '= aes'}
        otherwise: {ko: Corosync가 통신을 암호화하지 않습니다., en: "Corosync doesn't encrypt its traffic."}
      - state:
          node1-2: {service pacemaker enabled: true}

  - id: fencing
    text:
      ko: 두 노드가 서로를 펜싱할 수 있고, 펜스 레이스에서는 node1이 이깁니다.
      en: Each node can fence the other, and node1 wins a fence race.
    settling: '!idle'
    checks:
      - fenceable: all
      - fenceable: {node: node1, notBefore: 2, within: 30}
      - fenceable: {node: node2, within: 1.5}

  - id: apache
    text:
      ko: 두 노드에 Apache가 설치되어 있고, 부팅할 때 스스로 시작되지 않습니다.
      en: Apache is installed on both nodes, and doesn't start by itself at boot.
    checks:
      - state:
          node1-2: {package apache2: true, service apache2 enabled: false}

  - id: site
    text:
      ko: 클러스터가 Apache와 가상 IP 192.168.90.200을 한 노드에서 실행하고 둘 다 모니터링합니다.
      en: The cluster runs Apache and the virtual IP 192.168.90.200 on one node, and monitors both.
    settling: '!idle'
    checks:
      - running: ocf ip=192.168.90.200
      - reachable: apache2|apache
      - state:
          resource ocf ip=192.168.90.200: {op monitor interval: '> 0'}
          resource apache2|apache: {op monitor interval: '> 0', with ocf ip=192.168.90.200: true}

hints:
  - goal: software
    each: *nodes
    when: "!['pacemaker', 'crmsh'].all(name, name in machines.$node.packages)"
    nudge: {ko: $node에 어떤 패키지가 설치되어 있습니까?, en: Which packages does $node have?}
    diagnosis: {ko: Debian에서는 apt로 패키지를 설치합니다., en: Debian installs packages with apt.}
    command: {machine: $node, type: apt install -y pacemaker crmsh fence-agents}
  - goal: cluster
    when: "!['node2', 'aes'].all(word, file('node1', '/etc/corosync/corosync.conf').contains(word))"
    nudge: {ko: node1의 /etc/corosync/corosync.conf를 읽어 봅니다., en: Read /etc/corosync/corosync.conf on node1.}
    diagnosis: {ko: 이 파일에 두 노드와 암호화 방식을 적어야 합니다., en: The file must name both nodes and a cipher.}
    command:
      machine: node1
      type: |-
        cat > /etc/corosync/corosync.conf <<END
        totem {
          version: 2
          cluster_name: duo
          crypto_cipher: aes256
          crypto_hash: sha256
        }
        nodelist {
          node {
            name: node1
            nodeid: 1
            ring0_addr: 192.168.90.110
          }
          node {
            name: node2
            nodeid: 2
            ring0_addr: 192.168.90.120
          }
        }
        quorum {
          provider: corosync_votequorum
          two_node: 1
        }
        logging {
          to_syslog: yes
        }
        END
  - goal: cluster
    when: file('node1', '/etc/corosync/authkey') == ''
    nudge: {ko: /etc/corosync에 키가 있습니까?, en: Is there a key in /etc/corosync?}
    diagnosis: {ko: 암호화에 필요한 키는 corosync-keygen으로 만듭니다., en: 'Encryption needs a key, which corosync-keygen makes.'}
    command: {machine: node1, type: corosync-keygen}
  - goal: cluster
    when: "['authkey', 'corosync.conf'].exists(name, file('node1', '/etc/corosync/' + name) != file('node2', '/etc/corosync/' + name))"
    nudge: {ko: 두 노드의 /etc/corosync를 비교합니다., en: Compare /etc/corosync on the two nodes.}
    diagnosis: {ko: 두 노드의 설정 파일과 키가 같아야 합니다., en: Both nodes need the same configuration and key.}
    command: {machine: node1, type: 'scp /etc/corosync/{authkey,corosync.conf} node2:/etc/corosync/'}
  - goal: cluster
    when: "['node1', 'node2'].all(n, machines[n].running && size(machines[n].cluster.online) < 2)"
    nudge: {ko: 각 노드의 crm status에 어떤 노드가 나옵니까?, en: Which nodes does crm status list on each machine?}
    diagnosis: {ko: 설치할 때 시작된 서비스는 재시작해야 새 설정을 읽습니다., en: 'The services were started by their installation, and read the new files only after a restart.'}
    command: {machine: node1, type: systemctl restart corosync pacemaker; ssh node2 systemctl restart corosync pacemaker; sleep 30}
  - goal: fencing
    when: size(resources('stonith fences~node2')) == 0 && size(resources('kill-node2')) == 0
    nudge: {ko: node2의 전원을 차단할 장치가 있습니까?, en: Which device could cut the power of node2?}
    diagnosis: {ko: 먼저 node2의 펜스 장치를 stonith 클래스의 primitive로 만듭니다., en: 'First node2 needs a fence device: a primitive of the class stonith.'}
    command: {machine: node1, type: 'crm configure primitive kill-node2 stonith:fence_virsh params ip=192.168.122.1 username=root password=centos pcmk_host_list=node2 op monitor interval=60s'}
  - goal: fencing
    when: size(resources('stonith fences~node1')) == 0 && size(resources('stonith pcmk_host_list=node2')) > 1
    nudge: {ko: crm configure show에서 두 장치의 pcmk_host_list를 비교합니다., en: Compare pcmk_host_list of the devices in crm configure show.}
    diagnosis: {ko: 두 장치가 모두 node2를 펜싱합니다. 하나는 node1을 펜싱해야 합니다., en: Both devices fence node2. One of them must fence node1.}
    command:
      machine: node1
      type: >-
        crm resource param
        fact((resources('stonith').filter(d, has(d.parameters.pcmk_delay_base)) + resources('stonith pcmk_host_list=node2'))[0].id)
        set pcmk_host_list node1
  - goal: fencing
    when: size(resources('stonith fences~node1')) == 0 && size(resources('kill-node1')) == 0
    nudge: {ko: node1의 전원을 차단할 장치가 있습니까?, en: Which device could cut the power of node1?}
    diagnosis: {ko: node1에도 장치가 필요합니다. 이 장치가 기다려야 node1이 이깁니다., en: 'node1 needs a device too. That one must wait, so that node1 wins.'}
    command: {machine: node1, type: 'crm configure primitive kill-node1 stonith:fence_virsh params ip=192.168.122.1 username=root password=centos pcmk_host_list=node1 pcmk_delay_base=5s op monitor interval=60s'}
  - goal: fencing
    when: resources('kill-node1').exists(d, !has(d.parameters.pcmk_delay_base))
    nudge: {ko: '두 노드가 동시에 펜싱하면 어느 쪽이 살아남습니까?', en: 'If both nodes fence at once, which one survives?'}
    diagnosis: {ko: node1을 펜싱하는 장치만 기다리게 합니다., en: Only the device that fences node1 must wait.}
    command: {machine: node1, type: crm resource param kill-node1 set pcmk_delay_base 5s}
  - goal: apache
    each: *nodes
    when: "!('apache2' in machines.$node.packages) || machines.$node.units.apache2.enabled"
    nudge: {ko: $node에서 systemctl status apache2를 확인합니다., en: Check systemctl status apache2 on $node.}
    diagnosis: {ko: apache2 패키지는 설치할 때 서비스를 활성화하므로 다시 꺼야 합니다., en: 'The package apache2 enables its service, so disable it after installing.'}
    command: {machine: $node, type: apt install -y apache2 && systemctl disable --now apache2}
  - goal: site
    when: size(resources('IPaddr2')) == 0
    nudge: &show {ko: crm configure show를 읽어 봅니다., en: Read crm configure show.}
    diagnosis: {ko: 가상 IP를 관리하는 리소스가 없습니다., en: No resource manages the virtual IP.}
    command: {machine: node1, type: 'crm configure primitive vip ocf:heartbeat:IPaddr2 params ip=192.168.90.200 cidr_netmask=24 op monitor interval=10s'}
  - goal: site
    when: size(resources('apache2|apache')) == 0
    nudge: *show
    diagnosis: {ko: Apache를 관리하는 리소스가 없습니다., en: No resource manages Apache.}
    command: {machine: node1, type: 'crm configure primitive web systemd:apache2 op monitor interval=10s timeout=100s'}
  - goal: site
    each: [vip, web]
    when: cib('node1', "//primitive[@id='$node'][not(operations/op[@name='monitor'])]")
    nudge: *show
    diagnosis: {ko: $node 리소스에 모니터가 없습니다., en: $node has no monitor.}
    command: {machine: node1, type: 'crm configure monitor $node 10s:100s'}
  - goal: site
    when: "!cib('node1', '//group')"
    nudge: {ko: 주소와 서버를 한 노드에 묶어 두는 설정이 있습니까?, en: What keeps the address and the server on one node?}
    diagnosis: {ko: 그룹의 멤버는 한 노드에서 차례로 시작합니다., en: The members of a group start in order on one node.}
    command: {machine: node1, type: 'crm configure group site resource(IPaddr2) resource(apache2|apache)'}
  - goal: site
    when: cib('node1', "//group[@id='site'][not(primitive[@type='IPaddr2'])]")
    nudge: *show
    diagnosis: {ko: site 그룹에 가상 IP가 없습니다., en: The group site lacks the virtual IP.}
    command: {machine: node1, type: 'crm configure modgroup site add resource(IPaddr2) before resource(apache2|apache)'}
  - goal: site
    when: cib('node1', "//group[@id='site'][not(primitive[@type='apache2' or @type='apache'])]")
    nudge: *show
    diagnosis: {ko: site 그룹에 Apache가 없습니다., en: The group site lacks Apache.}
    command: {machine: node1, type: 'crm configure modgroup site add resource(apache2|apache)'}
  - goal: site
    when: resources('apache2').exists(r, r.machines.exists(m, !machines[m].units.apache2.active))
    nudge: {ko: crm status의 상태가 실제와 같습니까?, en: Does crm status show what really runs?}
    diagnosis: {ko: 클러스터는 직접 중지한 서비스를 다음 모니터에서야 알아챕니다. 지금 다시 확인하게 합니다., en: 'The cluster notices a service that was stopped by hand only at its next monitor. Have it look again now.'}
    command: {machine: node1, type: crm resource refresh}

  - goal: [failover, weaknesses]
    when: same(option('no-quorum-policy'), 'ignore')
    nudge: {ko: crm configure show 출력을 확인합니다., en: Check crm configure show.}
    diagnosis:
      ko: no-quorum-policy가 ignore이면 쿼럼을 잃은 쪽도 리소스를 실행합니다.
      en: With no-quorum-policy=ignore, a side without quorum runs resources too.
    command: {machine: node1, type: crm configure property no-quorum-policy=stop}
  - goal: failover
    nudge: {ko: 두 노드 가운데 하나만 남아도 쿼럼이 유지됩니까?, en: Does one node of two keep quorum alone?}
    diagnosis:
      ko: "혼자 남은 노드에는 two_node: 1이 있어야 하고, 펜스 장치는 클러스터 네트워크가 아닌 경로로 닿아야 합니다."
      en: "A node that is left alone needs two_node: 1, and a fence device that it reaches without the cluster's network."
    command: {machine: node1, type: corosync-quorumtool; crm configure show}

promises:
  - id: failover
    served: 192.168.90.200
    oneHolder: 192.168.90.200
    under: [power-off, split]

symptoms:
  - {at: start, machine: node1, run: crm status, shows: 'crm: command not found'}
  - {at: end, machine: node2, run: crm status, shows: 'web.*Started'}
