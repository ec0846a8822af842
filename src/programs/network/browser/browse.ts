import { suppress } from '../../../kernel/expected-errors';
import { entryOf } from '../../../kernel/records';
import { FileError, readFileIfThere } from '../../../machine/files';
import type { HttpResponse } from '../../../network/http';
import { absoluteUrl, hostHeader, isHttp, parseUrl, type Target, urlOf } from '../../../network/url';
import type { Process } from '../../../shell/process';
import type { ProcessTable } from '../../../shell/table';
import { storeFile } from '../../kit/store-file';
import { openConnection, resolve } from '../netutils/client';
import { CookieJar } from '../netutils/cookies';
import { exchange, locationOf } from '../netutils/exchange';
import type { Content, Outcome, Page, Trouble, Visit } from './page';

/** What a browser remembers lies on its machine, so it is undone, saved and shared with the world. */
const COOKIES = '/root/.browser/cookies.txt';
const TRUSTED = '/root/.browser/trusted-sites';

const REQUEST_TIMEOUT_MS = 30_000;
const REDIRECTS_MAX = 20;
const PARTS_MAX = 16;
const PART = /<(?:link\b[^<>]*?\shref|img\b[^<>]*?\ssrc)\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]+))/gi;

export interface Browsing {
  /** Null: it was stopped. */
  readonly outcome: Promise<Outcome | null>;
  stop(): void;
}

/** Has a machine fetch a page. It comes as the simulation runs. */
export function browse(table: ProcessTable, visit: Visit): Browsing {
  const { machine, url } = visit;
  let outcome: Outcome | null = { url, trouble: 'off' };
  if (entryOf(table.runtime.world.machines, machine)?.power !== 'running')
    return { outcome: Promise.resolve(outcome), stop: () => {} };
  const browser = async (process: Process) => {
    const page = await load(process, visit);
    outcome = 'trouble' in page ? page : { ...page, parts: await partsOf(process, page) };
    return 0;
  };
  const credentials = { user: 'root', uid: 0, gid: 0, groups: [0], home: '/root' };
  const process = table.start(['browser', url], browser, { machine, credentials, env: {}, cwd: '/' });
  return {
    outcome: new Promise((done) => process.atEnd.push(() => done(outcome))),
    stop() {
      outcome = null;
      if (process.status === null) process.group.signal('KILL');
    },
  };
}

async function load(process: Process, visit: Omit<Visit, 'machine'>, redirects = 0): Promise<Outcome> {
  const target = parseUrl(visit.url.trim());
  if (!target || !isHttp(target)) return { url: visit.url, trouble: 'address' };
  const url = urlOf(target);
  if (redirects > REDIRECTS_MAX) return { url, trouble: 'redirects' };
  if (visit.trust) remember(process, TRUSTED, `${recall(process, TRUSTED)}${hostHeader(target)}\n`);
  const response = await request(process, target, visit.form);
  if (typeof response === 'string') return { url, trouble: response };
  const location = locationOf(response);
  if (location !== undefined) return load(process, { url: absoluteUrl(location, url) }, redirects + 1);
  const { status, reason, headers, body, server } = response;
  const type = (headers['Content-Type'] ?? headers['Content-type'] ?? 'text/plain').replace(/;.*/, '');
  return { url, status, reason, server, type, body, parts: [] };
}

async function request(
  process: Process,
  target: Target,
  form: string | undefined,
): Promise<(HttpResponse & Pick<Page, 'server'>) | Trouble> {
  const found = await resolve(process, target.host);
  if (found.kind !== 'found') return 'name';
  const address = found.addresses[0] ?? target.host;
  const way = await openConnection(process, address, target.port, 'tcp', REQUEST_TIMEOUT_MS);
  if (way.kind !== 'connected') return way.kind;
  const now = process.world.epoch + process.world.now;
  const jar = new CookieJar(recall(process, COOKIES));
  const response = await exchange(process, way, address, target, {
    method: form === undefined ? 'GET' : 'POST',
    headers: { 'User-Agent': 'Mozilla/5.0 (X11; Linux x86_64)', ...jar.header(target, now) },
    body: form ?? '',
    trusting: recall(process, TRUSTED).split('\n').includes(hostHeader(target)),
    patience: REQUEST_TIMEOUT_MS,
  });
  if (typeof response === 'string') return response;
  jar.take(target, response, now);
  if (response.headers['Set-Cookie']) remember(process, COOKIES, jar.text);
  return { ...response, server: process.world.machines[way.machine] ? way.machine : null };
}

async function partsOf(process: Process, { type, body, url }: Page): Promise<Page['parts']> {
  if (type !== 'text/html') return [];
  const written = new Set([...body.matchAll(PART)].map((match) => match[1] ?? match[2] ?? match[3] ?? ''));
  const parts: [string, Content][] = [];
  for (const reference of [...written].slice(0, PARTS_MAX)) {
    const part = await load(process, { url: absoluteUrl(reference, url) });
    if ('body' in part && part.status === 200) parts.push([reference, { type: part.type, body: part.body }]);
  }
  return parts;
}

const recall = (process: Process, path: string) => readFileIfThere(process.machine, path) ?? '';

function remember(process: Process, path: string, text: string): void {
  // With a full disk a browser goes on, and forgets.
  suppress(FileError, () => storeFile(process, path, text, { mode: 0o600, makeParents: true }));
}
