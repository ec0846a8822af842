import { reverseLookup } from '../../../network/resolve';
import type { Program } from '../../../shell/process';

/** arp, thin: shows the table of neighbours. */
export const arp: Program = async (process) => {
  const numeric = process.argv.slice(1).some((word) => /^-\w*n/.test(word));
  const entries = Object.entries(process.machine.network.neighbours ?? {});
  if (entries.length === 0) return 0;
  await process.stdout.write('Address                  HWtype  HWaddress           Flags Mask            Iface\n');
  for (const [address, entry] of entries) {
    const name = numeric ? address : (reverseLookup(process.world, process.machineName, address) ?? address);
    const hardware =
      entry.mac === null ? '        (incomplete)                  ' : `ether   ${entry.mac}   C                  `;
    await process.stdout.write(`${name.slice(0, 23).padEnd(24)} ${hardware}   ${entry.device}\n`);
  }
  return 0;
};
