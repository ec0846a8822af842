import { configFile, directory, type Package, program, unitFile } from '../../../machine/packages/package';

const appstream = { architecture: 'x86_64', repository: 'appstream' } as const;

/** What the repositories offer beside the families of programs: it can be installed, and nothing of it is simulated. */
export const packages: readonly Package[] = [
  {
    ...appstream,
    name: 'nginx',
    version: '1:1.20.1-14.el9',
    download: 40,
    installed: 160,
    summary: 'A high performance web server and reverse proxy server',
    license: 'BSD',
    groups: [{ name: 'nginx', gid: 987 }],
    users: [
      {
        name: 'nginx',
        uid: 988,
        group: 'nginx',
        comment: 'Nginx web server',
        home: '/var/lib/nginx',
        shell: '/sbin/nologin',
      },
    ],
    files: [
      program('/usr/sbin/nginx', 'nginx'),
      directory('/etc/nginx'),
      directory('/etc/nginx/conf.d'),
      directory('/usr/share/nginx/html'),
      configFile(
        '/etc/nginx/nginx.conf',
        'user nginx;\nworker_processes auto;\nerror_log /var/log/nginx/error.log;\npid /run/nginx.pid;\nevents {\n    worker_connections 1024;\n}\nhttp {\n    server {\n        listen       80;\n        server_name  _;\n        root         /usr/share/nginx/html;\n    }\n}\n',
      ),
      unitFile(
        'nginx.service',
        '[Unit]\nDescription=The nginx HTTP and reverse proxy server\nAfter=network-online.target remote-fs.target nss-lookup.target\nWants=network-online.target\n\n[Service]\nType=forking\nPIDFile=/run/nginx.pid\nExecStartPre=/usr/bin/rm -f /run/nginx.pid\nExecStartPre=/usr/sbin/nginx -t\nExecStart=/usr/sbin/nginx\nExecReload=/usr/sbin/nginx -s reload\nKillSignal=SIGQUIT\nTimeoutStopSec=5\nKillMode=mixed\nPrivateTmp=true\n\n[Install]\nWantedBy=multi-user.target\n',
      ),
    ],
  },
];
