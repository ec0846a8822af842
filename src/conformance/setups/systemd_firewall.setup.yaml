# The guest after its first set-up, with the demo units that the recording uses.
start:
  - on: node2
    run: echo localhost > /etc/hostname; nmcli con delete lab; systemctl disable pcsd; systemctl set-default graphical.target; sync
  - on: kvmhost
    run: virsh destroy node2; cd /var/lib/libvirt/images; cp node2.qcow2 new; mv new node2.qcow2; virsh start node2; sleep 180
  - on: node2
    run: nmcli -w 0 con up "Wired connection 1"
  - on: node2
    run: |-
      hostnamectl set-hostname node2
      nmcli con add type ethernet con-name lab ifname enp1s0 ipv4.method manual ipv4.addresses 192.168.90.120/24 ipv4.gateway 192.168.90.1 ipv4.dns 192.168.90.1
      nmcli con up lab; nmcli con delete "Wired connection 1"; systemctl reset-failed
  - on: node2
    run: "> /etc/resolv.conf"
  - on: node2
    run: |-
      printf '[Unit]\nDescription=Sleepy demo service\n[Service]\nExecStart=%b\n' '/bin/sleep 100000\n[Install]\nWantedBy=multi-user.target' > /etc/systemd/system/sleepy.service
      printf '[Unit]\nDescription=Broken unit\n[Service]\nExecStart=%b\n' '/bin/false' > /etc/systemd/system/broken.service
      printf '[Unit]\nDescription=Missing binary\n[Service]\nExecStart=%b\n' '/usr/bin/nosuch' > /etc/systemd/system/noexec.service
      printf '[Unit]\nDescription=Bad syntax\n[Service]\nExecStart=%b\n' 'relative' > /etc/systemd/system/syntax.service
      printf '[Unit]\nDescription=No install section\n[Service]\nExecStart=%b\n' '/bin/true' > /etc/systemd/system/noinst.service
before:
  # sysstat's cron job ran once.
  90:
    - on: node2
      run: echo '* * * * * root command -v debian-sa1 > /dev/null && debian-sa1 1 1' > /etc/cron.d/sysstat; until journalctl -t CRON | grep -q closed; do sleep 5; done; rm /etc/cron.d/sysstat
