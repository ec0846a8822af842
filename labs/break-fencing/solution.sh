fault# {kind: power, machine: node1, action: freeze}
wait# 5
fault# {kind: fence, machine: node1, state: fails}
wait# 10
fault# {kind: fence, machine: node1, state: works}
wait# 40
fault# {kind: power, machine: node1, action: reset}
wait# 90
node1# pcs property set stonith-max-attempts=10
node1# pcs stonith update fence pcmk_reboot_timeout=
