gull# pcs resource create billing ocf:pacemaker:Dummy op monitor interval=5 meta migration-threshold=2 failure-timeout=600s
gull# pcs constraint location add likes-tern billing tern 50
wait# 10
tern# crm_resource -r billing --force-stop
wait# 15
tern# crm_resource -r billing --force-stop
wait# 15
gull# crm_resource -C -r billing
wait# 10
