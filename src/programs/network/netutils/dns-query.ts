import { isIpv4 } from '../../../network/addresses';
import { outsideAddresses, outsideName } from '../../../network/outside';
import { connect } from '../../../network/reach';
import { nameServers } from '../../../network/resolve';
import type { Process } from '../../../shell/process';

/** What a name server says, without /etc/hosts: these tools ask DNS only. */
type Answer =
  | { kind: 'addresses'; addresses: readonly string[]; server: string }
  | { kind: 'name'; name: string; server: string }
  | { kind: 'nothing'; server: string }
  | { kind: 'no-server'; server: string };

export async function ask(process: Process, name: string, wanted: string | null): Promise<Answer> {
  const servers = wanted === null ? nameServers(process.machine) : [wanted];
  for (const server of servers) {
    if (connect(process.world, process.machineName, server, 53, 'udp').kind !== 'connected') continue;
    await process.sleep(15);
    const network = Object.values(process.world.networks).find((entry) => entry.address?.startsWith(`${server}/`));
    const forwards = network === undefined || network.forward === 'nat';
    if (isIpv4(name)) {
      const found = forwards ? outsideName(name) : null;
      return found === null ? { kind: 'nothing', server } : { kind: 'name', name: found, server };
    }
    const addresses = forwards ? outsideAddresses(name) : [];
    return addresses.length > 0 ? { kind: 'addresses', addresses, server } : { kind: 'nothing', server };
  }
  await process.sleep(10_000);
  return { kind: 'no-server', server: servers[0] ?? '127.0.0.1' };
}

export function reversed(address: string): string {
  return `${address.split('.').reverse().join('.')}.in-addr.arpa`;
}

export const UNREACHABLE = ';; connection timed out; no servers could be reached\n';
