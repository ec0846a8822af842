/** The firewall service high-availability opens the ports of many daemons, of which a machine runs only a few. */
import { linkPort } from '../../analysis/facts/corosync';
import { entryOf } from '../../kernel/records';
import { findService, portMatches } from '../../network/firewall';
import type { Machine } from '../../world/machine';
import type { Context } from './effect';
import type { Change } from './state-changes';

const SERVICE = 'high-availability';
const OPENING = /^firewall high-availability( permanent)?$/;
const NAMED = /high-availability (firewall |방화벽 )?(service|서비스)|service high-availability/;
const PCSD_PORT = '2224/tcp';

function usedPorts({ network: { firewall, sockets }, corosync }: Machine): string[] {
  const offered = (firewall && findService(firewall, SERVICE)?.ports) || [];
  const links = Object.keys(corosync?.settings.nodes[0]?.addresses ?? {}).map((link) => ({
    port: linkPort(corosync?.settings, link),
    protocol: 'udp' as const,
  }));

  const used = [...sockets, ...links].filter(({ port, protocol }) =>
    offered.some((range) => portMatches(range, port, protocol)),
  );
  return [...new Set(used.map(({ port, protocol }) => `${port}/${protocol}`))].sort();
}

/** The ports in use instead of that service, unless the task names it. Any other change stays as it is. */
export function byUsedPorts<Asked extends Change>(change: Asked, { world, prose, prescribed }: Context): Asked[] {
  const machine = entryOf(world.machines, change.subject);
  const isNamed = prescribed.has(SERVICE) || NAMED.test(prose);
  if (!machine || !OPENING.test(change.key) || change.value !== true || isNamed) return [change];

  const ports = usedPorts(machine);
  // A machine that is only prepared will need more ports later, and DLM listens in the kernel.
  if (ports.every((port) => port === PCSD_PORT) || machine.dlm?.daemon) return [change];
  return ports.map((port) => ({ ...change, key: change.key.replace(SERVICE, port) }));
}
