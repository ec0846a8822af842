# Makes a node of the recorder look like node1 of the lab. Its programs and handouts are in place already.
set -e

# On CentOS, where the lab runs, sh is bash.
ln -sf bash /bin/sh

mkdir -p /etc/stockd /usr/lib/ocf/resource.d/local
printf 'apples,12\npears,7\n' > /etc/stockd/stock.csv
ln -s /opt/try-agent/try-agent /usr/local/bin/try-agent

cat > /etc/corosync/corosync.conf <<'CONF'
totem {
    version: 2
    cluster_name: single
}
nodelist {
    node {
        name: node1
        nodeid: 1
        ring0_addr: 192.168.90.110
    }
}
quorum {
    provider: corosync_votequorum
}
CONF
systemctl start corosync pacemaker
until crm_attribute --name stonith-enabled --update false; do sleep 1; done
until crm_mon -1 | grep -q 'Online:'; do sleep 1; done
