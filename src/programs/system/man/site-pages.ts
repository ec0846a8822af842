/** Pages of booth, mail and reports, in the short form that page.ts reads. */
export const sitePages = `booth 8 lend tickets to one of several sites
$ booth {list|peers|status} [-s site] [-c config]
$ booth {grant|revoke} [-s site] [-Fw] ticket
A site keeps a ticket while a majority of the sites and arbitrators renews it. When it has expired they elect another.
-s SITE	ask this member instead of the local one
-F	grant at once, even though a site doesn't answer
-w	wait for the result however long it takes
> pcs(8)

mail 1 write and read mail
$ mail [-s subject] [-c copy] [-r from] address ...
$ mail [-H] [-u user | -f file]
Ctrl-D ends a letter. While reading, a number shows that message, h lists them, d deletes, q leaves.
-H	only list the messages
% echo hello | mail -s test root
> postfix(1)

postfix 1 the mail server
$ postfix {start|stop|reload|flush|check|status}
sendmail hands it mail. mailq shows what waits and why, postqueue -f tries again, postconf shows and sets parameters.
% postconf -e inet_interfaces=all
> mail(1)

crm_report 8 gather the logs and the configuration of all nodes
$ crm_report -f time [-t time] [-n nodes | -S] [-d] [name]
It reaches the other nodes by ssh.
-S	only this node
-d	leave a directory, no archive
> sos(1)

sos 1 gather one machine's configuration and state
$ sos report [--batch] [-l] [-o plugins]
The archive is put into /var/tmp.
--batch	ask nothing
-l	list the plugins
> crm_report(8)
`;
