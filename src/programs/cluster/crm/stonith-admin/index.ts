import { confirmFencing } from '../../../../pacemaker/fencer/client';
import type { Program } from '../../../../shell/process';
import { harmless, optionList, unsimulated } from '../../../kit/options';
import { defineTool, EX, type Tool, ToolError } from '../tool';
import * as devices from './devices';
import { clientName, needFencer, tellFencer } from './fencer';
import { history, last } from './history';
import { request } from './request';

const COMMAND_OPTIONS = optionList(
  '-R, --register=DEVICE  Register a device here (with --agent)',
  '-D, --deregister=DEVICE  Forget a device that was registered here',
  '-r, --register-level=TARGET  Register a level for NAME, @PATTERN or ATTR=VALUE (with --index, --device)',
  '-d, --deregister-level=TARGET  Forget such a level (with --index)',
  '-l, --list=HOST  Devices that can fence the host',
  '-L, --list-registered  Devices that are registered',
  '-I, --list-installed  Agents that are installed',
  '-s, --list-targets=DEVICE  Whom a device can fence',
  '-M, --metadata  Metadata of an agent (with --agent)',
  "-Q, --query=DEVICE  A device's status",
  '-H, --history=NODE  Fencing that was done',
  '-h, --last=NODE  When the node was fenced last',
  '-K, --validate  Whether an agent takes these options (with --agent)',
  '-F, --fence=HOST  Turn a host off',
  '-U, --unfence=HOST  Let a host in again',
  '-B, --reboot=HOST  Reboot a host',
  '-C, --confirm=HOST  Vouch that a host is down',
);

const OPTIONS = [
  ...COMMAND_OPTIONS,
  ...optionList(
    '-c, --cleanup  Forget what the history has of a node',
    '-b, --broadcast  Gather the history from all nodes',
    '-a, --agent=AGENT  Name of an agent',
    '-o, --option=PARAM  An option of a device, NAME=VALUE (may be repeated)',
    "-e, --env-option=PARAM  An option of a device, from the environment's OCF_RESKEY_PARAM",
    harmless('-T, --tag=TAG  A word for the logs'),
    '-v, --device=DEVICE  A device of a level (may be repeated)',
    '-i, --index=LEVEL  Number of a level, 1 to 9',
    '-t, --timeout=SECONDS  How long to wait',
    '-y, --delay=SECONDS  Wait before it is fenced; -1: no delays at all',
    '-n, --as-node-id  The node is given by its number (with --last)',
    '--tolerance=SECONDS  Do nothing if it was done so short ago',
    '-q, --quiet  Say less',
    unsimulated('--html-cgi', '--html-stylesheet=URI', '--html-title=TITLE'),
  ),
];

const COMMANDS: readonly string[] = COMMAND_OPTIONS.map((option) => option.key);

function checkIntegers({ args }: Tool): void {
  for (const key of ['index', 'timeout', 'delay']) {
    const wrong = args.values(key).find((text) => !/^\s*[-+]?(\d+|0x[\da-f]+)$/i.test(text));
    if (wrong !== undefined) throw new ToolError(`Cannot parse integer value “${wrong}” for --${key}`, EX.usage);
  }
}

/** `--confirm` */
function confirm(tool: Tool): number {
  needFencer(tool);
  const host = tool.args.value('confirm') ?? '';
  tellFencer(tool, (world, machine) => confirmFencing(world, machine, host, clientName(tool)));
  return EX.ok;
}

/** `stonith_admin`: asks the fencer. */
export const stonithAdmin: Program = defineTool({
  name: 'stonith_admin',
  helpGroups: 'definition queries fence additional',
  purpose: 'stonith_admin - Access the Pacemaker fencing API',
  formatted: true,
  formats: ['html'],
  helpLetter: '?',
  options: OPTIONS,
  run(tool) {
    checkIntegers(tool);
    const command = tool.args.given.findLast((option) => COMMANDS.includes(option.key))?.key;
    switch (command) {
      case 'register':
        return devices.register(tool);
      case 'deregister':
        return devices.deregister(tool);
      case 'register-level':
      case 'deregister-level':
        return devices.changeLevel(tool, command);
      case 'list':
        return devices.capable(tool);
      case 'list-registered':
        return devices.registered(tool);
      case 'list-installed':
        return devices.installed(tool);
      case 'list-targets':
        return devices.targets(tool);
      case 'metadata':
        return devices.metadata(tool);
      case 'query':
        return devices.query(tool);
      case 'history':
        return history(tool);
      case 'last':
        return last(tool);
      case 'validate':
        return devices.validate(tool);
      case 'fence':
      case 'unfence':
      case 'reboot':
        return request(tool, command);
      case 'confirm':
        return confirm(tool);
      default:
        tool.complain(tool.usage);
        return EX.usage;
    }
  },
});
