# Fencing is given up after two short attempts.
node1# pcs property set stonith-max-attempts=2; pcs stonith update fence pcmk_reboot_timeout=5s
