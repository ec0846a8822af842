heartbeat:IPaddr2: &address
  parameters: { ip: 10.9.0.5, cidr_netmask: 24, nic: svc0 }
  setup: &card ip link add svc0 type bridge; ip addr add 10.9.0.1/24 dev svc0; ip link set svc0 up
  left: ip -o -4 addr | awk '/10\.[89]\.0\.5/ { print $2, $4 }'
  reset: &new-card |
    ip link del svc0; ip link del svc1
    ip link add svc0 type bridge; ip addr add 10.9.0.1/24 dev svc0; ip link set svc0 up
  states:
    stopped: {}
    running: { started: true }
    address removed: { started: true, run: ip addr del 10.9.0.5/24 dev svc0 }
    interface missing: { run: ip link del svc0 }
    interface removed: { started: true, run: ip link del svc0 }
    interface removed, no nic: { started: true, parameters: { nic: null }, run: ip link del svc0 }
    interface removed, no netmask: { started: true, parameters: { cidr_netmask: null }, run: ip link del svc0 }
    interface down: { run: ip link set svc0 down }
    interface taken down: { started: true, run: ip link set svc0 down }
    interface taken down, no nic: { started: true, parameters: { nic: null }, run: ip link set svc0 down }
    address on another interface: { run: ip link add svc1 type bridge; ip link set svc1 up; ip addr add 10.9.0.5/24 dev svc1 }
    address with another netmask: { run: ip addr add 10.9.0.5/32 dev svc0 }
    no route: { parameters: { ip: 10.8.0.5, nic: null, cidr_netmask: null } }
    program missing: { hide: &ip [/usr/sbin/ip, /usr/bin/ip] }
    no address: { parameters: { ip: null } }
    wrong address: { parameters: { ip: 10.9.0.500 } }
    address with a prefix: { parameters: { ip: 10.9.0.5/24 } }
    wrong netmask: { parameters: { cidr_netmask: 33 } }
    long label: { parameters: { iflabel: averylonglabel } }
    address added by hand: { run: ip addr add 10.9.0.5/24 dev svc0 }
    address added by hand with a label: { run: 'ip addr add 10.9.0.5/24 dev svc0 label svc0:own' }
    address added by hand, another label asked: { run: 'ip addr add 10.9.0.5/24 dev svc0 label svc0:own', parameters: { iflabel: web } }
    address with another netmask, nothing else given:
      run: ip addr add 10.9.0.5/32 dev svc0
      parameters: &address-only { nic: null, cidr_netmask: null }
    address with a wider netmask, nothing else given: { run: ip addr add 10.9.0.5/16 dev svc0, parameters: *address-only }
    address on another interface, no nic:
      run: ip link add svc1 type bridge; ip link set svc1 up; ip addr add 10.9.0.5/24 dev svc1
      parameters: { nic: null }
    address on the loopback interface: { run: ip addr add 10.9.0.5/32 dev lo, undo: ip addr del 10.9.0.5/32 dev lo }
    the interface's only address: { run: &only-address ip addr del 10.9.0.1/24 dev svc0; ip addr add 10.9.0.5/24 dev svc0 }
    the interface's only address, nothing else given: { run: *only-address, parameters: *address-only }
    default route, with a netmask:
      run: &default-route ip route replace default via 10.9.0.254
      parameters: { ip: 10.8.0.5, nic: null }
    default route, nothing else given: { run: *default-route, parameters: { <<: *address-only, ip: 10.8.0.5 } }
    route through a gateway: { run: ip route add 10.8.0.0/24 via 10.9.0.254, parameters: { ip: 10.8.0.5, nic: null } }
    route on the link: { run: ip route add 10.8.0.0/24 dev svc0, parameters: { <<: *address-only, ip: 10.8.0.5 } }

heartbeat:IPaddr:
  <<: *address
  states:
    stopped: {}
    running: { started: true }
    interface removed: { started: true, run: ip link del svc0 }
    no address: { parameters: { ip: null } }
    address added by hand: { run: ip addr add 10.9.0.5/24 dev svc0 }
    address added by hand with a label: { run: 'ip addr add 10.9.0.5/24 dev svc0 label svc0:own' }
    address with another netmask: { run: ip addr add 10.9.0.5/32 dev svc0 }
    address on another interface: { run: ip link add svc1 type bridge; ip link set svc1 up; ip addr add 10.9.0.5/24 dev svc1 }
    the interface's only address: { run: *only-address }
    nothing else given: { parameters: *address-only, left: &labels "ip -o -4 addr | grep -F .0.5/ | grep -oE '(inet|brd) [^ ]*|svc[0-9:]*'" }
    default route, with a netmask: { run: *default-route, parameters: { ip: 10.8.0.5, nic: null }, left: *labels }
    default route, nothing else given: { run: *default-route, parameters: { <<: *address-only, ip: 10.8.0.5 } }
    route through a gateway: { run: ip route add 10.8.0.0/16 via 10.9.0.254, parameters: { <<: *address-only, ip: 10.8.0.5 } }
    no route: { run: ip route del default, parameters: { ip: 10.8.0.5, nic: null } }
    default route over eth0, with a netmask:
      run: ip route replace default via 10.0.0.1
      parameters: { ip: 10.8.0.5, nic: null }
      left: &addresses ip -o -4 addr | awk '/\.0\.5\// { print $2, $4 }'
      undo: ip addr del 10.8.0.5/24 dev eth0
    in the network of eth0, nothing else given:
      parameters: { <<: *address-only, ip: 10.0.0.5 }
      left: *addresses
      undo: ip addr del 10.0.0.5/24 dev eth0
    no netmask: { parameters: { cidr_netmask: null } }
    no netmask, in a foreign network: { parameters: { ip: 10.8.0.5, cidr_netmask: null } }
    another interface named: { parameters: { nic: eth1 }, undo: ip addr del 10.9.0.5/24 dev eth1 }
    running, no interface named: { started: true, changed: { nic: null } }

