node1# lab answer which {{victim}}
host# virsh start {{victim}}
