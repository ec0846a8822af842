a# pcs -f /tmp/cib.xml resource create {{server}} systemd:httpd op monitor interval=20s --group {{group}}
