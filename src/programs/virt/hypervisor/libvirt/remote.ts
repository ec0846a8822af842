/** The ways to a libvirtd on another machine. */

import { exists } from '../../../../machine/files';
import { CONNECT_ERRORS, connect, type Failure } from '../../../../network/reach';
import { lookup } from '../../../../network/resolve';
import type { Process } from '../../../../shell/process';
import { connectionAttempt } from '../attempts';
import { LibvirtError, notSimulated } from './errors';

const SOCKET = '/var/run/libvirt/libvirt-sock';
export const NO_SOCKET = `Failed to connect socket to '${SOCKET}': No such file or directory`;

const AUTHORITY = '/etc/pki/CA/cacert.pem';
const TCP_PORT = 16509;
const FAILS_AFTER_MS: Partial<Record<Failure['kind'], number>> = { timeout: 127_000, 'no-route': 3000 };

export interface Remote {
  readonly machine: string;
  readonly host: string;
  readonly port: number;
}

/** Opens a TCP connection from a machine, while `process` waits. Throws LibvirtError. */
export async function dial(process: Process, from: string, host: string, port: number): Promise<{ address: string }> {
  process.announce(connectionAttempt(from, host, port));
  const found = lookup(process.world, from, host);
  const address = found.kind === 'found' ? found.addresses[0] : undefined;
  if (address === undefined) {
    const reason = found.kind === 'unknown' ? 'Name or service not known' : 'Temporary failure in name resolution';
    throw new LibvirtError(`Unable to resolve address '${host}' service '${port}': ${reason}`);
  }

  const way = connect(process.world, from, address, port, 'tcp');
  if (way.kind === 'connected') return { address };
  await process.sleep(FAILS_AFTER_MS[way.kind] ?? 1);
  throw new LibvirtError(`unable to connect to server at '${host}:${port}': ${CONNECT_ERRORS[way.kind]}`);
}

/** `authority` is `[USER@]HOST[:PORT]`, and `query` has the URI's parameters. Throws LibvirtError. */
export async function reachRemote(
  process: Process,
  transport: string,
  authority: string,
  query: string,
  readOnly: boolean,
): Promise<Remote> {
  const [target = '', port] = authority.split(':');
  const host = target.replace(/.*@/, '');
  if (transport === 'tcp') await dial(process, process.machineName, host, Number(port ?? TCP_PORT));
  if (transport === 'tls' && !exists(process.machine, AUTHORITY))
    throw new LibvirtError(`Cannot read CA certificate '${AUTHORITY}': No such file or directory`);
  if (transport !== 'ssh') throw notSimulated(`the transport ${transport}`);

  // The boot id tells which machine ssh has ended up on, whatever its configuration made of the name.
  const script = `cat /proc/sys/kernel/random/boot_id; virsh -q ${readOnly ? '-r ' : ''}-c qemu:///system uri`;
  const options = [...(port ? ['-p', port] : []), ...sshOptions(new URLSearchParams(query))];
  const { status, stdout, stderr } = await process.capture(['ssh', '-n', ...options, target, script]);
  if (status === 255) throw new LibvirtError(`Cannot recv data: ${stderr.trim()}: Connection reset by peer`);

  const machine = Object.values(process.world.machines).find(({ bootId }) =>
    stdout.replaceAll('-', '').includes(bootId),
  );
  if (machine && status === 0) return { machine: machine.name, host, port: Number(port ?? 22) };

  const denial = /authentication unavailable.*/.exec(stderr)?.[0];
  const reason = stderr.includes(NO_SOCKET)
    ? `virt-ssh-helper: cannot connect to '${SOCKET}': ${NO_SOCKET}`
    : stderr.trim();
  throw new LibvirtError(denial ?? `End of file while reading data: ${reason}: Input/output error`);
}

function sshOptions(parameters: URLSearchParams): string[] {
  const keyfile = parameters.get('keyfile');
  return [
    ...(keyfile ? ['-i', keyfile] : []),
    ...(parameters.get('no_verify') === '1' ? ['-o', 'StrictHostKeyChecking=no'] : []),
    ...(parameters.get('no_tty') === '1' ? ['-o', 'BatchMode=yes'] : []),
  ];
}
