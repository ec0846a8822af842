# Addresses, names and the firewall. src/explain/rules/README.md describes the fields.

net:
  - key: (address|route) *
    when: unsaved
    command: ip .*
    ko: "`ip` 명령으로 설정한 것은 재부팅하면 사라집니다. 자동 연결되는 NetworkManager 프로필에 있어야 다시 설정됩니다."
    en: What `ip` sets is gone after a reboot. Only a NetworkManager profile that connects automatically brings it back.

  - key: (address|route) *
    when: unsaved
    ko: 재부팅한 뒤에는 자동 연결되도록 저장된 설정에 있는 주소와 경로만 다시 설정됩니다.
    en: After a reboot, an interface gets only the addresses and routes of a saved profile that connects automatically.

  - key: (address|route|link) **
    when: unapplied
    ko: 바꾼 프로필은 `nmcli connection up` 등으로 다시 적용해야 인터페이스에 반영됩니다.
    en: A changed profile reaches its interface only when it is applied again, as by `nmcli connection up`.

  - key: address */32
    wants: ""
    ko: 프리픽스 길이 없이 쓴 주소는 `/32`가 되어 같은 네트워크의 이웃이 없습니다.
    en: An address without a prefix length gets `/32`, a network in which it has no neighbours.

  - key: address *
    seen: .*(reach|ping|connect|subnet).*
    ko: 머신끼리 직접 통신하려면 같은 네트워크에 연결된 인터페이스에 같은 서브넷의 주소가 있어야 합니다.
    en: Machines reach each other directly only with addresses in one subnet, on interfaces cabled to the same network.

  - key: profile ** copies
    ko: "`nmcli connection add`는 항상 새 프로필을 만들고, 인터페이스는 그중 하나만 씁니다. 기존 프로필은 `modify`로 바꿉니다."
    en: "`nmcli connection add` always makes another profile, and an interface uses only one. `modify` changes the existing one."

  - key: profile **
    has: .*autoconnect=no.*
    ko: "`autoconnect no`인 프로필은 부팅할 때 활성화되지 않습니다."
    en: A profile with `autoconnect no` isn't activated at boot.

  - key: link * mtu
    ko: 한 네트워크의 인터페이스는 MTU가 모두 같아야 합니다. 다르면 큰 패킷이 사라집니다.
    en: All interfaces on a network need the same MTU, or large packets are lost.

  - key: hostname
    when: unsaved
    ko: "`hostnamectl set-hostname`은 명령을 입력한 머신의 이름을 영구히 바꿉니다. `hostname`은 재부팅 전까지만 유효합니다."
    en: "`hostnamectl set-hostname` names the machine on which it is typed, for good. `hostname` lasts only until a reboot."

links:
  - key: link * master
    wants: .+
    ko: 본드는 활성 포트가 하나 더 들어 있어야 케이블 하나가 끊겨도 동작합니다.
    en: A bond survives a cable's loss only if another active port has joined it.

  - key: profile **
    wants: .*master=.*
    ko: 인터페이스는 본드를 master로 지정한 프로필이 활성화되어야 본드에 들어갑니다.
    en: An interface joins a bond only through an active profile that names the bond as its master.

  - key: link * bond|profile **
    wants: .*(miimon|mode)=.*
    has: .*(miimon|mode)=.*
    ko: 본드는 링크 감시(`miimon`이나 `arp_interval`)로 끊긴 포트를 알아챕니다. `active-backup`은 `balance-rr`, `802.3ad`와 달리 스위치 설정이 필요 없습니다.
    en: A bond notices a dead port by link monitoring (`miimon` or `arp_interval`). Unlike `balance-rr` and `802.3ad`, `active-backup` needs no switch support.

