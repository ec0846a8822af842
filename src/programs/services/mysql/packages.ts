import {
  configFile,
  directory,
  type Package,
  program,
  programs,
  symlink,
  unitFile,
} from '../../../machine/packages/package';

const appstream = { architecture: 'x86_64', repository: 'appstream', license: 'GPLv2' } as const;
const mariadb = { ...appstream, version: '3:10.5.16-2.el9' };
const mysql = { ...appstream, version: '8.0.32-1.el9' };
const users = [
  { name: 'mysql', uid: 27, group: 'mysql', comment: 'MySQL Server', home: '/var/lib/mysql', shell: '/sbin/nologin' },
];
const own = { owner: 'mysql', group: 'mysql' };

const MY_CNF = `# The files of the directory below are read in the order of their names, and the last setting counts.
[client-server]

!includedir /etc/my.cnf.d
`;

const serverConfig = (log: string, pid: string) => `# Read when the server starts.
[mysqld]
datadir=/var/lib/mysql
socket=/var/lib/mysql/mysql.sock
log-error=/var/log/${log}
pid-file=/run/${pid}/${pid}.pid
#bind-address=0.0.0.0
`;

const unit = (name: string, description: string, binary: string, restart: string, aliases = '') =>
  unitFile(
    `${name}.service`,
    `[Unit]
Description=${description} database server
After=network.target

[Service]
Type=notify
User=mysql
Group=mysql
RuntimeDirectory=${name}
RuntimeDirectoryPreserve=yes
ExecStart=/usr/libexec/${binary} --basedir=/usr $MYSQLD_OPTS
${restart}
TimeoutSec=300

[Install]
WantedBy=multi-user.target
${aliases}`,
  );

/** MariaDB's programs have its own names too. */
const twins = (names: Readonly<Record<string, string>>) =>
  Object.entries(names).flatMap(([old, name]) => [program(`/usr/bin/${name}`, old), symlink(`/usr/bin/${old}`, name)]);

export const packages: readonly Package[] = [
  {
    ...appstream,
    name: 'mariadb-connector-c-config',
    version: '3.2.6-1.el9',
    architecture: 'noarch',
    download: 11,
    installed: 1,
    summary: 'Option files that MariaDB and MySQL share',
    files: [configFile('/etc/my.cnf', MY_CNF), configFile('/etc/my.cnf.d/client.cnf', '[client]\n')],
  },
  {
    ...mariadb,
    name: 'mariadb',
    download: 1640,
    installed: 18_400,
    summary: 'MariaDB client programs',
    requires: ['mariadb-connector-c-config'],
    conflicts: ['mysql'],
    files: twins({ mysql: 'mariadb', mysqladmin: 'mariadb-admin', mysqldump: 'mariadb-dump' }),
  },
  {
    ...mariadb,
    name: 'mariadb-server',
    download: 9630,
    installed: 63_500,
    summary: 'The MariaDB server',
    requires: ['mariadb'],
    conflicts: ['mysql-server'],
    users,
    files: [
      program('/usr/libexec/mariadbd', 'mysqld'),
      ...['libexec/mysqld', 'sbin/mysqld', 'sbin/mariadbd'].map((path) =>
        symlink(`/usr/${path}`, '/usr/libexec/mariadbd'),
      ),
      ...twins({
        mysqld_safe: 'mariadbd-safe',
        mysql_install_db: 'mariadb-install-db',
        mysql_secure_installation: 'mariadb-secure-installation',
      }),
      configFile('/etc/my.cnf.d/mariadb-server.cnf', serverConfig('mariadb/mariadb.log', 'mariadb')),
      directory('/var/lib/mysql', own),
      directory('/var/log/mariadb', { ...own, mode: 0o750 }),
      directory('/run/mariadb', own),
      unit(
        'mariadb',
        'MariaDB 10.5',
        'mariadbd',
        'Restart=on-abort\nRestartSec=5s',
        'Alias=mysql.service\nAlias=mysqld.service\n',
      ),
    ],
  },
  {
    ...mysql,
    name: 'mysql',
    download: 2870,
    installed: 61_400,
    summary: 'MySQL client programs',
    requires: ['mariadb-connector-c-config'],
    conflicts: ['mariadb'],
    files: programs('/usr/bin', 'mysql mysqladmin mysqldump'),
  },
  {
    ...mysql,
    name: 'mysql-server',
    download: 17_400,
    installed: 112_000,
    summary: 'The MySQL server',
    requires: ['mysql'],
    conflicts: ['mariadb-server'],
    users,
    files: [
      ...programs('/usr/libexec', 'mysqld'),
      symlink('/usr/sbin/mysqld', '/usr/libexec/mysqld'),
      ...programs('/usr/bin', 'mysql_secure_installation'),
      configFile('/etc/my.cnf.d/mysql-server.cnf', serverConfig('mysql/mysqld.log', 'mysqld')),
      directory('/var/lib/mysql', own),
      directory('/var/log/mysql', { ...own, mode: 0o750 }),
      directory('/run/mysqld', own),
      unit('mysqld', 'MySQL 8.0', 'mysqld', 'Restart=on-failure\nRestartPreventExitStatus=1'),
    ],
  },
];
