import { holdLogs } from '../../machine/held-files';
import type { Frontend } from '../frontend/server';
import { type NginxConfig, readConfig } from './config';
import { checkSocketOptions } from './socket-options';

export const nginxServer: Frontend<NginxConfig> = {
  name: 'nginx',
  defaultPath: '/etc/nginx/nginx.conf',
  pathOption: / -c ?(\S+)/,
  read(world, machine, path) {
    const config = readConfig(world, machine, path);
    checkSocketOptions(config);
    return config;
  },
  started: (world, machine, pid) =>
    holdLogs(world, machine, pid, ['/var/log/nginx/error.log', '/var/log/nginx/access.log']),
  bindError: (_config, { address, port }, errno) =>
    `nginx: [emerg] bind() to ${address.includes(':') ? `[${address}]` : address}:${port} failed (${errno}: ${errno === 98 ? 'Address already in use' : 'Cannot assign requested address'})`,
};
