/** Pages of the system, its network and its disks, in the short form that page.ts reads. */
export const systemPages = `systemctl 1 services and the state of the system
$ systemctl [OPTIONS...] COMMAND [UNIT...]
start, stop, restart UNIT	now
enable, disable UNIT	at every boot; --now also at once
status UNIT	what it does, with its last messages
is-active UNIT	for scripts
list-units --failed	what went wrong
daemon-reload	after unit files were changed
> journalctl(1)

journalctl 1 read the system's messages
$ journalctl [OPTIONS...] [MATCHES...]
-u UNIT	of a service
-f	go on with new ones
-b	since the last boot
-p err	only errors
--since TIME	'10 minutes ago', '2023-05-08 10:00'
-x	with explanations
> systemctl(1)

dnf 8 install and remove packages
$ dnf [options] <command> [<args>...]
install, remove, upgrade NAME	packages with all that they need
search WORD, info NAME	look for packages
provides FILE	who has a file
config-manager --set-enabled REPO	switch a repository on, such as highavailability
repolist --all	repositories
-y	answer yes
> rpm(8)

rpm 8 ask about installed packages
$ rpm {-q|--query} [select-options] [query-options]
-qa	all of them
-ql NAME	its files
-qf FILE	whose file it is
-V NAME	what changed since the installation
> dnf(8)

firewall-cmd 1 open and close the firewall
$ firewall-cmd [OPTIONS...]
What isn't --permanent is gone after a restart; what is, counts only after --reload.
--add-service=NAME	let a service in: high-availability for the cluster
--add-port=PORT/tcp	let a port in
--list-all	what is open
--permanent	keep it
--reload	take over what is kept

nmcli 1 configure the network
$ nmcli [OPTIONS...] {help | general | networking | radio | connection | device | agent | monitor} [COMMAND] [ARGUMENTS...]
Connections are what is configured, devices what is there.
device status	devices and their connections
connection add type ethernet ifname DEVICE …	a new one
connection modify NAME PROPERTY VALUE	change it; then connection up
connection up|down NAME	use it, or no more
% nmcli connection modify eth1 ipv4.method manual ipv4.addresses 192.168.90.10/24
> ip(8)

ip 8 addresses, links and routes
$ ip [ OPTIONS ] OBJECT { COMMAND | help }
address show	addresses of each device
link set DEVICE up|down	switch a device
route show	which way packets go
neigh show	who was seen on the local networks
What is changed here is gone after a reboot.
> nmcli(1), ss(8)

ss 8 who listens and who is connected
$ ss [options] [ FILTER ]
-t, -u	TCP, UDP
-l	who listens
-n	numbers instead of names
-p	with the process
% ss -tlnp

ping 8 ask whether a machine answers
$ ping [OPTIONS] DESTINATION
-c N	so many times
-W N	wait so many seconds for an answer

ssh 1 work on another machine
$ ssh [options] [user@]host [command]
-p PORT	another port than 22
-i FILE	the key to use
-v	say what goes on
> ssh-keygen(1), ssh-copy-id(1), scp(1)

ssh-keygen 1 make keys
$ ssh-keygen [-t type] [-f file] [-N passphrase]
-R HOST	forget the key of a machine that was made anew
> ssh-copy-id(1)

ssh-copy-id 1 put your key on another machine
$ ssh-copy-id [-i [identity_file]] [user@]hostname
Afterwards ssh asks for no password.

scp 1 copy files between machines
$ scp [options] source ... target
-r	folders with all that is in them
% scp corosync.conf root@node2:/etc/corosync/

hostnamectl 1 the machine's name
$ hostnamectl [OPTIONS...] COMMAND ...
hostname NAME	give it another one; without NAME print it

timedatectl 1 time and time zone
$ timedatectl [OPTIONS...] COMMAND ...
set-timezone ZONE	such as Asia/Seoul
set-ntp true	keep the clock right over the network

passwd 1 change a password
$ passwd [OPTION...] <accountName>
--stdin	take it from standard input
-l, -u	lock and unlock an account

useradd 8 make an account
$ useradd [options] LOGIN
-m	with a home folder
-G GROUPS	further groups
-s SHELL	its shell
> usermod(8), passwd(1)

usermod 8 change an account
$ usermod [options] LOGIN
-aG GROUP	one more group: cluster administrators are in haclient

mount 8 attach a file system to a folder
$ mount [-fnrsvw] [-t fstype] [-o options] device dir
Without arguments: what is mounted. umount takes it off again.
> blkid(8)

umount 8 take a file system off its folder
$ umount [options] {directory|device}
> mount(8)

blkid 8 what is on disks
$ blkid [options] [device...]
Prints type, label and UUID of file systems.

lsblk 8 disks and their parts
$ lsblk [options] [device...]
-f	with file systems

parted 8 divide a disk
$ parted [options] [device [command [options...]...]]
mklabel gpt	a new table: everything on the disk is lost
mkpart NAME START END	a new part
print	what there is
-s	don't ask
% parted -s /dev/sdb mklabel gpt mkpart data 1MiB 100%

mkfs.xfs 8 make an XFS file system
$ mkfs.xfs [options] device
-f	although something is on it already
-L LABEL	give it a name
> mount(8)

pvcreate 8 prepare a disk for LVM
$ pvcreate PV ...
> vgcreate(8)

vgcreate 8 make a volume group of disks
$ vgcreate VG_new PV ...
--setautoactivation n	the cluster, not the boot, activates it
> lvcreate(8), vgchange(8)

vgchange 8 change a volume group
$ vgchange [options] VG
-ay, -an	activate its volumes, or no more
> vgs(8)

vgs 8 list volume groups
$ vgs [options] [VG...]
-o+systemid	with the machine that owns them

lvcreate 8 make a logical volume
$ lvcreate [options] VG
-L SIZE	how large; -l 100%FREE: all there is
-n NAME	its name

curl 1 fetch from the web
$ curl [options...] <url>
-o FILE	write to a file
-I	only the headers
-s	say nothing
-k	take any certificate

ps 1 list processes
$ ps [options]
aux, -ef	all of them, with their owners
-p PID	one of them
> top(1), kill(1)

kill 1 send signals to processes
$ kill [-signal|-s signal|-p] pid|name...
TERM asks a process to end, KILL (-9) ends it.
-l	names of the signals

top 1 processes as they work
$ top [options]
q leaves.
-b -n 1	print once

reboot 8 start the machine anew
$ reboot [OPTIONS...]
-f	at once, without stopping services

modprobe 8 load kernel modules
$ modprobe [options] modulename [parameters...]
-r	take it out again
> lsmod(8)

lsmod 8 list kernel modules
$ lsmod

crontab 1 commands at set times
$ crontab [-u USER] FILE
$ crontab [-u USER] [-e | -l | -r [-i]]
A line names minute, hour, day, month and weekday, then the command; a % ends it. What it prints goes to the journal.
-e	edit the table
-l	print it
-r	remove it; -i asks first
-T FILE	only check a table
> systemctl(1)

visudo 8 edit who may use sudo
$ visudo
> sudo(8)

sudo 8 run a command as somebody else
$ sudo [options] command
-i	a login shell of root
-u USER	as that user
-l	what you may do

su 1 become somebody else
$ su [options] [-] [user [argument...]]
-	as if newly logged in
-c COMMAND	only run a command
`;
