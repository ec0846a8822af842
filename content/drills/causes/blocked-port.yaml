topic: membership
area: cluster-network
bases: [web]
title:
  ko: 방화벽이 corosync를 막습니다
  en: The firewall blocks corosync
explanation:
  ko: "{{c}}의 보안 강화 유닛이 부팅할 때마다 corosync의 패킷(UDP 5405)을 버리는 규칙을 넣습니다. ping에는 응답하지만 클러스터에 합류하지 못합니다."
  en: >-
    A hardening unit on {{c}} drops corosync's packets, UDP port 5405, at every boot. The node answers pings, but can't join the
    cluster.
change: >-
  c# printf '[Unit]\nDescription=Site
  hardening\nAfter=firewalld.service\nBefore=corosync.service\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/usr/sbin/iptables
  -A INPUT -p udp --dport 5405 -j DROP\nExecStart=/usr/sbin/iptables -A OUTPUT -p udp --dport 5405 -j
  DROP\n[Install]\nWantedBy=multi-user.target\n' > /etc/systemd/system/hardening.service; systemctl daemon-reload
incident:
  symptom: degraded
  needs: [fencing, quorum, boot]
  do: c# systemctl enable --now hardening
  clues:
    - look: a# pcs status nodes
      shows: "Offline: {{c}}"
  log: "link: 0 is down|Token has not been received|A processor failed|Site hardening"
clues:
  - look: a# corosync-cfgtool -s
    shows: disconnected
  - look: c# iptables -S
    shows: --dport 5405 -j DROP
  - look: c# grep -rl 5405 /etc/systemd/system
    shows: hardening
cure:
  - while: machines.{{c}}.units.hardening.enabled
    type: c# systemctl disable --now hardening; iptables -F
wrong:
  flush-only: c# iptables -F; sleep 60
