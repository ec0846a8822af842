/**
 * Packages of CentOS Stream 9, EPEL and ELRepo that the repositories here don't offer. A package of the same name in the
 * catalogue takes precedence.
 */
export const UNSIMULATED_PACKAGES = `
  389-ds-base NetworkManager-team NetworkManager-tui NetworkManager-ovs acl acpid aide annobin ansible ansible-core
  ansible-collection-microsoft-sql apr apr-util at atop attr augeas authselect autoconf autofs automake avahi awscli2 bacula-client
  bacula-director bacula-storage bind bind-chroot bind-libs bison blktrace bpftool bpftrace bridge-utils btop buildah byobu
  bzip2-devel ccache centos-release-ceph-reef centos-release-gluster11 centos-release-nfv-openvswitch ceph-common certbot certmonger
  checkpolicy cifs-utils clamav clamd clang cloud-utils-growpart cmake cockpit cockpit-ha-cluster cockpit-machines
  cockpit-podman cockpit-storaged cockpit-ws collectd colordiff conntrack-tools container-selinux container-tools containerd.io
  containernetworking-plugins corosync-vqsim corosynclib-devel cpio cpp crash createrepo_c criu crun crypto-policies
  cryptsetup csync2 ctdb cups cyrus-imapd cyrus-sasl cyrus-sasl-plain device-mapper-event device-mapper-multipath-libs
  device-mapper-persistent-data dhcp-client dhcp-relay dhcp-server dialog dkms dlm-lib dmidecode dnf-automatic dnsmasq
  docker docker-ce docker-compose dotnet-sdk-8.0 dovecot dracut-network drbd drbd-pacemaker drbd-udev drbd-utils dstat ed edk2-ovmf
  efibootmgr elinks emacs emacs-nox epel-next-release etcd exim expect fail2ban fapolicyd fcoe-utils
  fence-agents-aliyun fence-agents-aws fence-agents-azure-arm fence-agents-compute fence-agents-gce fence-agents-ibm-powervs
  fence-agents-ibm-vpc fence-agents-kubevirt fence-agents-lpar fence-agents-openstack fence-agents-zvm fence-virtd-cpg
  fence-virtd-serial fence-virtd-tcp fio firefox fish flex fping freeipmi freeradius ftp fuse fuse3 fuse-sshfs galera gcc-c++ gdb
  genisoimage gettext git-lfs glibc-devel glibc-langpack-en glibc-langpack-ko glances glusterfs glusterfs-fuse glusterfs-server
  gnupg2 gnutls gnutls-utils golang grafana grub2-tools grubby hdparm hping3 htop httpd-devel httpd-manual hwloc hyperv-daemons
  iftop initscripts inotify-tools iotop ipa-client ipa-server ipcalc iperf3 iptables-utils iptraf-ng ipvsadm
  irqbalance iscsi-initiator-utils-iscsiuio isns-utils java-1.8.0-openjdk java-11-openjdk java-11-openjdk-devel java-17-openjdk
  java-17-openjdk-devel java-17-openjdk-headless java-21-openjdk kernel-devel kernel-headers kernel-modules-extra
  kernel-tools keyutils kmod-kvdo kpartx kpatch krb5-server krb5-workstation ksh langpacks-en langpacks-ko ldirectord
  lftp libguestfs-tools libguestfs-tools-c libiscsi libiscsi-utils libknet1-plugins-all libqb-devel libreswan libtool
  libvirt-daemon-config-network libvirt-daemon-driver-qemu libvirt-nss libxml2-devel libxslt linuxptp lksctp-tools lldpad lldpd llvm
  lm_sensors logrotate logwatch lshw lsyncd ltrace lvm2-dbusd lvm2-libs lynx lz4 lzop m4 make man-pages mariadb-backup
  mariadb-server-galera mariadb-server-utils maven
  maven-lib maven-openjdk8 maven-openjdk11 maven-openjdk17 maven-openjdk21 mc mcelog mdadm memcached microcode_ctl mlocate mod_http2 mod_jk mod_proxy_cluster
  mod_security mod_ssl monit moreutils mosh mtr munin mutt nagios nagios-plugins-all ncdu neovim net-snmp-libs nethogs netlabel_tools
  nfs-ganesha nfs4-acl-tools nginx-mod-stream nload nmap nmon nmstate nodejs npm nrpe nss-tools ntfs-3g ntpsec ntpstat numactl numad
  nvme-cli nvmetcli oddjob open-vm-tools OpenIPMI openldap-clients openldap-servers openscap-scanner openssl-devel openvpn openvswitch
  p7zip pacemaker-cts pacemaker-doc pacemaker-libs-devel pacemaker-nagios-plugins-metadata pam pam-devel parallel pciutils pcp
  pcp-system-tools pcp-zeroconf pcs-snmp pdsh perf perl perl-core pgbouncer php-bcmath php-devel php-ldap php-pear php-pecl-zip
  php-process php-snmp php-soap phpMyAdmin pigz pkgconf podman podman-compose podman-docker policycoreutils-devel polkit
  postgresql-upgrade powertop procmail proftpd psacct pssh pv pwgen python3-lxml python3-libvirt
  python3-dnf-plugin-versionlock python3-psycopg2 python3-PyMySQL python3-pyyaml python3-requests python3-setuptools python3.11 python3.12
  qemu-guest-agent quota rabbitmq-server radvd rclone rdma-core realmd rear redis resource-agents-cloud resource-agents-paf
  resource-agents-sap resource-agents-sap-hana rhel-system-roles ripgrep rng-tools rpm-build rpmdevtools rrdtool rsync-daemon
  rsyslog-gnutls runc rust samba samba-client samba-common samba-common-tools samba-winbind samba-winbind-clients sanlock
  scap-security-guide screen scsi-target-utils selinux-policy selinux-policy-devel sendmail setools-console setroubleshoot
  setroubleshoot-server ShellCheck skopeo smartmontools socat spamassassin sqlite squid sssd strace stratis-cli stratisd stress
  stress-ng stunnel subversion supervisor swtpm symlinks sysbench sysfsutils syslinux sysstat systemd-container
  systemd-journal-remote systemd-resolved systemtap tang targetd tcl tcmu-runner tcsh teamd telnet-server tftp tftp-server
  tigervnc-server time tlog tomcat-admin-webapps tomcat-docs-webapp toolbox traceroute tuned udisks2 unbound usbguard usbutils
  util-linux-user valgrind varnish vdo virt-manager virt-top virt-v2v virt-viewer virt-what vsftpd whois wireguard-tools
  wireshark wireshark-cli words xfsdump xmlstarlet xorriso xterm zabbix-agent zlib-devel zsh zstd
  NetworkManager-initscripts-updown centos-release-samba cronie-anacron crontabs cyrus-sasl-md5 glibc-common kernel-debuginfo libcurl
  mariadb-connector-c mod_ldap net-snmp-agent-libs postfix-mysql python3-dnf-plugins-core python3-pycurl systemd-libs util-linux-core
  drbd-bash-completion drbd84-utils drbd90-utils kernel-lt kernel-ml kmod-drbd84 kmod-drbd90`;

export const PACKAGE_ALTERNATIVES: Readonly<Record<string, string>> = {
  screen: 'dnf install tmux',
  htop: 'top',
  emacs: 'nano',
  nmap: 'dnf install nmap-ncat',
  traceroute: 'tracepath',
  samba: 'dnf install nfs-utils',
  'scsi-target-utils': 'dnf install targetcli',
  'drbd-utils': 'dnf install drbd9x-utils',
  'drbd84-utils': 'dnf install drbd9x-utils',
  'drbd90-utils': 'dnf install drbd9x-utils',
  'kmod-drbd84': 'dnf install kmod-drbd9x',
  'kmod-drbd90': 'dnf install kmod-drbd9x',
};
