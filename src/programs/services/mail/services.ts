import { entryOf } from '../../../kernel/records';
import { FileError } from '../../../machine/files';
import type { ServiceBehaviour } from '../../../machine/service';
import { isAddress } from '../../../network/addresses';
import { holdsAddress } from '../../../network/interfaces';
import { resolveHost } from '../../../network/resolve';
import { closeSockets, listen } from '../../../network/sockets';
import { deliver } from '../../../servers/postfix/delivery';
import { findMail, flush, masterPid, UNIT } from '../../../servers/postfix/queue';
import { Settings, syntaxProblem } from '../../../servers/postfix/settings';
import { compileAliases, log } from '../../../servers/postfix/transports';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { Services } from '../../kit/family';

const RELEASE = 'version 3.5.9, configuration /etc/postfix';
const INTERFACES = new Map([
  ['all', '0.0.0.0'],
  ['localhost', '127.0.0.1'],
  ['loopback-only', '127.0.0.1'],
]);

/** Gives why it can't. */
function open(world: World, machine: Machine, pid: number): string | undefined {
  const problem = syntaxProblem(machine);
  if (problem) return problem;

  try {
    compileAliases(world, machine);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    log({ world, machine }, 'postalias', `warning: open /etc/aliases: ${error.text}`);
  }
  for (const name of new Settings(machine).list('inet_interfaces')) {
    const address = INTERFACES.get(name) ?? (isAddress(name) ? name : resolveHost(world, machine.name, name)[0]);
    if (address === undefined) return `config variable inet_interfaces: host not found: ${name}`;
    if (!holdsAddress(world, machine, address))
      return `parameter inet_interfaces: no local interface found for ${address}`;
    if (!listen(machine, { protocol: 'tcp', address, port: 25, process: 'master', pid, unit: UNIT }))
      return `bind ${address} port 25: Address already in use`;
  }
  return undefined;
}

const master: ServiceBehaviour = {
  start(world, machine, pid) {
    const problem = open(world, machine, pid);
    log({ world, machine }, 'master', problem ? `fatal: ${problem}` : `daemon started -- ${RELEASE}`);
    if (problem) return { kind: 'failed', status: 1, after: 1000 };
    flush(world, machine);
    return { kind: 'starting', readyAfter: 400 };
  },
  stop: () => 50,
  ended: (_world, machine) => closeSockets(machine, UNIT),
  reload: (world, machine) => log({ world, machine }, 'master', `reload -- ${RELEASE}`),
  command: () => '/usr/libexec/postfix/master -w',
  children: () => ['pickup', 'qmgr'].map((name) => ({ command: `${name} -l -t unix -u`, user: 'postfix' })),
};

export const services: Services = {
  units: { [UNIT]: master },
  handlers: {
    'postfix.deliver'(world, { machine: name, id }) {
      const machine = entryOf(world.machines, name);
      const mail = machine && masterPid(machine) !== 0 && findMail(machine, id);
      if (mail) deliver({ world, machine, settings: new Settings(machine) }, mail);
    },
  },
};
