import manualPage from '../../../../content/man/commands/tracepath.txt?raw';
import { OUTSIDE, OUTSIDE_LAN } from '../../../network/outside';
import { managementPortAt } from '../../../network/rack';
import { ping } from '../../../network/reach';
import { reverseLookup } from '../../../network/resolve';
import { routeTo } from '../../../network/routes';
import type { Process } from '../../../shell/process';
import { refuse } from '../../kit/errors';
import { helpFrom } from '../../kit/help';
import type { Option, ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';
import { lookupError, resolve } from './client';

const OPTIONS: readonly Option[] = [
  ...['4', '6', 'b', 'n', 'V'].map((letter) => ({ key: letter, short: letter })),
  ...['l', 'm', 'p'].map((letter) => ({ key: letter, short: letter, value: 'required' as const })),
];

const USAGE = helpFrom(manualPage, '\nUsage\n  tracepath [options] <destination>');

/** tracepath: the routers on the way to a host. */
export const tracepath = program({ options: OPTIONS, usage: USAGE, status: 2 }, async (process, options) => {
  const target = options.operands[0];
  if (target === undefined) {
    await process.stderr.write(USAGE);
    return 2;
  }
  const found = await resolve(process, target);
  if (found.kind !== 'found') refuse(`tracepath: ${target}: ${lookupError(found)}`);
  return trace(process, options, found.addresses[0] ?? target);
});

async function trace(process: Process, options: ParsedArgs, address: string): Promise<number> {
  const print = (text: string) => process.stdout.write(text);
  const shown = (hop: string) =>
    options.has('n') ? hop : (reverseLookup(process.world, process.machineName, hop) ?? hop);
  const line = (number: number, name: string, ms: number, end = '') =>
    `${String(number).padStart(2)}:  ${name.padEnd(50)} ${ms.toFixed(3).padStart(7)}ms${end}\n`;
  await print(` 1?: [LOCALHOST]${' '.repeat(22)}pmtu 1500\n`);
  const way = ping(process.world, process.machineName, address);
  const hops: string[] = [];
  const gateway = routeTo(process.world, process.machine, address)?.gateway ?? null;
  if (gateway !== null && gateway !== address) hops.push(gateway);
  if (
    way.kind === 'connected' &&
    way.machine === OUTSIDE &&
    address !== OUTSIDE_LAN.gateway &&
    !managementPortAt(process.world, address)
  )
    hops.push(OUTSIDE_LAN.gateway);
  let number = 0;
  for (const hop of hops) await print(line(++number, shown(hop), 0.412));
  if (way.kind === 'connected') {
    await process.sleep(Math.ceil(way.latencyMs));
    await print(line(++number, shown(address), way.latencyMs, ' reached'));
    await print(`     Resume: pmtu 1500 hops ${number} back ${number} \n`);
    return 0;
  }
  while (++number <= 30) {
    await process.sleep(3000);
    await print(`${String(number).padStart(2)}:  no reply\n`);
  }
  await print('     Too many hops: pmtu 1500\n     Resume: pmtu 1500 \n');
  return 1;
}
