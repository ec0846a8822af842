tern# pcs resource create billing ocf:pacemaker:Dummy op monitor interval=5s
tern# pcs constraint location billing prefers tern=50
tern# pcs resource meta billing migration-threshold=2 failure-timeout=10
tern# pcs resource debug-stop billing
wait# 40
