/** /etc/sysconfig/pacemaker as it is installed. */
export const SYSCONFIG_FILE = `# Read when Pacemaker starts on this node. The values shown are the defaults.
# See man pacemakerd for more.

# The detail log, or none.
#PCMK_logfile=/var/log/pacemaker/pacemaker.log
#PCMK_logfile_mode=0660

# The system log's facility (or none), and the least severe messages sent there.
#PCMK_logfacility=daemon
#PCMK_logpriority=notice

# standby or online: join in this state. default: as the node was before.
#PCMK_node_start_state=default

# yes: reboot when a daemon fails, instead of starting it again.
#PCMK_fail_fast=no

# Pacemaker Remote: its key and its port.
#PCMK_authkey_location=/etc/pacemaker/authkey
#PCMK_remote_port=3121
`;
