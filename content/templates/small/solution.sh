node1# hostnamectl set-hostname web1
