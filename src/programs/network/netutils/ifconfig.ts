import { broadcastOf, netmaskOf } from '../../../network/addresses';
import { findInterface, hasCarrier } from '../../../network/interfaces';
import { setLink } from '../../../network/links';
import type { Process, Program } from '../../../shell/process';
import type { Nic } from '../../../world/network';
import { allInterfaces } from './ip/link';

/** Flags of an interface as a number and in words. */
function flagText(process: Process, nic: Nic): string {
  const loop = nic.name === 'lo';
  const words: string[] = [];
  let bits = 0;
  const add = (bit: number, word: string) => {
    bits |= bit;
    words.push(word);
  };
  if (nic.up) add(1, 'UP');
  if (!loop) add(2, 'BROADCAST');
  if (loop) add(8, 'LOOPBACK');
  if (nic.up && hasCarrier(process.world, nic)) add(64, 'RUNNING');
  if (!loop) add(4096, 'MULTICAST');
  return `${bits}<${words.join(',')}>`;
}

function block(process: Process, nic: Nic): string {
  const lines = [`${nic.name}: flags=${flagText(process, nic)}  mtu ${nic.mtu}`];
  const v4 = nic.addresses.find((own) => !own.address.includes(':'));
  if (v4) {
    const broadcast = nic.name === 'lo' ? '' : `  broadcast ${v4.broadcast ?? broadcastOf(v4.address, v4.prefix)}`;
    lines.push(`        inet ${v4.address}  netmask ${netmaskOf(v4.prefix)}${broadcast}`);
  }
  for (const own of nic.addresses.filter((entry) => entry.address.includes(':'))) {
    const scope = own.address === '::1' ? '0x10<host>' : '0x20<link>';
    lines.push(`        inet6 ${own.address}  prefixlen ${own.prefix}  scopeid ${scope}`);
  }
  if (nic.name === 'lo') lines.push('        loop  txqueuelen 1000  (Local Loopback)');
  else lines.push(`        ether ${nic.mac}  txqueuelen 1000  (Ethernet)`);
  lines.push('        RX packets 0  bytes 0 (0.0 B)', '        RX errors 0  dropped 0  overruns 0  frame 0');
  lines.push(
    '        TX packets 0  bytes 0 (0.0 B)',
    '        TX errors 0  dropped 0 overruns 0  carrier 0  collisions 0',
  );
  return `${lines.join('\n')}\n\n`;
}

/** ifconfig, thin: shows interfaces, and switches them on and off. */
export const ifconfig: Program = async (process) => {
  const words = process.argv.slice(1);
  const all = words.includes('-a');
  const [name, change] = words.filter((word) => !word.startsWith('-'));
  if (name === undefined) {
    const nics = allInterfaces(process).filter((nic) => all || nic.up);
    const sorted = nics.sort((a, b) => (a.name < b.name ? -1 : 1));
    await process.stdout.write(sorted.map((nic) => block(process, nic)).join(''));
    return 0;
  }
  const nic = findInterface(process.world, process.machine, name);
  if (!nic) {
    await process.stderr.write(`${name}: error fetching interface information: Device not found\n`);
    return 1;
  }
  if (change !== 'up' && change !== 'down') {
    await process.stdout.write(block(process, nic));
    return 0;
  }
  if (process.credentials.uid !== 0) {
    await process.stderr.write('SIOCSIFFLAGS: Operation not permitted\n');
    return 255;
  }
  if (process.machine.network.nics.some((own) => own.name === name)) {
    process.transact((world, machine) => setLink(world, machine.name, name, change === 'up'));
  }
  return 0;
};
