import { entryOf } from '../../../kernel/records';
import { notifyAccess } from '../../../machine/systemd/commandline';
import { unitDefinition } from '../../../machine/systemd/state';
import { serviceReady } from '../../../machine/units';
import { refuse } from '../../kit/errors';
import { harmless, optionList } from '../../kit/options';
import { program } from '../../kit/program';

const options = optionList(
  '-h, --help',
  '--version',
  '--ready',
  '--reloading',
  '--stopping',
  '--status=TEXT',
  harmless('--pid'),
  '--booted',
);

const USAGE = `systemd-notify [OPTIONS...] [VARIABLE=VALUE...]

Lets a service's script tell systemd that it is ready, or what it is doing.

     --ready           Tell that the service has started
     --status=TEXT     Set what systemctl status shows
     --booted          Tell whether the system was booted with systemd
`;

/** `systemd-notify`: what a service says of itself. */
export const systemdNotify = program(
  { options, answers: { version: 'systemd 252\n', help: USAGE } },
  async (process, given) => {
    if (given.has('booted')) return 0;
    const messages = [...given.operands];
    if (given.has('ready')) messages.push('READY=1');
    if (given.has('status')) messages.push(`STATUS=${given.value('status')}`);
    if (given.has('stopping')) messages.push('STOPPING=1');
    if (messages.length === 0 && !given.has('reloading')) {
      await process.stderr.write(USAGE);
      return 1;
    }
    if (!process.env.NOTIFY_SOCKET) refuse('No status data could be sent: $NOTIFY_SOCKET was not set');
    const { machine, machineName } = process;
    const record = machine.processes[process.pid];
    const unit = record?.unit;
    const state = unit ? entryOf(machine.units, unit) : undefined;
    if (!unit || !state) return 0;
    // It speaks in its parent's name.
    const heard = notifyAccess(unitDefinition(machine, unit)) === 'all' || record?.ppid === state.mainPid;
    if (!heard) return 0;
    process.transact((world, own) => {
      const text = messages.findLast((message) => message.startsWith('STATUS='))?.slice('STATUS='.length);
      const target = entryOf(own.units, unit);
      if (target && text !== undefined) target.statusText = text;
      if (messages.includes('READY=1')) serviceReady(world, machineName, unit);
    });
    return 0;
  },
);
