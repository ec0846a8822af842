- says: on every node as /var/lib/pacemaker/alert_smtp.sh
  without: node3# install
  fails: agent

- says: It must be executable
  append: node2# chmod 644 /var/lib/pacemaker/alert_smtp.sh
  fails: agent

- says: owned by hacluster:haclient
  append: node2# chgrp root /var/lib/pacemaker/alert_smtp.sh
  fails: agent

- says: now and after a reboot
  append: node3# systemctl disable postfix
  fails: mail

- says: call the agent for its events
  from: wrong/no-fencing-events.sh
  fails: alert

- says: with the recipient root@localhost
  replace:
    root@localhost: admin@localhost
  fails: alert
