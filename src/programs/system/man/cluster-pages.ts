/** Pages of the cluster and of virtual machines, in the short form that page.ts reads. */
export const clusterPages = `pcs 8 configure and watch Pacemaker and Corosync clusters
$ pcs [-f file] [-h] [commands]...
One tool for the whole cluster: it sets up Corosync, changes Pacemaker's configuration (the CIB) and asks the pcsd daemons of the other nodes to do their part. Every command has its own help: pcs COMMAND help.
cluster: set up, start, stop and destroy clusters, add and remove nodes. resource: services that the cluster runs. stonith: devices that switch nodes off. constraint: where and in which order resources run. property: settings of the whole cluster. status: what goes on now.
-f file	change the CIB in a file instead of that of the running cluster
--wait[=n]	come back once the cluster has carried the change out, or after n seconds
--force	do it although pcs warns
--debug	print the traffic with other programs and nodes
% pcs host auth node1 node2
% pcs cluster setup mycluster node1 node2 --start
% pcs resource create ip IPaddr2 ip=192.168.122.50 op monitor interval=10s
% pcs status
> corosync.conf(5), crm_mon(8), cibadmin(8)

crm_mon 8 show what the cluster does
$ crm_mon mode [options]
Lists nodes, resources and failures. Without -1 the screen is kept up to date until ^C.
-1, --one-shot	print once and end
-r, --inactive	also resources that don't run
-n, --group-by-node	what runs below each node
-A, --show-node-attributes	attributes of nodes
-f, --show-fail-counts	how often resources failed
--output-as=FORMAT	text, xml or html
% crm_mon -1rf
> pcs(8), crm_resource(8)

crm_resource 8 ask about resources and move them
$ crm_resource <query>|<command> [options]
Works on single resources without pcs. What it moves stays moved until the constraint that it makes is cleared.
-L, --list	all resources and their states
-W, --locate -r ID	where a resource runs
-M, --move -r ID [-N node]	have it run elsewhere
-U, --clear -r ID	take back what --move and --ban did
-C, --cleanup [-r ID]	forget failures and look again
> pcs(8), crm_mon(8)

crm_simulate 8 ask what the cluster would do
$ crm_simulate <data source> <operation> [options]
Runs the scheduler on a configuration and shows which actions follow, without doing any.
-L, --live-check	take the running cluster's state
-x, --xml-file=FILE	take that of a file
-s, --show-scores	why resources are placed where they are
-S, --simulate	carry the actions out in the copy, and show the result
> crm_mon(8)

crm_verify 8 check a configuration
$ crm_verify <data source> [options]
Says what is wrong with a CIB. Nothing is printed where all is well.
-L, --live-check	the running cluster's
-x, --xml-file=FILE	that of a file
-V, --verbose	more detail; may be repeated

crm_attribute 8 attributes of nodes and of the cluster
$ crm_attribute -n <attribute> <command> [options]
-G, --query	print the value
-v, --update=VALUE	set it
-D, --delete	remove it
-N, --node=NODE	of a node
-t, --type=SECTION	crm_config for settings of the cluster
> crm_node(8)

crm_node 8 names and ids of nodes
$ crm_node <command> [options]
-l, --list	all that were ever in the cluster
-n, --name	this node's name
-p, --partition	who is in this partition
-q, --quorum	1 where it has quorum
-R, --remove=NODE	forget a node that is gone for good

cibadmin 8 read and change the cluster's configuration as XML
$ cibadmin <command> [options]
The CIB is one XML document that all nodes share. Prefer pcs; this is for what pcs can't do.
-Q, --query	print it
-R, --replace	put another one in its place
-M, --modify	change what has the given ids
-o, --scope=SECTION	only a section: nodes, resources, constraints, status
-x, --xml-file=FILE	take XML from a file
% cibadmin -Q -o resources

stonith_admin 8 ask the fencing daemon
$ stonith_admin <command> [options]
Fencing switches a node off that nobody can reach, so that its resources can run elsewhere without harm.
-L, --list-registered	devices of this cluster
-l, --list=NODE	devices that can fence a node
-B, --reboot=NODE	switch it off and on
-F, --off=NODE	switch it off
-H, --history=NODE	what was fenced when; '*' for all nodes

crm_ticket 8 tickets of a cluster that spans sites
$ crm_ticket <query>|<command> [options]
-L, --info	tickets and who has them
-g, --grant -t NAME	give a ticket to this cluster
-r, --revoke -t NAME	take it away

corosync.conf 5 configuration of corosync
$ /etc/corosync/corosync.conf
Sections hold name: value lines. totem: how nodes talk, the cluster's name, the token timeout in ms. nodelist: a node section for each, with ring0_addr, name and nodeid. quorum: provider corosync_votequorum and its options. logging: where messages go.
pcs writes this file on all nodes. After a change by hand: pcs cluster sync, then restart or corosync-cfgtool -R.
> pcs(8), votequorum(5)

votequorum 5 how many votes it takes
$ quorum { provider: corosync_votequorum }
A partition with more than half of the votes has quorum, and only there Pacemaker runs resources.
two_node: 1	two nodes: one is enough once both have met; fencing decides who survives
wait_for_all: 1	after a start wait until all nodes were there at once
last_man_standing: 1	the number of expected votes shrinks as nodes leave one after the other
auto_tie_breaker: 1	half of the nodes go on where the lowest id is
> corosync.conf(5), corosync-quorumtool(8)

corosync-cfgtool 8 links between the nodes
$ corosync-cfgtool [-i <interface ip>] [-b] [-s] [-n] [-R] [-k nodeid] [-a nodeid] [-h] [-H]
-s	links of this node and whether they are connected
-n	the same for each other node
-R	have all nodes read corosync.conf again
-H	shut corosync down
> corosync.conf(5)

corosync-quorumtool 8 votes and members
$ corosync-quorumtool [options]
-s	whether there is quorum, and how the votes stand
-l	members
-e VOTES	change the expected votes for now
> votequorum(5)

corosync-cmapctl 8 values inside corosync
$ corosync-cmapctl [-b] [-DdghsTtupi] [params...]
Without options all keys and values are printed; with a prefix only those below it.
% corosync-cmapctl runtime.members
> corosync.conf(5)

corosync-keygen 8 make the key that nodes know each other by
$ corosync-keygen [-k <filename>] [-s size] [-m <randomfile>] [-l] [-h]
Writes /etc/corosync/authkey, which every node must have. pcs cluster setup does this by itself.

virsh 1 manage virtual machines
$ virsh [OPTION]... <command> <domain> [ARG]...
Talks to libvirt on the hypervisor. Without a command it is a shell of its own.
list --all	machines, also those that are off
start, shutdown, destroy NAME	on, off in order, off at once
console NAME	its serial console; ^] leaves it
dumpxml, edit NAME	its definition
domif-setlink NAME DEVICE up|down	pull or plug a cable
snapshot-create-as, snapshot-revert NAME SNAPSHOT	keep a state, go back to it
> virt-install(1)

virt-install 1 make a virtual machine
$ virt-install --name NAME --memory MB STORAGE INSTALL [options]
--memory MB	how much memory
--vcpus N	how many processors
--disk path=FILE,size=GB	its disk
--network network=NAME	its networks; may be repeated
--import	the disk holds a system already
> virsh(1), virt-builder(1)

virt-builder 1 make disk images of ready systems
$ virt-builder os-version [--options]
-l, --list	systems that there are
-o FILE	where the image goes
--size SIZE	how large the disk is
--root-password password:SECRET	root's password
--install NAMES	packages that are put in
> virt-install(1)
`;
