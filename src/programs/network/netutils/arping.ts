import { randomInteger } from '../../../kernel/random';
import { entryOf } from '../../../kernel/records';
import { isCut, weaknessOf } from '../../../network/faults';
import { hasCarrier } from '../../../network/interfaces';
import { holdersOf } from '../../../network/reach';
import { routeTo } from '../../../network/routes';
import { isRoundTripLost, roundTripDelay } from '../../../network/weak-links';
import type { Process } from '../../../shell/process';
import type { Nic } from '../../../world/network';
import { refuse } from '../../kit/errors';
import { letters, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';
import { lookupError, resolve } from './client';

const OPTIONS = letters('fqbDUAVhc:w:i:I:s:', { harmless: 'b', unsimulated: 'Vi' });

const USAGE = `
Usage:
  arping [options] <destination>

Options:
  -f            stop as soon as somebody answers
  -q            print nothing; the exit status tells
  -b            send every request to the broadcast address
  -D            check that nobody else has the address (status 0 if it is free)
  -U            announce an address of this machine with ARP requests
  -A            announce it with ARP replies
  -V            show the version
  -c <count>    stop after this many requests
  -w <timeout>  stop after this many seconds
  -i <interval> seconds from one request to the next
  -I <device>   send on this interface
  -s <source>   the sender's address in the requests
  <destination> the host to ask for, by name or address
`;

/** arping: asks a network who holds an address; all holders answer. */
export const arping = program({ options: OPTIONS, usage: USAGE, status: 2 }, async (process, options) => {
  const target = options.operands[0];
  if (options.has('h') || target === undefined) {
    await process.stderr.write(target === undefined && !options.has('h') ? `arping: usage error${USAGE}` : USAGE);
    return options.has('h') ? 0 : 1;
  }
  const found = await resolve(process, target);
  if (found.kind !== 'found') refuse(`arping: ${target}: ${lookupError(found)}`, 2);
  const address = found.addresses[0] ?? target;
  const name = options.value('I');
  const { machine, world } = process;
  const nic = name
    ? machine.network.nics.find((candidate) => candidate.name === name)
    : routeTo(world, machine, address)?.nic;
  if (!nic) refuse(`arping: Device ${name ?? ''} not available.`, 2);
  if (!nic.up) refuse(`Interface "${nic.name}" is down`, 2);
  return ask(process, options, address, nic);
});

async function ask(process: Process, options: ParsedArgs, address: string, nic: Nic): Promise<number> {
  const duplicate = options.has('D');
  const source = duplicate ? '0.0.0.0' : (options.value('s') ?? nic.addresses[0]?.address ?? '0.0.0.0');
  const count = options.value('c') == null ? Number.POSITIVE_INFINITY : Number(options.value('c'));
  const end =
    process.world.now + (options.value('w') == null ? Number.POSITIVE_INFINITY : Number(options.value('w')) * 1000);
  const quiet = options.has('q');
  let interrupted = false;
  process.onSignal('INT', () => {
    interrupted = true;
  });
  if (!quiet) await process.stdout.write(`ARPING ${address} from ${source} ${nic.name}\n`);
  let sent = 0;
  let received = 0;
  while (!interrupted && sent < count && process.world.now < end) {
    sent++;
    const { world, machineName } = process;
    const network = nic.network === null ? undefined : entryOf(world.networks, nic.network);
    const answers =
      network && hasCarrier(world, nic)
        ? holdersOf(world, network, address).filter(
            (holder) =>
              holder.machine.name !== machineName && !isCut(world, network.name, machineName, holder.machine.name),
          )
        : [];
    for (const holder of answers) {
      const weakness = weaknessOf(world, nic.network ?? '', machineName, holder.machine.name);
      if (process.transact((draft) => isRoundTripLost(draft, weakness))) continue;
      received++;
      const micros = 1000 * roundTripDelay(weakness) + process.transact((draft) => randomInteger(draft, 600, 1200));
      if (!quiet) {
        const mac = holder.nic.mac.toUpperCase();
        await process.stdout.write(`Unicast reply from ${address} [${mac}]  ${(micros / 1000).toFixed(3)}ms\n`);
      }
    }
    if (received > 0 && (options.has('f') || duplicate)) break;
    if (sent >= count) break;
    await process.until(() => (interrupted ? true : undefined), Math.min(1000, Math.max(0, end - process.world.now)));
  }
  if (!quiet) {
    await process.stdout.write(`Sent ${sent} probes (${sent} broadcast(s))\nReceived ${received} response(s)\n`);
  }
  if (duplicate) return received > 0 ? 1 : 0;
  // An announcement expects no reply.
  return received > 0 || options.has('U') || options.has('A') ? 0 : 1;
}
