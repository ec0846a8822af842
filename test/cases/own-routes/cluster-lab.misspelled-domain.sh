node1-3# dnf -q list installed pcs
node1# nmcli con add con-name int type ethernet ifname eth1 ip4 192.168.90.110/24; hostnamectl set-hostname node1.example.com
node2# nmcli con add con-name int type ethernet ifname eth1 ip4 192.168.90.120/24; hostnamectl set-hostname node2.example.com
node3# nmcli con add con-name int type ethernet ifname eth1 ip4 192.168.90.130/24
node3# hostnamectl set-hostname node3.exmaple.com
node1# for i in 1 2 3; do echo "192.168.90.1${i}0 node$i.example.com node$i" >> /etc/hosts; done
node3# for i in 1 2 3; do echo "192.168.90.1${i}0 node$i.example.com node$i" >> /etc/hosts; done
node2# printf '192.168.90.110 node1.example.com node1\n192.168.90.120 node2.example.com node2\n192.168.90.103 node3.example.com node3\n' >> /etc/hosts
