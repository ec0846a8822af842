/** Pages of NFS, in the short form that page.ts reads. */
export const nfsPages = `exportfs 8 say which directories NFS clients may have
$ exportfs [-afiruvs] [-o options] [client:/path ...]
Without arguments it lists what is exported now.
-r	make that what /etc/exports says
-a	add all of /etc/exports; with -u, withdraw everything
-u	withdraw an export
-o OPTIONS	as in /etc/exports
-v	with all options
> exports(5), showmount(8)

exports 5 what an NFS server exports from its start on
$ /path client(option,...) ...
A client is a host, a network, a name with wildcards, or *. A blank before the bracket gives the options to everybody.
rw	allow writing
async	answer before the data is on the disk
no_root_squash	don't take a client's root for nobody
fsid=N	what clients know the export by, on whichever server; 0 is the / of version 4
% /srv/video 192.168.90.0/24(rw,no_root_squash)
> exportfs(8), nfs(5)

nfs 5 options of NFS mounts
$ mount [-o options] server:/path directory
vers=N	3, 4.0, 4.1 or 4.2
hard	wait for a silent server for ever (the default)
soft	give up after retrans + 1 times timeo tenths of a second
retry=MINUTES	how long mount itself tries
> exports(5)

showmount 8 ask an NFS server's mount daemon
$ showmount [-ade] [host]
The server's firewall has to let rpc-bind and mountd in.
-e	what is exported to whom
-a	who has mounted what, with version 3
> exportfs(8), rpcinfo(8)

rpcinfo 8 ask which RPC programs a host runs
$ rpcinfo -p [host]
$ rpcinfo -t host program [version]
-p	programs and their ports
-t, -u	call one by TCP or UDP
> showmount(8)`;
