/** One request of a client, and whether the answer is right. It leaves no trace in the world. */
import { Kernel } from '../../kernel/kernel';
import { peekInode, readFileIfThere } from '../../machine/files';
import { AUDIT_LOG } from '../../machine/selinux/audit-log';
import { responderOf } from '../../network/http';
import { type Arrival, connect, ping } from '../../network/reach';
import { listenerAt } from '../../network/sockets';
import { exportsFor, exportTable } from '../../servers/nfs/access';
import { StalledError } from '../../servers/sql/errors';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { endpointText } from './messages';
import type { Problem } from './problem';
import { directoriesOf, type Service } from './services';

/** Where a client finds a service. */
export interface Endpoint {
  readonly service: string;
  /** The machine that the client runs on. */
  readonly client: string;
  readonly address: string;
  /** Null if the client can only ping. */
  readonly port: number | null;
}

/** What a server gave its client: a web page, or the list of an NFS server's exports. */
interface Content {
  readonly path: string;
  readonly status: number;
  readonly text: string;
  /** There is such a page, but SELinux keeps the server from it. */
  readonly isDenied?: true;
}

export interface Answer extends Endpoint {
  /** The machine that accepted the connection. */
  readonly machine: string | null;
  readonly problem: Problem | null;
  /** What a right answer looks like. Absent until there has been one. */
  readonly expected?: Content;
  /** The latest content, and what it came from. */
  readonly seen?: { readonly content: Content; readonly machine: string; readonly mounts: Machine['mounts'] };
}

const NFS_PORT = 2049;
export const DOCUMENT_ROOTS = ['/var/www/html', '/usr/share/nginx/html'];
/** How many files of a document root are tried when there is no start page. */
const FILES_MAX = 3;

/** `before` is the previous answer of the same endpoint. `services` tell where a web server's pages may lie. */
export function ask(world: World, endpoint: Endpoint, services: readonly Service[], before?: Answer): Answer {
  const { service, client, address, port } = endpoint;
  const known = { service, client, address, port, expected: before?.expected, seen: before?.seen };
  const silence = (how: Extract<Problem, { kind: 'no-answer' }>['how'], machine: string | null = null): Answer => ({
    ...known,
    machine,
    problem: { kind: 'no-answer', address, port, how },
  });
  const way = port === null ? ping(world, client, address) : connect(world, client, address, port, 'tcp');
  if (way.kind !== 'connected') return silence(way.kind);
  const machine = world.machines[way.machine];
  if (!machine) return silence('timeout');
  const content = port === null ? undefined : contentOf(world, machine, way, { ...known, port }, services);
  if (content === null) return silence('silent', machine.name);
  if (content === undefined) return { ...known, machine: machine.name, problem: null };

  const seen = { content, machine: machine.name, mounts: machine.mounts };
  // Whoever changes a page where it is being served means that change.
  const isEdit =
    before?.seen?.machine === machine.name &&
    before.seen.mounts === machine.mounts &&
    before.seen.content.text !== content.text &&
    content.status < 400;
  const expected = isEdit ? content : known.expected;
  const problem = flawOf(content, expected, endpoint, machine.name);
  return { ...known, machine: machine.name, problem, seen, expected: problem ? expected : content };
}

function flawOf(content: Content, expected: Content | undefined, endpoint: Endpoint, machine: string): Problem | null {
  const { address, port } = endpoint;
  if (port === NFS_PORT) {
    const offered = content.text.split('\n');
    const hasAll = (expected?.text.split('\n') ?? []).every((path) => path === '' || offered.includes(path));
    return content.status < 400 && hasAll ? null : { kind: 'no-export', machine, address };
  }
  const url = `http://${port === 80 && !address.includes(':') ? address : endpointText(address, port)}${content.path}`;
  const hasHadPage = expected !== undefined && expected.status < 400;
  // A server without any page answers 403 or 404, and works as well as it ever did.
  if (content.status >= (hasHadPage || content.isDenied ? 400 : 500))
    return { kind: 'http-error', machine, url, status: content.status };
  return hasHadPage && expected.text !== content.text ? { kind: 'other-content', machine, url } : null;
}

