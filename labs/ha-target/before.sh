# try-switchover gives its commands to the servers over ssh.
node3# dnf -y install sshpass; test -f .ssh/id_rsa || ssh-keygen -N '' -f /root/.ssh/id_rsa
node3# for node in node1 node2; do sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no $node.example.com; done
