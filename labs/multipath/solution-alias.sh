# In a maintenance window, and with an alias.
node1# pcs resource disable web
node1# crm_resource --wait
node1# lab answer unprotected node1
node1-3# dnf -y install device-mapper-multipath
# Precaution: begins the file with the distribution's defaults.
node1-3# mpathconf --enable
node1-3# printf 'multipaths {\n multipath {\n  wwid %s\n  alias www\n }\n}\n' $(/usr/lib/udev/scsi_id -g -u /dev/sdb) >> /etc/multipath.conf
node1-3# iscsiadm -m discovery -t st -p 192.168.100.140
node1-3# iscsiadm -m node -p 192.168.100.140 -l
node1-3# systemctl enable --now multipathd
node1-3# sleep 3
node1-3# lvmdevices -y --adddev /dev/mapper/www
node1# pcs resource enable web
