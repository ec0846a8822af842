# The password script is in /run, and is gone after a reboot.
node1# pcs stonith update kvm password=lighthouse; sleep 150
node1-3# printf '#!/bin/sh\necho lighthouse\n' > /run/pw; chmod 700 /run/pw
node1# pcs stonith update kvm password= password_script=/run/pw; sleep 20
