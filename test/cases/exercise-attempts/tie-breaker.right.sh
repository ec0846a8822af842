lighthouse# dnf install -y pcs corosync-qnetd
lighthouse# echo Beacon77 | passwd --stdin hacluster
lighthouse# systemctl enable --now pcsd
lighthouse# pcs qdevice setup model net; systemctl enable --now corosync-qnetd
wait# 40
lighthouse# firewall-cmd --permanent --add-port={2224,5403}/tcp
lighthouse# firewall-cmd --reload
dock1-2# dnf install -y corosync-qdevice
dock2# pcs host auth lighthouse -u hacluster -p Beacon77
dock2# pcs quorum device add model net host=lighthouse algorithm=ffsplit
dock2# pcs quorum device update model algorithm=lms
wait# 30