hosts-ssh:
  - key: hosts *
    has: (127\.|::1).*
    ko: /etc/hosts의 루프백 줄에 적은 이름은 다른 머신이 접속할 수 없는 주소로 해석됩니다.
    en: A name on a loopback line of /etc/hosts resolves to an address that no other machine can reach.

  - key: firewall (nfs|2049/tcp)
    wants: .+
    ko: NFSv4 클라이언트는 TCP 2049번 포트에 접속하므로, 서비스를 맡을 모든 노드가 이를 허용해야 합니다.
    en: NFSv4 clients connect to TCP port 2049, so every node that may serve must admit it.

  - key: (firewall|zone) **
    when: unsaved
    ko: "`--permanent` 없이 바꾼 방화벽 설정은 reload하거나 재부팅하면 사라집니다."
    en: A firewall change without `--permanent` is gone after a reload or a reboot.

  - key: (firewall|zone) **
    when: unapplied
    ko: "`--permanent`는 저장된 규칙만 바꿉니다. `firewall-cmd --reload`를 해야 적용됩니다."
    en: "`--permanent` changes only the saved rules. They take effect with `firewall-cmd --reload`."

  - key: firewall **
    when: one-node
    ko: 방화벽은 머신마다 따로 있으므로, 연결을 받아야 하는 모든 머신에 규칙이 필요합니다.
    en: Each machine has its own firewall, so every one that must accept the connection needs the rule.

  - key: firewall **
    when: other-zone
    ko: 규칙은 그 존에서만 적용되고, 존은 거기에 할당된 인터페이스와 출발지에만 적용됩니다.
    en: A rule counts only in its zone, and a zone only for the interfaces and sources assigned to it.

  - key: firewall rule **
    ko: 리치 규칙은 `source` 전체에 적용됩니다. 주소만 쓰면 머신 한 대, `/24`를 붙이면 네트워크 전체입니다.
    en: "A rich rule applies to all of its `source`: one machine for a bare address, a whole network with `/24`."

  - key: firewall *
    wants: ""
    ko: 포트나 서비스를 열면 바로 그 포트와 프로토콜이 존의 모든 출발지에 허용됩니다.
    en: Opening a port or service admits exactly that port and protocol, from every source of the zone.

  - key: firewall (high-availability|2224/tcp|5403/tcp|540[45](-\d+)?/udp|21064/tcp|9929/(tcp|udp))
    wants: .+
    ko: 클러스터에는 pcsd의 2224/tcp, Corosync의 5405/udp 등 여러 포트가 필요합니다. `high-availability` 서비스가 이를 모두 엽니다.
    en: The cluster needs several ports, such as 2224/tcp for pcsd and 5405/udp for Corosync. The service `high-availability` opens them all.

  - key: firewall (iscsi-target|3260/tcp)
    wants: .+
    ko: 이니시에이터는 타깃의 TCP 3260번 포트에 접속하므로, 타깃의 방화벽이 이를 허용해야 합니다.
    en: Initiators connect to the target's TCP port 3260, which the target's firewall must admit.

  - key: zone panic
    ko: 패닉 모드의 firewalld는 모든 패킷을 버립니다.
    en: In panic mode, firewalld drops every packet.

  - key: zone default
    has: trusted
    ko: "`trusted` 존은 필요한 포트만이 아니라 모든 포트를 모든 출발지에 허용합니다."
    en: The zone `trusted` admits every port from every source, not just the one that is needed.

  - key: service firewalld (running|enabled)
    seen: .*(firewall[^.]* (is off|is not running|isn.t running)|outsider).*
    wants: "true"
    ko: 다른 패킷 필터 없이 firewalld를 끄면 필요한 포트만이 아니라 모든 포트가 누구에게나 열립니다.
    en: Without firewalld or another packet filter, every port is open to everyone, not just the one that is needed.

  - key: service firewalld running|firewall **
    when: firewall-returns
    seen: .*reboot.*connect.*
    ko: 중지한 firewalld는 재부팅하면 다시 시작되고, 그때는 영구 규칙에 있는 포트만 허용합니다.
    en: A stopped firewalld starts again at a reboot, and then admits only the ports of its permanent rules.

  - key: filter **
    ko: iptables나 nft 규칙이 버리는 패킷은 firewalld가 허용해도 전달되지 않습니다.
    en: A packet that an iptables or nft rule drops is lost, whatever firewalld allows.

keepalived:
  - key: sysctl *
    when: unsaved
    ko: "`sysctl -w` 등으로 실행 중에 바꾼 값은 재부팅 전까지만 유효합니다. 부팅할 때는 /etc/sysctl.conf와 /etc/sysctl.d의 `.conf` 파일을 읽습니다."
    en: "A run-time value, as from `sysctl -w`, lasts until a reboot. At boot, values come from /etc/sysctl.conf and `/etc/sysctl.d/*.conf`."

  - key: sysctl *
    when: unapplied
    ko: sysctl 파일의 값은 부팅하거나 `sysctl --system` 등으로 읽어 들여야 적용됩니다.
    en: A value in a sysctl file takes effect only at boot, or when loaded, as by `sysctl --system`.

  - key: sysctl net.ipv4.ip_nonlocal_bind
    ko: 머신에 아직 없는 주소에서 수신하려면 보통 `ip_nonlocal_bind=1`이 필요합니다.
    en: To listen on an address that its machine doesn't have yet, a program normally needs `ip_nonlocal_bind=1`.

  - key: firewall (vrrp|112(/udp|/tcp)?|rule protocol value="vrrp" accept)
    ko: VRRP는 포트가 아니라 IP 프로토콜 112번입니다. 광고를 받지 못하는 라우터는 스스로 마스터가 됩니다.
    en: VRRP is IP protocol 112, not a port. A router that hears no advertisements makes itself master.

  - key: setting keepalived */(virtual_router_id|auth_pass|advert_int)
    ko: 라우터는 `{option}` 값이 서로 같아야 마스터를 하나만 뽑습니다. 다르면 각자 주소를 가져갑니다.
    en: Routers elect one master only if their `{option}` agrees. Otherwise each takes the address.

  - key: setting keepalived */(priority|state|nopreempt)
    ko: "`nopreempt`가 없으면 `priority`가 가장 높은 라우터가 마스터가 됩니다. `state`는 시작할 때의 상태이며, `nopreempt`를 쓰려면 `BACKUP`이어야 합니다."
    en: The highest `priority` becomes master, unless `nopreempt` holds it back. `state` is how a router starts, and `nopreempt` requires `BACKUP`.

  - key: setting keepalived */(track|script|interval)
    ko: 서비스 장애로 주소가 옮겨지려면 keepalived가 `track_script` 등으로 이를 추적해야 하고, `weight`를 쓴다면 우선순위 차이보다 커야 합니다.
    en: A failed service moves the address only if keepalived tracks it, as with `track_script`, and any `weight` exceeds the priority gap.

  - key: setting keepalived */(interface|virtual_ipaddress|unicast_peer)
    ko: 마스터는 `interface`에 `virtual_ipaddress`를 추가하며, 다른 라우터는 그 네트워크에서 마스터의 광고를 받아야 합니다.
    en: The master adds `virtual_ipaddress` to `interface`, where its peers must also hear its advertisements.
