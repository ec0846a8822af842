# For each cause of the drills: a regular expression that the rule or cause of a finding must match. A symptom doesn't count.
anti-colocation: away-from-backup
apache-config-path: configfile=/etc/httpd/conf/httpd\.con\b
blocked-port: '{{c}}.*5405'
config-drift: '{{b}}.*(KeepAliveTimout|tuning\.conf)'
devices-file: devices file on {{b}}
disabled-dependency: licence has target-role=Stopped
drbd-config-missing: 'On {{b}}, /etc/drbd.d/\S+ is missing'
drbd-port-closed: 7788/tcp.*permanent
drbd-split-brain: split brain
enabled-outside: httpd is enabled at boot on {{b}}
exclusive-activation: exclusive
export-clientspec: clientspec.*{{heartbeat}}\.0/24
export-read-only: read-only
fail-count: (fail count of|earlier monitor of) {{server}}
fcontext-rule: SELinux.*samba_share_t
fence-address: ip=192\.168\.112\.1
fence-agent-missing: fence_virsh is not installed on {{b}}
fence-device-banned: fence-placement keeps fence-{{a}} off {{b}}
fence-device-disabled: fence-{{a}}.*target-role=Stopped
fence-fake-success: pcmk_reboot_action=monitor
fence-host-map: '{{a}}\.example\.com'
fence-level: level of {{a}} names fence-{{b}}
fence-loop: wait_for_all
fence-network-down: eth0 of {{b}}
fence-password: password
fence-race: pcmk_delay_base
fence-timeout: pcmk_reboot_timeout=2s
fence-wrong-plug: maps {{b}} to {{c}}
fencing-disabled: stonith-enabled is false
forgotten-ban: cli-ban-{{group}}-on-{{b}}
group-order: '{{fs}}.*{{lvm}}.*order'
guest-autostart: starts at boot on {{b}}
guest-definition: '{{b}}.*/old'
guest-paused: '{{a}} is paused'
heartbeat-interface-down: eth1 of {{c}}.*autoconnect
http-port-closed: firewall of {{b}} blocks port 80/tcp
initiator-name: no ACL for.*5c1f0e7a92b4
lock-table: lock table staging
locking-order: (lvmlockd|dlm).*no order
lopsided-votes: quorum_votes.*{{a}}
maintenance-mode: maintenance-mode
majority-stopped: running without {{b}}, {{c}}
manual-login: '{{b}}.*node\.startup'
migration-port-closed: '{{b}} blocks port 49152-49215'
missing-authkey: '{{c}}.*authkey'
moved-page-label: SELinux.*admin_home_t
never-promoted: cli-ban-mirror-clone-on-{{a}}
nfs-port-closed: firewall of {{b}} blocks port 2049/tcp
nfs-utils-missing: exportfs is not installed on {{b}}
no-capacity: utilization.*{{b}}
no-monitor: '{{server}} has no recurring monitor'
not-enabled: at boot.*not on {{c}}
old-config-version: '{{c}}.*config_version'
on-fail-fence: on-fail=fence.*{{server}}
opt-in-cluster: '{{group}}.*symmetric-cluster'
package-missing: httpd is not installed on {{b}}
permissive-node: SELinux.*admin_home_t
ping-attribute: pingd, which no resource maintains
portal-firewall: '{{store}}.*3260/tcp.*permanent'
portal-group-disabled: portal group.*disabled
quorum-ignored: no-quorum-policy=ignore
red-health: '#health-disk is red'
requires-nothing: requires=nothing
shutdown-lock: shutdown-lock
single-path: '{{b}} depend on a single'
stale-authkey: authkey on {{c}}
status-page-missing: '{{b}}.*(status page|server-status)'
stop-timeout: stop.*{{server}}.*timeout.*10
system-id-source: system_id_source.*{{b}}
target-not-enabled: target\.service.*at boot
too-few-journals: every journal of the GFS2|has journals for
two-node-missing: two_node
unit-masked: masked on {{b}}
volume-renamed: "{{device}} doesn't exist"
waiting-for-all: at boot.*not on {{b}}
wrong-fstype: fstype=ext4
wrong-interface: nic=eth7
pgsql-lock-file: '{{a}} was the primary.*PGSQL.lock'
replication-refused: 'On {{a}}.*pg_hba.conf lacks.*host replication'
sql-port-closed: firewall of {{b}} blocks port 5432/tcp
standby-refuses-clients: 'On {{b}}.*pg_hba.conf lacks.*host all all'
local-commit: '^synchronous_commit is local on \w+, so commits wait for no standby'
vrrp-blocked: firewall of {{b}} blocks VRRP
vrrp-router-id: virtual_router_id is 52 on {{b}}
vrrp-strict: vrrp_strict or no_accept, {{b}} drops
vrrp-weight: On {{a}}, the weight of haproxy
nonlocal-bind: ip_nonlocal_bind is not set permanently on {{b}}
