# It all works until the restart: the cluster isn't enabled, and only node1 restores its sessions at boot.
node1# pcs host auth -u hacluster -p centos node{1..3}.example.com && \
  pcs cluster setup {{name}} node{1..3}.example.com totem token={{token}} quorum wait_for_all=1 --start --wait=90
node1-3# dnf -y install iscsi-initiator-utils && \
  echo InitiatorName=iqn.2023-05.com.example:{{name}}-$(hostname -s) > /etc/iscsi/initiatorname.iscsi && \
  iscsiadm -m discovery -t sendtargets -p 192.168.10.99 --login
node2-3# iscsiadm -m node -o update -n node.startup -v manual
