import {
  appstream,
  binary,
  configFile,
  directory,
  type Package,
  programs,
  unitFile,
} from '../../../machine/packages/package';

const VERSION = '8.0.27-1.el9';

const HANDLER = `DirectoryIndex index.php

<FilesMatch \\.(php|phar)$>
    SetHandler "proxy:unix:/run/php-fpm/www.sock|fcgi://localhost"
</FilesMatch>
`;

const UNIT = `[Unit]
Description=The PHP FastCGI Process Manager
After=syslog.target network.target

[Service]
Type=notify
ExecStart=/usr/sbin/php-fpm --nodaemonize
ExecReload=/bin/kill -USR2 $MAINPID
RuntimeDirectory=php-fpm

[Install]
WantedBy=multi-user.target
`;

const part = (name: string, download: number, summary: string, more: Partial<Package>): Package => ({
  name,
  version: VERSION,
  ...appstream,
  download,
  installed: download * 4,
  summary,
  license: 'PHP',
  source: `php-${VERSION}`,
  requires: ['php-common'],
  ...more,
});

const loading = (...modules: string[]) =>
  modules.map((name) => configFile(`/etc/php.d/20-${name}.ini`, `extension=${name}\n`));

export const packages: readonly Package[] = [
  part('php', 11, 'PHP for web sites', {
    recommends: ['httpd', 'php-cli', 'php-fpm', 'php-mbstring', 'php-opcache', 'php-pdo', 'php-xml'],
  }),
  part('php-common', 667, 'What all parts of PHP share', {
    requires: [],
    provides: ['php-json', 'php-curl'],
    files: [configFile('/etc/php.ini', '[PHP]\ndisplay_errors = Off\n'), directory('/etc/php.d')],
  }),
  part('php-cli', 3100, 'PHP on the command line', { files: programs('/usr/bin', 'php') }),
  part('php-fpm', 1600, 'PHP FastCGI Process Manager', {
    requires: ['php-common', 'httpd-filesystem'],
    files: [
      binary('/usr/sbin/php-fpm'),
      unitFile('php-fpm.service', UNIT),
      // So httpd's unit brings it up, and httpd's resource agent doesn't.
      unitFile('httpd.service.d/php-fpm.conf', '[Unit]\nWants=php-fpm.service\n'),
      configFile('/etc/httpd/conf.d/php.conf', HANDLER),
      configFile('/etc/php-fpm.conf', 'include=/etc/php-fpm.d/*.conf\n'),
      configFile('/etc/php-fpm.d/www.conf', '[www]\nuser = apache\nlisten = /run/php-fpm/www.sock\n'),
      directory('/var/log/php-fpm', { mode: 0o770, owner: 'apache' }),
    ],
  }),
  part('php-mysqlnd', 150, 'MySQL and MariaDB for PHP', {
    requires: ['php-pdo'],
    provides: ['php-mysqli'],
    files: loading('mysqlnd', 'mysqli'),
  }),
  part('php-pgsql', 120, 'PostgreSQL for PHP', { requires: ['php-pdo'], files: loading('pgsql') }),
  ...Object.entries({ gd: 40, intl: 150, mbstring: 470, opcache: 510, pdo: 83, xml: 132 }).map(([name, size]) =>
    part(`php-${name}`, size, `The ${name} module of PHP`, { files: loading(name) }),
  ),
];
