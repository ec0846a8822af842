import { profileOf } from '../../../machine/distribution/profile';
import type { Endpoint } from '../../../servers/frontend/server';
import type { HaproxyConfig } from '../../../servers/haproxy/config';
import type { Requirement } from '../../../servers/httpd/access';
import { type HttpdConfig, readConfig as readHttpd } from '../../../servers/httpd/config';
import { ConfigInputs } from '../../../servers/httpd/config-inputs';
import { HttpdConfigError } from '../../../servers/httpd/syntax';
import type { NginxConfig } from '../../../servers/nginx/config';
import type { Directive } from '../../../servers/nginx/syntax';
import { parsers } from '../parsers/installed';
import { loadedBy, memoryOf } from './daemons';
import { flattened, InvalidConfig, type Program, type Settings } from './program';

const HAPROXY_CFG = '/etc/haproxy/haproxy.cfg';
const NGINX_CONF = '/etc/nginx/nginx.conf';

const endpointText = ({ address, port }: Endpoint) =>
  /^(0\.0\.0\.0|::|\*)?$/.test(address) ? String(port) : `${address}:${port}`;

function requirementText({ needs, require }: Requirement): string {
  const parts = require.map((part) => (typeof part === 'string' ? part : `(${requirementText(part)})`));
  return (needs === 'none' ? 'none of ' : '') + parts.join(needs === 'all' ? ' and ' : ' or ');
}

function* httpdSettings({ listen, user, serverName, host, virtual, sections }: HttpdConfig): Settings {
  yield* flattened({ Listen: listen.map(endpointText), User: user, ServerName: serverName });

  for (const each of [host, ...virtual]) {
    const settings = {
      DocumentRoot: each.documentRoot,
      DirectoryIndex: each.directoryIndex,
      Alias: each.aliases.flat(),
      ProxyPass: each.proxies?.flat(),
    };
    yield* flattened(settings, each === host ? '' : (each.names[0] ?? each.address ?? '*'));
  }

  for (const { path, handler, access } of sections) {
    if (handler) yield [`SetHandler for ${path}`, handler];
    if (access) yield [`Require for ${path}`, requirementText(access)];
  }
}

const httpd: Program = {
  name: 'httpd',
  paths: ['/etc/httpd', '/etc/apache2'],
  error: InvalidConfig,
  written(machine) {
    const { config, root, pidFile } = profileOf(machine).httpd;
    try {
      // A cluster mounts the document root only on the active node.
      return httpdSettings(
        readHttpd(new ConfigInputs(machine), config, { root, pidFile, defines: [], skipsDocumentRootCheck: true }),
      );
    } catch (error) {
      if (!(error instanceof HttpdConfigError)) throw error;
      throw new InvalidConfig(error.at ? `${error.at.file}:${error.at.line}: ${error.message}` : error.message);
    }
  },
  memory: (machine) => memoryOf(machine, 'httpd'),
  loaded: (machine) => httpdSettings(loadedBy(machine, 'httpd')),
};

function* haproxySettings({ proxies }: HaproxyConfig): Settings {
  for (const { name, binds, mode, balance, defaultBackend, servers } of proxies) {
    yield* flattened({ bind: binds.map(endpointText), default_backend: defaultBackend }, name);
    for (const server of servers)
      yield [`${name}/server ${server.name}`, `${endpointText(server)}${server.check ? ' check' : ''}`];
    yield* flattened({ mode, balance }, name);
  }
}

const haproxy: Program = {
  name: 'haproxy',
  paths: [HAPROXY_CFG],
  get error() {
    return parsers().haproxy.error;
  },
  written: (machine, world) => haproxySettings(parsers().haproxy.readConfig(world, machine, HAPROXY_CFG)),
  memory: (machine) => memoryOf(machine, 'haproxy'),
  loaded: (machine) => haproxySettings(loadedBy(machine, 'haproxy')),
};

function* nginxSettings(directives: readonly Directive[], within = ''): Settings {
  for (const { name, values, block } of directives)
    if (block) yield* nginxSettings(block, `${within}${[name, ...values].join(' ')} > `);
    else yield [within + name, values.join(' ') || 'on'];
}

const nginx: Program = {
  name: 'nginx',
  paths: [NGINX_CONF, '/etc/nginx/conf.d', '/etc/nginx/default.d'],
  get error() {
    return parsers().nginx.error;
  },
  written: (machine, world) => nginxSettings(parsers().nginx.readConfig(world, machine, NGINX_CONF).http),
  memory: (machine) => memoryOf(machine, 'nginx'),
  loaded: (machine) => nginxSettings(loadedBy<NginxConfig>(machine, 'nginx').http),
};

export const WEB_PROGRAMS = [httpd, haproxy, nginx];