heartbeat:IPsrcaddr:
  parameters: { ipaddress: 10.9.0.5, cidr_netmask: 24 }
  setup: &routed |
    ip route del default; ip link del svc0
    ip link add svc0 type bridge; ip addr add 10.9.0.1/24 dev svc0; ip addr add 10.9.0.5/24 dev svc0; ip link set svc0 up
    ip route add default via 10.9.0.254
  left: ip route | grep 'src 10.9.0.5' | cut -d' ' -f1
  reset: *routed
  states:
    stopped: {}
    running: { started: true }
    address missing: { run: ip addr del 10.9.0.5/24 dev svc0 }
    address removed: { started: true, run: ip addr del 10.9.0.5/24 dev svc0 }
    interface removed: { started: true, run: ip link del svc0 }
    no default route: { run: ip route del default }
    another source: { run: ip route replace default via 10.9.0.254 src 10.9.0.1 }
    program missing: { hide: *ip }
    no address: { parameters: { ipaddress: null } }
    wrong address: { parameters: { ipaddress: 10.9.0.500 } }
    source set by hand: { run: ip route replace default via 10.9.0.254 src 10.9.0.5 }
    default route with a metric: { run: ip route del default; ip route add default via 10.9.0.254 metric 100 }

heartbeat:Route:
  parameters: { destination: 10.7.0.0/24, gateway: 10.9.0.254, device: svc0 }
  setup: *card
  left: ip route | grep '^10.7'
  reset: *new-card
  states:
    stopped: {}
    running: { started: true }
    route removed: { started: true, run: ip route del 10.7.0.0/24 }
    interface removed: { started: true, run: ip link del svc0 }
    interface taken down: { started: true, run: ip link set svc0 down }
    route through another gateway: { run: ip route add 10.7.0.0/24 via 10.9.0.253 }
    gateway out of reach: { parameters: { gateway: 10.8.0.254 } }
    source missing: { parameters: { source: 10.9.0.77 } }
    program missing: { hide: *ip }
    no destination: { parameters: { destination: null } }
    wrong destination: { parameters: { destination: 10.7.0.1/24 } }
    no gateway or device: { parameters: { gateway: null, device: null } }
    route added by hand: { run: ip route add 10.7.0.0/24 via 10.9.0.254, left: &route "ip route | grep '^10.7' | sed 's/ linkdown//'" }
    route added by hand with a metric: { run: ip route add 10.7.0.0/24 via 10.9.0.254 metric 50, left: *route }
    route without a gateway: { run: ip route add 10.7.0.0/24 dev svc0, left: *route }
    wider route: { run: ip route add 10.7.0.0/16 via 10.9.0.254, left: *route }

heartbeat:portblock:
  parameters: { protocol: tcp, portno: 3260, action: block }
  left: iptables -S INPUT | grep -c DROP
  reset: iptables -F; rm -f /run/resource-agents/*portblock* /run/resource-agents/r
  states:
    stopped: {}
    running: { started: true }
    rule removed: { started: true, run: iptables -F }
    unblocking, stopped: { parameters: { action: unblock } }
    unblocking, running: { started: true, parameters: { action: unblock } }
    unblocking a blocked port: { started: true, changed: { action: unblock } }
    program missing: { hide: [/usr/sbin/iptables] }
    no port: { parameters: { portno: null } }
    wrong port: { parameters: { portno: 99999 } }
    wrong protocol: { parameters: { protocol: icmp } }
    wrong action: { parameters: { action: drop } }

heartbeat:ethmonitor:
  cluster: true
  parameters: { interface: eth0, name: link, link_status_only: true, repeat_count: 1, repeat_interval: 1 }
  left: attrd_updater -Q -n link | grep -o 'value="[0-9]\+"'
  reset: ip link set eth0 up; rm -f /run/resource-agents/*; attrd_updater -D -n link; sleep 1
  states:
    stopped: {}
    running: { started: true }
    interface missing: { parameters: { interface: eth9 } }
    interface removed: { started: true, changed: { interface: eth9 } }
    interface taken down: { started: true, run: ip link set eth0 down }
    program missing: { hide: [/usr/bin/arping], parameters: { link_status_only: null } }
    no interface: { parameters: { interface: null } }
    wrong multiplier: { parameters: { multiplier: many } }
    wrong count: { parameters: { repeat_count: 0 } }

pacemaker:ping:
  cluster: true
  parameters: { host_list: 192.168.90.110, attempts: 1, timeout: 1, dampen: 0 }
  left: attrd_updater -Q -n pingd | grep -o 'value="..*"'; ls /run | grep ping-
  reset: rm -f /run/ping-*; attrd_updater -D -n pingd
  states:
    stopped: {}
    running: { started: true }
    pid file removed: { started: true, run: rm /run/ping-pingd }
    host silent: { started: true, changed: { host_list: 192.168.90.199 } }
    host silent, with a failure score: { started: true, changed: { host_list: 192.168.90.199, failure_score: 1 } }
    unknown host: { parameters: { host_list: nosuchhost } }
    program missing: { started: true, hide: [/usr/bin/ping] }
    pid file's directory missing: { parameters: { pidfile: /nowhere/ping } }
    no hosts: { parameters: { host_list: null } }
    wrong multiplier: { parameters: { multiplier: many } }
