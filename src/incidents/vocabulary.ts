/** The words of which clusters' and systems' messages consist. Leave out any that is more usual as a password than in a message. */
const WORDS = new Set(
  `a abandon abnormal abort about above absence absent absolute accept access accessible according account acknowledge
  acl acquire across act action activate activation active add additional addr address adjust administration
  administratively administrator advanced advertisement after again age agent agree ahead alert algorithm alias align
  alive all allocate allocation allow alone already also although always ambiguous among an and anew anonymous another
  answer any anything anyway anywhere apache apart api apparently appear append applicable application apply
  appropriate apr apt arbitrator arch architecture archive are area aren't arg argument around arp array arrive as ask
  assert assertion assign assignment assume async at attach attempt attr attrd attribute audit aug ausearch auth
  authenticate authentication authkey authorization authorize auto autoactivation autoconnect automatic automatically
  autoremove autostart availability available avc avoid await away awk back backend background backlog backstore
  backtrace backup bad ban bandwidth banned bare base bash basic batch be bearer because become been before began
  begin beginning behalf behavior behind belongs below best better between beyond big bigint bin binary bind bios bit
  bitmap blacklist block blockdev bmc body bond boolean boot booth boothd bootstrap both bound boundary brain branch
  break bridge bring broadcast broke broken buffer bug build built builtin bundle bus busy but button by byte cable
  cache calculated calendar call callback came can can't cancel cancelled candidate cannot capability capable capacity
  case cat catch cause ccm cd certificate cfg cfgtool cgroup chage chain change channel char character charset chassis
  check checkpoint checksum child chmod choice choose chosen chown chrony chronyd chroot cib cibadmin cifs cipher
  claim class clean cleanup clear cli client clientspec clock clone close cloud cluster clvm clvmd cmap cmd code
  collect colocated colocation color cols column come comm command commas comment commit committed common communicate
  communication community compare compatibility compatible compiled complete component compressed compression
  concurrent condition conf config configuration configure confirm conflict conform conn connect connection
  connectivity conntrack
  consensus consider console constraint contact contain container content context continue control controld controller
  controlling convert copy core corosync correct corrupt corruption could couldn't count counter cover cp cpg cpu
  crash create creation credentials crit critical crm crmd cron crypto ctdb ctrl curl current cut daemon damaged
  dangerous data database datadir date day db dbus dc deactivate dead deadlock debian debug dec decide decimal
  decision declare decrypt default defer define definition degraded del delay delegate delete deletion deliver demand
  demote deny depend dependency deprecated depth describe description descriptor designated desired destination
  destroy detach detail detect determine dev device devicesfile dhcp dialog did didn't diff differ difference
  different diffutils digest digits dir direct directive directory dirty disable discard disconnect discovery disk
  diskless dispatch display distribution diverged division dlm dmesg dnf dns do docker docs documentation doesn't
  domain domainname domname domstate don't done double down downlist download dpkg dracut drbd drbdadm driver drop
  dropped dropping dry dst due dummy dump duplex duplicate duration during dynamic eacces each eagain earlier ebusy
  echo econnrefused edit editor effect einval eio either eject elect election element eligible else elsewhere email
  emerg emergency empty emulator enable encode end endpoint enforcing engine enoent enospc enough enter entry env
  environment eperm epoch equal erase err errno error escaped escapes essential establish etc ether ethernet ethtool
  etimedout even event every everything evict evidence exactly example exceeded exceeds except exception exclude
  exclusive exec execd executable execute execution executor exhausted exist exit expand expect expel expire expiry
  explain explicit export exportfs expression extended extension extent external extra facts fail failcount failover
  failure false family far fast fatal fault faulty fd fdisk feature feb fell fence fencer fetch few field file
  filename filesystem filter final find findif fine finished fio fire firewall firewalld firmware first fit fix flag
  flap flapping flex float flush folder follow for forbid forbidden force forcibly foreign forget forking form format
  formatted forward found fragment free freeze fri from frontend frozen fs fsck fsid fstab fstype full function
  further fuser future gap gateway gather gave general generate generation generic get getent getopt getsebool getting
  gfs gid git give given global glock go gone good got grab grace graceful grant graph greater grep group guests gzip
  ha haclient hacluster had halt hand handle handler handshake hang happened happens haproxy hard hash hasn't have
  haven't head header headings health healthy hear heard heartbeat held help helper here heuristic hexadecimal hidden
  hide high higher highest hint history hold holder home host hostname hostnamectl hour how html http httpd human hung
  hypervisor i i/o icmp id identification identifier identity idle idrac if iface ifdown ifname igmp ignore illegal
  ilo image immediate imminent implementation import important in inaccessible inactive include includedir
  incompatible incomplete inconsistent incorrect increment indent index indicate inet infinity info information
  inhibit init initdb initial initialization initialize initiate initiator initiatorname inner inode inotify input
  inquorate insecure insert inside install installation instance instead insufficient int integer interactive
  interface interleave internal interpret interpreter interrupted interval into invalid invoke io ioctl ip ipaddr
  ipaddr2 ipc ipmi ipmitool ipset iptables ipv6addr iqn irq is iscsi iscsiadm iscsid iscsilogicalunit iscsitarget
  isn't isolate it it's item itself jan java job join journal journalctl json judged jul jun just kdump keep
  keepalived kept kernel kexec key keyfile keyword kill kind knet know known kpartx kvm label lack lan lang lanplus
  large larger last late latency later latest launcher layer layout ldap ldirectord lead lease least leave left length
  less let letter level lib libc libexec library libvirt libvirtd like limit linbit line link linux lio list listen
  listener literal live lo load local locale localhost locate location lock lockd lockfile lockspace lockup log
  logfile logged logger logging logical login logon logout logrotate long longer look lookup loop loopback loses loss
  lost low lower lrm lrmd ls lsb lsblk lun lvm lvmlockd mac machine macvlan made mail mailbox main maintenance
  majority make malformed man manage management manager mandatory manual many map mapped mapper mar mariadb mark mask
  master match matchpathcon max maximum may mds mean meant medium meet member membership memory merge message met meta
  metadata method metric might migrate migration milliseconds mime min minimal minimum minor minority minute mirror
  misconfiguration misconfigured mismatch miss missingok mistakes mixed mkdir mkfs mktemp mode model modify modprobe
  module moment mon monitor more most mount mountpoint move mpathconf mpathpersist ms mtu much multi multicast
  multipath multipathd multiple must my mysql mysqld nagios name nat ncurses near necessary need negative negotiate
  negotiation neither nested net netmask network never new newer newest newline next nfs nfsd nft nftables nginx nic
  nmcli no nobody node nodeid nodelist non none nor normal not note nothing notice notify nov now nss ntp null number
  numeric numerical nvpair object obtain occur occurred ocf ocfs2 oct octal odd of off offered offline offset often ok
  old older on once one oneshot online oom op open openssl operand operating operation operator opt optimal option
  optional or order org origin original orphan os other otherwise our out outage outcome outdated output outside over
  overflow override overwrite overwritten own owner pacemaker pacemakerd pack package packet page pair panic parameter
  params parent parse parser part partial partition pass passphrase passwd password paste patch path pattern pause
  pcmk pcs pcsd pdu pe peer pending pengine per perform performance perhaps period perl permanent permission
  permissive permitted persistent pgsql php physical pid pidfile ping pingd pipe pkill place placement plain plan
  planned please plug plugin pmtud pmxcfs podman point poison policy poll pool port portal position positional
  positive possible post postfix postgres postgresql postmaster postqueue power poweroff pre preempt prefer preferred
  prefix present preset press presume prevent previous pri primary primitive print printf prio priority privilege
  probably probe problem proc proceed process processor product profile program progress promise promotable promote
  promotion prompt properly property protect proto protocol provide provider proxy psql pull purge purpose push put
  pve pvmove pwd python qb qdevice qemu qnetd query question queue quiet quit quorate quorum quota quote ra race ran
  random range rather raw rc rdma re reach reachable read readable readonly ready real realtime reason reboot rebuild
  receive receiver recent recipient recognise recognized recommended reconfigure reconnect record recover recovery
  recurring recursive redefined redirect redis redo redundant ref refer reference refresh refuse regex regexp region
  register registration regular reinitialize reject rejoin relation relay release reload remain remote remount removal
  remove rename repair repeat replace replacement replica replicate replication reply repo report repository request
  require reservation reserved reset resetting resize resolution resolve resource respawn respond response rest
  restart restore restorecon result resume resync resynchronize retransmit retry return rev reverse revert revision
  revoke right ring rkt rm rmdir ro role rollback root round route router routine row rpc rpm rsc rsync rsyslog rule
  run running runtime rw rx safe said same san sanlock sap saphana sapinstance sat save saw say sbd sbin scan schedule
  scheduler schedulerd schema scope score scp screen script scsi sctp search sec second secondary section sector
  secure security sed see seems seen segfault segment segmentation select self selinux semanage semaphore send sender
  sendmail sense sent sep separate separator seq sequence sequential serial serialize servant serve server service
  session set setenforce setsebool setting setup several severity sftp sh shall share shell shift short should show
  shown shrinking shut shutdown shutting sid side sigabrt sigkill sign signal signature sigsegv sigterm silent similar
  simple simulated since single site size skel skip skipped skipping slave sleep slice slot slow small smaller smb
  snapshot snmp so socket soft softdog software some someone something soon sort source space span spec special
  specific specification specifier specify speed split squid src srv ssh sshd ssl stack stage stale stall stand
  standalone standard standby start startup starvation starve stat state stateful statement static statistics status
  stay stderr stdin stdout step stickiness still stonith stonith_admin stonithd stop stopped stopping storage
  storageobject store stream strict string stripes structure stuck style su subcommand subject subscript subscription
  substitute substitution succeed success successful such sudo sudoers suffix suicide sum summary sun superblock
  superuser supply support sure survive suspend swap swapoff swapon switch symbolic symlink symmetric symmetrical sync
  syncer synchronizing synctarget syntax sys sysconfig sysctl sysinit syslog system systemctl systemd tab table
  tablespace tag tail take taken tar tarball target targetcli task tcp team tell telnet template temporarily temporary
  tenant tengine term terminal terminate text than that the their them then there therefore these they this those
  though threads three threshold throttle through throw thu ticket tie time timedout timeline timeout timer timestamp
  title tls tmp to together token told tomcat too took tool top total totem touch tr trace traceback track traffic
  trailing transaction transient transition transport trap tree trigger trouble true truncate trust try ttl tty tue
  turn twice two type udev udp udpu uid uidgid umask umount unable uname unauthenticated unauthorized unavailable
  unbound uncaught unchanged unclean unconfigured undefined under understood unexpected unfence unfinished unhandled
  unhealthy unicast unimplemented unique unit unix unknown unless unlock unmaintenance unmanage unmatched unmerged
  unmount unmountable unpack unpromoted unreachable unreadable unrecognised unrecognized unresolved unresponsive
  unrunnable unsafe unset unstandby unsupported unterminated until untouched unusable unused up update upgrade upload
  upstream uptime uptodate uri url us usable usage use user useradd userdel userid usermod username usr usual utc utf
  util utility utilization uuid valid validate validation value vanish var variable varnish vbmcd vcpu vendor verb
  verbose verification verify version vg vgchange vgreduce vgs vi via view vim violation virsh virt virtio virtual
  virtualdomain virtualization vlan vmstat vmware void volume vote votequorum vrf vrrp vsftpd vxlan wait wal walsender
  want warn was wasn't watch watchdog watchquorum way we we're web wed weight well went were what whatever when where
  whether which while who whole whose why wide width will wipe wireguard with withdraw withdrawn within without won't
  word work worker would writable write writeable writer written wrong wrote wwid wwn www xfs xml xz year yes yet you
  your yum zero zip zlib zone zstd`.split(/\s+/),
);

/** The endings of inflected forms, each with what it replaces. */
const ENDINGS = [
  ['', ''],
  ['s', ''],
  ['es', ''],
  ['ies', 'y'],
  ['ed', ''],
  ['ed', 'e'],
  ['ied', 'y'],
  ['ing', ''],
  ['ing', 'e'],
  ['ly', ''],
] as const;

/** Only names of agents mix cases in another way, as IPaddr2 does. */
const USUAL_CASE =
  /^(?:[A-Z]?[^A-Z]*|[^a-z]*|IP(?:addr2?|v6addr)|iSCSI\w*|SAP\w+|VirtualDomain|UpToDate|StandAlone|StorageObject|(?:My|Postgre)SQL|MariaDB)$/;

export function isInVocabulary(word: string): boolean {
  const lower = word.toLowerCase();

  return (
    USUAL_CASE.test(word) &&
    ENDINGS.some(
      ([ending, end]) => lower.endsWith(ending) && WORDS.has(lower.slice(0, lower.length - ending.length) + end),
    )
  );
}
