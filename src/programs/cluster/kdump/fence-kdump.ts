import { KDUMP_PORT } from '../../../agents/facts/needs';
import { entryOf } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { logTo } from '../../../machine/log';
import { resolveHost } from '../../../network/resolve';
import { closeSockets, listen } from '../../../network/sockets';
import type { Process } from '../../../shell/process';
import { refuse } from '../../kit/errors';
import { optionsIn, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';
import { factsOf } from '../fence/facts';
import { metadata } from '../fence/usage';

const USAGE = `Usage: fence_kdump [options]

Options:

  -n, --nodename=NODE          The crashed node that should report
  -p, --ipport=PORT            Listen on this UDP port instead of ${KDUMP_PORT}
  -f, --family=FAMILY          auto or ipv4; ipv6 is not simulated
  -o, --action=ACTION          off waits for the report; also monitor, metadata, validate-all
  -t, --timeout=TIMEOUT        Fail after so many seconds of silence instead of 60
  -v, --verbose                Changes nothing here
  -V, --version                Show the version
  -h, --help                   Show the help

`;
const SYNOPSES = USAGE.match(/-\w, --\S+/g) ?? [];

async function readSettings(process: Process, { given }: ParsedArgs): Promise<Map<string, string>> {
  if (process.argv.length > 1) return new Map(given.map(({ key, value }) => [key, value ?? '1']));
  const lines = (await process.stdin.readAll()).matchAll(/^\s*(\w+)=(.*)/gm);
  return new Map([...lines].map(([, name = '', value = '']) => [name, value.trim()]));
}

async function say(process: Process, message: string): Promise<void> {
  process.transact((world, machine) => logTo(world, machine, { identifier: 'fence_kdump', pid: process.pid, message }));
  await process.stdout.write(`[debug]: ${message}\n`);
}

/** Listens for a message from one of the addresses, and gives the sender. */
async function awaitMessage(process: Process, addresses: readonly string[], port: number, seconds: number) {
  const {
    pid,
    machineName,
    world: { now: began },
  } = process;
  const unit = `fence_kdump.${pid}`;
  process.transact((_, machine) => {
    // An agent that the fencer has killed couldn't close its socket.
    for (const left of machine.network.sockets.filter(
      (each) => each.process === 'fence_kdump' && !machine.processes[each.pid],
    ))
      closeSockets(machine, left.unit ?? '');
  });
  const socket = { protocol: 'udp', address: '0.0.0.0', port, process: 'fence_kdump', pid, unit } as const;
  if (!process.transact((_, machine) => !!listen(machine, socket))) refuse('[error]: bind (Address already in use)');
  try {
    for (const address of addresses) await say(process, `waiting for message from '${address}'`);
    return await process.until(
      ({ machines }) =>
        addresses.find((address) => (entryOf(machines[machineName]?.kdump?.heard, address) ?? -1) > began),
      1000 * seconds,
    );
  } finally {
    process.transact((_, machine) => closeSockets(machine, unit));
  }
}

/** fence_kdump switches nothing off: a node that is saving a crash dump runs no resources any more. */
export const fenceKdump = program(
  { options: optionsIn(USAGE), usage: USAGE, answers: { help: USAGE, version: 'fence_kdump 0.1\n' } },
  async (process, given) => {
    const settings = await readSettings(process, given);
    const positive = (name: string, usual: number) => {
      const text = settings.get(name) ?? `${usual}`;
      return Number.parseInt(text, 10) > 0 ? Number.parseInt(text, 10) : refuse(`[error]: invalid ${name} '${text}'`);
    };
    const [port, seconds] = [positive('ipport', KDUMP_PORT), positive('timeout', 60)];
    const [action, family] = [settings.get('action')?.toLowerCase() ?? 'off', settings.get('family') ?? 'auto'];
    if (family === 'ipv6') refuse(`[error]: ${notSimulated('family ipv6')}`);
    if (family !== 'auto' && family !== 'ipv4') refuse(`[error]: unsupported family '${family}'`);
    if (action === 'metadata') return process.stdout.write(metadata(await factsOf('fence_kdump', SYNOPSES)));
    if (action === 'validate-all' || action === 'monitor') return 0;
    if (action !== 'off') refuse(`[error]: unsupported action '${action}'`);
    const addresses = (settings.get('nodename') || refuse("[error]: action 'off' requires nodename"))
      .split(',')
      .map(
        (node) =>
          resolveHost(process.world, process.machineName, node)[0] ?? refuse(`[error]: failed to get node '${node}'`),
      );
    const sender = await awaitMessage(process, addresses, port, seconds);
    await say(process, sender ? `received valid message from '${sender}'` : `timeout after ${seconds} seconds`);
    return Number(!sender);
  },
);
