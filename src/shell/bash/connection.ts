import { untilArpExpires } from '../../network/arp-expiry';
import { type Connection, connect } from '../../network/reach';
import { lookup } from '../../network/resolve';
import { connectionFile } from '../connection-file';
import { NullFile, type OpenFile } from '../openfile';
import type { Process } from '../process';

const PATH = /^\/dev\/(tcp|udp)\/([^/]+)\/(\d+)$/;

/** How long the kernel tries to open a TCP connection with the default of six retries. */
const GIVES_UP_MS = 131_000;

const REASONS: Readonly<Record<Exclude<Connection['kind'], 'connected'>, string>> = {
  refused: 'Connection refused',
  timeout: 'Connection timed out',
  'network-unreachable': 'Network is unreachable',
  'no-route': 'No route to host',
  prohibited: 'No route to host',
};

/**
 * bash's own paths: who redirects to /dev/tcp/HOST/PORT connects there, which is how scripts ask whether a port is open.
 * Only web servers answer over such a connection. Null: another path; a text: why it failed.
 */
export async function connectionAt(process: Process, path: string): Promise<OpenFile | string | null> {
  const [, protocol, host = '', port] = PATH.exec(path) ?? [];
  if (protocol !== 'tcp' && protocol !== 'udp') return null;
  const found = lookup(process.world, process.machineName, host);
  if (found.kind !== 'found') {
    const why = found.kind === 'unknown' ? 'Name or service not known' : 'Temporary failure in name resolution';
    await process.stderr.write(`bash: ${host}: ${why}\n`);
    return 'Invalid argument';
  }
  const [address = ''] = found.addresses;
  const state = () => connect(process.world, process.machineName, address, Number(port), protocol);
  let now = state();
  if (protocol === 'udp') return new NullFile();
  if (now.kind === 'timeout') {
    const wait = Math.min(GIVES_UP_MS, untilArpExpires(process.world, process.machineName, address));
    await process.until(() => (state().kind === 'timeout' ? undefined : true), wait);
    now = state();
    if (now.kind === 'timeout' && wait < GIVES_UP_MS) now = { kind: 'no-route' };
  }
  if (now.kind === 'connected') return connectionFile(process, now, address, Number(port));
  await process.stderr.write(`bash: connect: ${REASONS[now.kind]}\n`);
  return REASONS[now.kind];
}
