cat > hosts.txt <<'EOF'
192.168.122.10 node1.example.com node1
192.168.122.20 node2.example.com node2
# a comment
192.168.122.30 node3.example.com node3

10.0.0.1 gw
EOF
cat > users.csv <<'EOF'
name,uid,shell
alice,1001,/bin/bash
bob,1002,/bin/sh
carol,1003,/sbin/nologin
dave,1010,/bin/bash
EOF
cat > app.log <<'EOF'
2023-05-08 10:00:01 node1 pacemaker[1201]: INFO started
2023-05-08 10:00:02 node2 corosync[1100]: ERROR token lost
2023-05-08 10:00:05 node1 corosync[1101]: WARN retransmit
2023-05-08 10:01:07 node3 pacemaker[1301]: ERROR fencing failed
2023-05-08 10:02:00 node2 corosync[1100]: INFO joined
EOF
cat > app.conf <<'EOF'
[main]
port = 8080
listen=0.0.0.0
; comment
#debug = true
name = "web server"
EOF
printf 'b\na\nc\na\nB\n10\n9\n' > letters
printf 'one two three\nfour five six\n' > words
mkdir -p d/e/f; touch d/x.txt d/y.log d/e/z.txt 'd/a b.txt' d/.hidden; echo hello > d/x.txt
printf 'x\ty\tz\n1\t2\t3\n' > tab
