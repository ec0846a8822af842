import { configFile, type Package, textFile, unitFile } from '../../../machine/packages/package';

const RULES = `# Loaded by iptables.service. "service iptables save" replaces this file with the current rules.
*filter
:INPUT ACCEPT [0:0]
:FORWARD ACCEPT [0:0]
:OUTPUT ACCEPT [0:0]
-A INPUT -m state --state RELATED,ESTABLISHED -j ACCEPT
-A INPUT -p icmp -j ACCEPT
-A INPUT -i lo -j ACCEPT
-A INPUT -p tcp -m state --state NEW -m tcp --dport 22 -j ACCEPT
-A INPUT -j REJECT --reject-with icmp-host-prohibited
-A FORWARD -j REJECT --reject-with icmp-host-prohibited
COMMIT
`;

const INIT = '/usr/libexec/iptables/iptables.init';

const SCRIPT = `#!/bin/sh
rules=/etc/sysconfig/iptables
case "$1" in
start|reload) iptables-restore "$rules" && echo "iptables: Applying firewall rules: [  OK  ]" ;;
stop) printf '*filter\\nCOMMIT\\n' | iptables-restore && echo "iptables: Flushing firewall rules: [  OK  ]" ;;
save) iptables-save > "$rules" && echo "iptables: Saving firewall rules to $rules: [  OK  ]" ;;
*) echo "Usage: iptables {start|stop|reload|save}"; exit 2 ;;
esac
`;

const UNIT = `[Unit]
Description=IPv4 firewall with iptables
Before=network-pre.target
Wants=network-pre.target
After=firewalld.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=${INIT} start
ExecReload=${INIT} reload
ExecStop=${INIT} stop

[Install]
WantedBy=multi-user.target
`;

export const packages: readonly Package[] = [
  {
    name: 'iptables-nft-services',
    version: '1.8.8-6.el9',
    architecture: 'noarch',
    repository: 'appstream',
    download: 21,
    installed: 30,
    summary: 'Services for nft-variants of iptables, ebtables and arptables',
    source: 'iptables-1.8.8-6.el9',
    provides: ['iptables-services'],
    requires: ['iptables-nft', 'initscripts-service'],
    files: [
      configFile('/etc/sysconfig/iptables', RULES, { mode: 0o600 }),
      textFile(INIT, SCRIPT, { mode: 0o755 }),
      unitFile('iptables.service', UNIT),
    ],
  },
];
