import { readFileIfThere } from '../../machine/files';
import { type Frontend, StartError } from '../frontend/server';
import { startChecks } from './checks';
import { alert, type HaproxyConfig, readConfig } from './config';
import { structureProblems } from './structure';

export const haproxyServer: Frontend<HaproxyConfig> = {
  name: 'haproxy',
  defaultPath: '/etc/haproxy/haproxy.cfg',
  pathOption: / -f (\S+)/,
  read(world, machine, path) {
    const config = readConfig(world, machine, path);
    const problems = structureProblems(path, readFileIfThere(machine, path) ?? '', config);
    if (problems.length === 0) return config;

    const lines = [...problems, 'Fatal errors found in configuration.'];
    throw new StartError(lines.map((line) => alert(machine, `config : ${line}`)).join('\n'));
  },
  bindError({ proxies }, endpoint, errno) {
    const proxy = proxies.find(({ binds }) => binds.includes(endpoint));
    const reason = errno === 98 ? 'Address already in use' : 'Cannot assign requested address';
    return `[ALERT]    : Starting ${proxy?.kind === 'listen' ? 'proxy' : 'frontend'} ${proxy?.name}: cannot bind socket (${reason}) [${endpoint.address}:${endpoint.port}]
[ALERT]    : [/usr/sbin/haproxy.main()] Some protocols failed to start their listeners! Exiting.`;
  },
  started: startChecks,
};
