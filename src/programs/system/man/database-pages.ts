/** Pages of the databases, in the short form that page.ts reads. */
export const databasePages = `mysql 1 send SQL to MariaDB or MySQL
$ mysql [-h host] [-u user] [-p[password]] [-e statements] [database]
The host localhost means the Unix socket; any other goes over TCP and needs an account for the client's host.
-e SQL	run this and end
-p	ask for the password; one that is given has no blank before it
-N	no headings
% mysql -h 192.168.90.210 -u app -p -e 'SELECT @@hostname'
> mysqladmin(1), mysqldump(1)

mysqladmin 1 ask after a MariaDB or MySQL server
$ mysqladmin [-h host] [-u user] [-p[password]] command ...
ping	status 0 if the server answers, even with a refusal
status	how long it has run
create NAME	make a database
password NEW	set the own password
shutdown	end the server
> mysql(1)

mysqldump 1 write databases as SQL
$ mysqldump [options] database [table ...]
mysql reads the result back.
-B	the operands are databases, and the dump makes them
-A	all databases, with the accounts
% mysqldump -B shop > shop.sql
> mysql(1)

psql 1 send SQL to PostgreSQL
$ psql [-h host] [-U role] [-c command] [-f file] [database]
pg_hba.conf decides who gets in. At first only the system's user postgres does.
-l	list the databases
-At	only the values
% su - postgres -c psql
> pg_isready(1), pg_dump(1)

pg_isready 1 ask whether a PostgreSQL server answers
$ pg_isready [-h host] [-p port] [-t seconds]
The exit status is 0 if it does, and 2 if it doesn't. No account is needed.
> psql(1)

pg_dump 1 write a PostgreSQL database as SQL
$ pg_dump [-t table] [-f file] database
psql reads the result back. pg_dumpall writes all databases and the roles.
> psql(1)

pg_ctl 1 start and stop a PostgreSQL server
$ pg_ctl -D datadir [-l logfile] start|stop|restart|reload|status
It is run by the owner of the data directory. A reload is enough for pg_hba.conf; listen_addresses needs a restart.
> postgresql-setup(1)

postgresql-setup 1 fill PostgreSQL's data directory
$ postgresql-setup --initdb
It runs initdb for the PGDATA of postgresql.service. A shared volume is mounted first, and filled from one node only.
> pg_ctl(1)`;
