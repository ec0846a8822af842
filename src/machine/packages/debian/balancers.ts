import { configFile, directory, program, unitFile } from '../package';
import { type DebianEntries, initScript } from './entry';

const HAPROXY_CONFIG = `global
\tlog /dev/log\tlocal0
\tchroot /var/lib/haproxy
\tstats socket /run/haproxy/admin.sock mode 660 level admin
\tuser haproxy
\tgroup haproxy
\tdaemon

defaults
\tlog\tglobal
\tmode\thttp
\toption\thttplog
\toption\tdontlognull
\ttimeout connect 5000
\ttimeout client  50000
\ttimeout server  50000
`;

const HAPROXY_UNIT = `[Unit]
Description=HAProxy Load Balancer
After=network-online.target
Wants=network-online.target

[Service]
EnvironmentFile=-/etc/default/haproxy
Environment="CONFIG=/etc/haproxy/haproxy.cfg" "PIDFILE=/run/haproxy.pid"
ExecStart=/usr/sbin/haproxy -Ws -f $CONFIG -p $PIDFILE $EXTRAOPTS
ExecReload=/usr/sbin/haproxy -f $CONFIG -c -q $EXTRAOPTS
ExecReload=/bin/kill -USR2 $MAINPID
KillMode=mixed
Type=notify

[Install]
WantedBy=multi-user.target
`;

const REASONS = {
  400: 'Bad request',
  403: 'Forbidden',
  408: 'Request Time-out',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Time-out',
};

const ERROR_PAGES = Object.entries(REASONS).map(([status, reason]) =>
  configFile(
    `/etc/haproxy/errors/${status}.http`,
    `HTTP/1.0 ${status} ${reason}\r\n\r\n<h1>${status} ${reason}</h1>\n`,
  ),
);

export const BALANCERS: DebianEntries = {
  haproxy: {
    from: ['haproxy'],
    without: ['haproxy.service'],
    files: [
      configFile('/etc/haproxy/haproxy.cfg', HAPROXY_CONFIG),
      ...ERROR_PAGES,
      initScript('haproxy'),
      unitFile('haproxy.service', HAPROXY_UNIT),
    ],
    starts: ['haproxy.service'],
    suggests: ['vim-haproxy', 'haproxy-doc'],
    purgesUsers: true,
  },
  keepalived: {
    summary: 'Moves addresses between machines with VRRP',
    recommends: ['ipvsadm'],
    triggers: ['dbus'],
    starts: ['keepalived.service'],
    files: [
      initScript('keepalived'),
      program('/usr/sbin/keepalived', 'keepalived'),
      directory('/etc/keepalived'),
      configFile('/etc/default/keepalived', 'DAEMON_ARGS=""\n'),
      unitFile(
        'keepalived.service',
        '[Unit]\nDescription=Keepalive Daemon (LVS and VRRP)\nAfter=network-online.target\nWants=network-online.target\nConditionFileNotEmpty=/etc/keepalived/keepalived.conf\n\n[Service]\nType=notify\nEnvironmentFile=-/etc/default/keepalived\nExecStart=/usr/sbin/keepalived --dont-fork $DAEMON_ARGS\nExecReload=/bin/kill -HUP $MAINPID\n\n[Install]\nWantedBy=multi-user.target\n',
      ),
    ],
  },
};
