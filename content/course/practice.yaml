# The chapter that is the lesson of each kind of task and each cause of a drill. The next step offers none before its lesson.
#   tasks:  KIND, or KIND/REQUIREMENT where the chapter teaches only that one of the kind's requirements
#   drills: causes
#   next:   `task` or `drill` puts the first of that list on the course's path, after the chapter and its labs
# The others stand between two chapters that have nothing to type between them, or come back after a mistake.
intro: {tasks: [recovery-policy/restart-first]}
status: {next: drill, drills: [disabled-dependency]}
resource: {next: task, tasks: [second-address/with-service], drills: [wrong-interface]}
stack: {next: task, tasks: [several-copies/any-two]}
nines: {next: task, tasks: [operation-timing/notice-sooner], drills: [no-monitor]}
net: {next: drill, drills: [heartbeat-interface-down]}
hosts-ssh: {next: drill, drills: [package-missing]}
first-cluster: {drills: [not-enabled, missing-authkey, stale-authkey]}
spof: {next: task, tasks: [fence-race/fixed-node]}
quorum: {next: drill, drills: [majority-stopped]}
token: {next: task, tasks: [failure-detection]}
property: {next: task, tasks: [quorum-loss], drills: [fencing-disabled, opt-in-cluster, quorum-ignored]}
stonith:
  next: task
  tasks: [fence-devices, fence-login/new-address]
  drills: [fence-address, fence-agent-missing, fence-device-disabled, fence-host-map, fence-network-down, fence-password, fence-race, fence-wrong-plug]
constraint: {next: task, tasks: [start-order], drills: [fence-device-banned]}
score: {tasks: [home-node, keep-apart], drills: [anti-colocation]}
move: {next: drill, drills: [forgotten-ban, fail-count]}
maintenance: {next: task, tasks: [planned-work], drills: [maintenance-mode]}
logs: {tasks: [log-files], drills: [old-config-version, stop-timeout]}
cluster: {next: task, tasks: [capacity], drills: [no-capacity]}
acl: {tasks: [access-rights]}
alert: {tasks: [event-alerts]}
qdevice: {tasks: [quorum-device]}
split: {next: task, tasks: [cold-start, last-node], drills: [lopsided-votes, two-node-missing, waiting-for-all]}
fence-loop: {drills: [fence-loop]}
iscsi-server: {next: task, tasks: [export-lun]}
iscsi-client: {drills: [initiator-name, manual-login, portal-firewall, portal-group-disabled, target-not-enabled]}
multipath: {next: task, tasks: [two-paths], drills: [single-path]}
sbd: {tasks: [self-fencing]}
lvm: {next: task, tasks: [failover-volume], drills: [devices-file, group-order, system-id-source, volume-renamed, wrong-fstype]}
storage-changes: {tasks: [change-volume]}
gfs2:
  tasks: [grow-gfs2/more-nodes, failure-response]
  drills: [exclusive-activation, lock-table, locking-order, on-fail-fence, too-few-journals]
drbd-cluster: {tasks: [split-mirror], drills: [blocked-port, drbd-config-missing, drbd-port-closed, drbd-split-brain, never-promoted]}
fence-levels: {tasks: [fence-fallback], drills: [fence-fake-success, fence-level, fence-timeout, requires-nothing]}
links: {next: task, tasks: [node-rule, second-link/as-spare], drills: [ping-attribute, red-health]}
keepalived: {drills: [nonlocal-bind, vrrp-blocked, vrrp-router-id, vrrp-strict, vrrp-weight]}
outages: {drills: [shutdown-lock]}
apache:
  next: task
  tasks: [web-port/for-all, new-node]
  drills: [apache-config-path, config-drift, enabled-outside, fcontext-rule, http-port-closed, moved-page-label, permissive-node, status-page-missing, unit-masked]
nfs: {tasks: [nfs-clients], drills: [export-clientspec, export-read-only, nfs-port-closed, nfs-utils-missing]}
replication: {drills: [local-commit, pgsql-lock-file, replication-refused, sql-port-closed, standby-refuses-clients]}
guests: {drills: [guest-autostart, guest-definition, guest-paused, migration-port-closed]}
