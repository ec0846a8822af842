/** Chooses among virtual hosts: by address and port first, and only then by name. */
import type { HttpRequest } from '../../network/http';
import { fnmatch } from '../../shell/fnmatch';
import type { Host, HttpdConfig } from './config';

/** Gives the addresses of a host name. */
type Resolver = (name: string) => readonly string[];

const ANY = '*';
const ANY_ADDRESS = /^(\*|_default_|0\.0\.0\.0|::)$/;

/** The `ADDRESS:PORT` pairs of a `<VirtualHost>`. Without a port, it stands for all. */
function socketsOf({ address }: Host, resolve: Resolver): string[] {
  return (address ?? '').split(' ').flatMap((word) => {
    const [, name = ANY, port = ANY] = /^\[?(.*?)\]?(?::(\d+|\*))?$/.exec(word) ?? [];
    if (ANY_ADDRESS.test(name)) return `${ANY}:${port}`;

    const addresses = /^[\d.]+$|:/.test(name) ? [name] : resolve(name);
    return addresses.map((each) => `${each}:${port}`);
  });
}

function hostsBySocket({ virtual }: HttpdConfig, resolve: Resolver): Map<string, Host[]> {
  const pairs = virtual.flatMap((host) => socketsOf(host, resolve).map((socket) => ({ socket, host })));
  const groups = [...Map.groupBy(pairs, ({ socket }) => socket)];
  return new Map(groups.map(([socket, own]) => [socket, own.map(({ host }) => host)]));
}

/** Of the hosts whose address fits best, the one with the requested name, else the first. Without any, the main server. */
export function chooseHost(config: HttpdConfig, request: HttpRequest, resolve: Resolver): Host {
  const { address, port } = request;
  const hosts = hostsBySocket(config, resolve);
  const sockets = [`${address}:${port}`, `${address}:${ANY}`, `${ANY}:${port}`, `${ANY}:${ANY}`];
  return byName(config, request, sockets.map((socket) => hosts.get(socket)).find(Boolean) ?? []);
}

function byName(config: HttpdConfig, request: HttpRequest, here: readonly Host[]): Host {
  const name = request.host.replace(/:\d+$/, '').toLowerCase();
  return here.find(({ names }) => names.some((own) => fnmatch(own.toLowerCase(), name))) ?? here[0] ?? config.host;
}

/** The lines of `httpd -S`. */
export function listHosts(config: HttpdConfig, hostname: string, resolve: Resolver): string[] {
  const described = ({ names, place }: Host) => `${names[0] ?? config.serverName ?? hostname} (${place})`;
  const aliases = ({ names }: Host) =>
    names.slice(1).map((name) => `${' '.repeat(17)}${/[*?]/.test(name) ? 'wild alias' : 'alias'} ${name}`);

  const groups = [...hostsBySocket(config, resolve)];
  const wildcardsLast = groups.toSorted(([a], [b]) => Number(a.startsWith(ANY)) - Number(b.startsWith(ANY)));

  return wildcardsLast.flatMap(([socket, hosts]) => {
    const [first = config.host] = hosts;
    if (hosts.length === 1) return `${socket.padEnd(22)} ${described(first)}`;

    const port = socket.replace(/.*:/, '');
    return [
      `${socket.padEnd(22)} is a NameVirtualHost`,
      `         default server ${described(first)}`,
      ...hosts.flatMap((host) => [`         port ${port} namevhost ${described(host)}`, ...aliases(host)]),
    ];
  });
}
