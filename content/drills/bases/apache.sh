a# pcs -f /tmp/cib.xml resource create {{server}} ocf:heartbeat:apache statusurl=http://127.0.0.1/server-status op monitor interval=20s --group {{group}}
