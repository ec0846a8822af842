lighthouse# dnf install -y pcs corosync-qnetd
lighthouse# echo Beacon77 | passwd --stdin hacluster
lighthouse# systemctl enable --now pcsd
lighthouse# pcs qdevice setup model net --enable --start
wait# 40
lighthouse# firewall-cmd --add-service=high-availability
dock1-2# dnf install -y corosync-qdevice
dock1# pcs host auth lighthouse -u hacluster -p Beacon77
dock1# pcs quorum device add model net host=lighthouse algorithm=lms
