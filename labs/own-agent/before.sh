node1-2# dnf -y install wget netcat start-stop-daemon psmisc libxml2; mkdir -p /usr/lib/ocf/resource.d/local
node1# ln -s /opt/try-agent/try-agent /usr/local/bin/try-agent
node1# dnf -y install sshpass; ssh-keygen -q -t ed25519 -N '' -f /root/.ssh/id_ed25519; sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no node2
