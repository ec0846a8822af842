/** Pages of what web sites need, in the short form that page.ts reads. */
export const webPages = `php 1 run a PHP script
$ php [-l] [file | -r code]
Under httpd it is php-fpm that runs scripts. Their errors are in /var/log/php-fpm/www-error.log.
-l	check the syntax only
-m	list the modules
-r CODE	run this
% php -l wp-config.php

setsebool 8 allow or forbid something in the SELinux policy
$ setsebool [-P] boolean value
-P	also after the next boot
% setsebool -P httpd_can_network_connect_db on
> getsebool(8)

getsebool 8 show booleans of the SELinux policy
$ getsebool [-a] [boolean]
-a	all of them
> setsebool(8)

semanage 8 say which SELinux labels files should have
$ semanage fcontext {-a|-m|-d|-l} [-t type] [pattern]
It adds, modifies, deletes or lists rules, and changes no file.
% semanage fcontext -a -t mysqld_db_t '/wp/mysql(/.*)?'
> restorecon(8)

restorecon 8 give files the SELinux labels that they should have
$ restorecon [-nRv] path ...
Here labels are kept, but no access is refused because of one.
-R	with all that is below
-n	change nothing
-v	name each change
> semanage(8)
`;