/** Null if the server says nothing; undefined if the client doesn't speak its protocol, and only connects. */
function contentOf(
  world: World,
  machine: Machine,
  way: Arrival,
  known: Endpoint & { readonly port: number; readonly expected?: Content },
  services: readonly Service[],
): Content | null | undefined {
  const { address, port } = way.redirected ?? known;
  const socket = listenerAt(machine, address, port, 'tcp');
  if (!socket) return undefined;
  if (machine.processes[socket.pid]?.state === 'T') return null;
  if (known.port === NFS_PORT) return exportsOf(world, machine);
  const server = responderOf(socket.process);
  const respond = server?.respond;
  if (!respond) return undefined;
  const get = (path: string): Content | null => {
    const request = { method: 'GET', host: address, path, headers: {}, body: '', address, port, client: way.source };
    try {
      return new Kernel(world, {}).transact((draft) => {
        const response = respond(draft, machine.name, { ...request, tls: server.isTls ?? false });
        if (!response) return null;
        const log = (each: Machine | undefined) => each && readFileIfThere(each, AUDIT_LOG);
        const isDenied = response.status === 403 && log(draft.machines[machine.name]) !== log(machine);
        return {
          path,
          status: response.status,
          text: withoutNames(world, response.body),
          ...(isDenied && { isDenied }),
        };
      });
    } catch (error) {
      if (error instanceof StalledError) return null;
      throw error;
    }
  };
  if (known.expected && known.expected.status < 400) return get(known.expected.path);
  const start = get('/');
  if (!start || start.status < 400 || start.status >= 500 || start.isDenied) return start;
  for (const path of pagesOn(machine, services)) {
    const page = get(path);
    if (page?.status === 200 || page?.isDenied) return page;
  }
  return start;
}

/** Nodes often serve pages that differ only in the node's name or number, or in a time. */
function withoutNames({ machines }: World, body: string): string {
  const names = Object.values(machines).flatMap(({ hostname, name }) => [hostname, hostname.replace(/\..*/, ''), name]);
  return names.reduce((text, name) => text.replaceAll(name.toLowerCase(), ''), body.toLowerCase()).replace(/\d+/g, '');
}

function pagesOn(machine: Machine, services: readonly Service[]): string[] {
  const roots = [...DOCUMENT_ROOTS, ...services.flatMap(directoriesOf).flatMap((top) => [top, `${top}/html`])];
  const names = roots.flatMap((root) => {
    const directory = peekInode(machine, root);
    const entries = directory?.kind === 'directory' ? Object.entries(directory.entries) : [];
    return entries.flatMap(([name, { kind }]) => (kind === 'file' && /^\w[\w.-]*$/.test(name) ? `/${name}` : []));
  });
  return [...new Set(names)].slice(0, FILES_MAX);
}

/** The exports that some other machine may mount. Which machines are meant to is not for the judge to say. */
function exportsOf(world: World, server: Machine): Content {
  const sources = Object.values(world.machines).flatMap(({ name, network }) =>
    name === server.name ? [] : network.nics.flatMap(({ addresses }) => addresses.map(({ address }) => address)),
  );
  const exported = new Set(exportTable(server).map(({ path }) => path));
  const paths = new Set<string>();
  for (const source of sources.filter((address) => !/^(127\.|::1$|fe80:)/.test(address))) {
    if (paths.size === exported.size) break;
    for (const { path } of exportsFor(world, server, source)) paths.add(path);
  }
  // A server that has no export yet has nothing to refuse.
  if (exported.size === 0) return { path: '/', status: 200, text: '' };
  return { path: '/', status: paths.size > 0 ? 200 : 403, text: [...paths].sort().join('\n') };
}
