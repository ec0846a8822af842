/** Fetches a page, and expects to get the same one from then on. */

import { recover } from '../../kernel/expected-errors';
import { Kernel } from '../../kernel/kernel';
import { entryOf } from '../../kernel/records';
import { peekInode, readFileIfThere } from '../../machine/files';
import { AUDIT_LOG } from '../../machine/selinux/audit-log';
import type { Content, NoReply, Probe, ServiceClient, Target } from '../../network/clients';
import { responderOf } from '../../network/http';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { StalledError } from '../sql/errors';
import { siteMap } from './site-map';

const DOCUMENT_ROOTS = ['/var/www/html', '/usr/share/nginx/html'];
/** How many files of a document root are tried when there is no start page. */
const FILES_MAX = 3;

const probe: Probe = {
  paths: DOCUMENT_ROOTS,
  pages: siteMap,
  request(world, target, source, expected) {
    if (expected && expected.status < 400) return get(world, target, source, expected.path);
    const start = get(world, target, source, '/');
    if (typeof start === 'string' || start.status < 400 || start.status >= 500 || start.isDenied) return start;
    let forbidden: string | undefined;
    for (const path of pagesOf(target)) {
      const page = get(world, target, source, path);
      if (typeof page === 'string') continue;
      if (page.status === 200 || page.isDenied) return page;
      if (page.status === 403) forbidden ??= path;
    }
    return { ...start, ...(forbidden && { forbidden }) };
  },
  check({ path, status, text, isDenied }, expected, address, port) {
    const host = address.includes(':') ? `[${address}]:${port}` : port === 80 ? address : `${address}:${port}`;
    const url = `http://${host}${path}`;
    const hasHadPage = expected !== undefined && expected.status < 400;
    // A server without any page answers 403 or 404, and works as well as it ever did.
    if (status >= (hasHadPage || isDenied ? 400 : 500)) return { kind: 'http-error', url, status };
    return hasHadPage && expected.text !== text ? { kind: 'other-content', url } : null;
  },
};

/** A guest's web server shows on its node as this process, and has a client of its own. */
export const GUEST_PROCESS = 'qemu-kvm';

export const httpClient: ServiceClient = {
  speaksTo: ({ process }) => process !== GUEST_PROCESS && !!responderOf(process)?.respond,
  probe,
};

function get(
  world: World,
  { server, socket, address }: Required<Target>,
  client: string,
  path: string,
): Content | NoReply {
  const { respond, isTls: tls = false } = responderOf(socket.process) ?? {};
  const request = {
    method: 'GET',
    host: address,
    path,
    headers: {},
    body: '',
    address,
    port: socket.port,
    client,
    tls,
  };
  const auditLog = (machine: Machine | undefined) => machine && readFileIfThere(machine, AUDIT_LOG);
  return recover<Content | NoReply>(StalledError, 'silent', () =>
    new Kernel(world, {}).transact((draft): Content | NoReply => {
      const response = respond?.(draft, server.name, request);
      if (!response) return 'closed';
      const { status, body } = response;
      const isDenied = status === 403 && auditLog(entryOf(draft.machines, server.name)) !== auditLog(server);
      // Where customers order, the page changes with each order, and they judge it themselves.
      return { path, status, text: world.shop ? '' : withoutNames(world, body), ...(isDenied && { isDenied }) };
    }),
  );
}

/** Nodes often serve pages that differ only in the node's name or number, or in a time. */
function withoutNames({ machines }: World, body: string): string {
  const names = Object.values(machines).flatMap(({ hostname, name }) => [hostname, hostname.replace(/\..*/, ''), name]);
  return names.reduce((text, name) => text.replaceAll(name.toLowerCase(), ''), body.toLowerCase()).replace(/\d+/g, '');
}

function pagesOf({ server, directories }: Target): string[] {
  const roots = [...DOCUMENT_ROOTS, ...directories.flatMap((top) => [top, `${top}/html`])];
  const names = roots.flatMap((root) => {
    const directory = peekInode(server, root);
    const entries = directory?.kind === 'directory' ? Object.entries(directory.entries) : [];
    return entries.flatMap(([name, { kind }]) => (kind === 'file' && /^\w[\w.-]*$/.test(name) ? `/${name}` : []));
  });
  return [...new Set(names)].slice(0, FILES_MAX);
}
