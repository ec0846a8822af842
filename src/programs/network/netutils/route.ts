import { netmaskOf, parseCidr } from '../../../network/addresses';
import { reverseLookup } from '../../../network/resolve';
import { routingTable } from '../../../network/routes';
import type { Program } from '../../../shell/process';

/** route, thin: shows the table. */
export const route: Program = async (process) => {
  const numeric = process.argv.slice(1).some((word) => /^-\w*n/.test(word));
  const shown = (address: string) =>
    numeric ? address : (reverseLookup(process.world, process.machineName, address) ?? address);
  let text = 'Kernel IP routing table\nDestination     Gateway         Genmask         Flags Metric Ref    Use Iface\n';
  for (const entry of routingTable(process.world, process.machine)) {
    const cidr = entry.destination === 'default' ? { address: '0.0.0.0', prefix: 0 } : parseCidr(entry.destination);
    if (!cidr) continue;
    const destination = cidr.prefix === 0 && !numeric ? 'default' : cidr.address;
    const flags = `U${entry.gateway === null ? '' : 'G'}${cidr.prefix === 32 ? 'H' : ''}`;
    const gateway = entry.gateway === null ? '0.0.0.0' : shown(entry.gateway);
    text += `${destination.padEnd(15)} ${gateway.slice(0, 15).padEnd(15)} ${netmaskOf(cidr.prefix).padEnd(15)} ${flags.padEnd(5)} ${String(entry.metric).padEnd(6)} 0        0 ${entry.device}\n`;
  }
  await process.stdout.write(text);
  return 0;
};
