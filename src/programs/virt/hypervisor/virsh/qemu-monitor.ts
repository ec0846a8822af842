/** Questions to a domain's QEMU process. */
import { recover } from '../../../../kernel/expected-errors';
import { entryOf } from '../../../../kernel/records';
import { profileOf } from '../../../../machine/distribution/profile';
import { domainName } from '../../../../machine/domain';
import type { Machine } from '../../../../world/machine';
import { domainState, domainUuid } from '../domains';
import { mustRun } from '../libvirt/domain';
import { definitionOf } from '../libvirt/domain-xml';
import { LibvirtError, notSimulated } from '../libvirt/errors';
import { type Call, type Commands, exclusive, mustWrite, ofDomain } from './command';

/** libvirt numbers its requests, and a start takes about so many. */
const REQUEST_ID = 'libvirt-446';

const usesKvm = (host: Machine, guest: Machine) => definitionOf(host, guest).attributes.type === 'kvm';

function askHumanMonitor(host: Machine, guest: Machine, request: string): string {
  const answers = {
    'info balloon': `balloon: actual=${guest.memoryMib}`,
    'info kvm': `kvm support: ${usesKvm(host, guest) ? 'enabled' : 'disabled'}`,
    'info name': domainName(guest),
    'info status': `VM status: ${domainState(guest)}`,
    'info uuid': domainUuid(guest),
    'info version': profileOf(host).virtualization.qemuVersion,
  };
  const answer = entryOf<string>(answers, request);
  if (answer === undefined) throw notSimulated(`the monitor command '${request}'`);
  return `${answer}\r\n\n`;
}

/** A request is a JSON object, or only the command's name. */
function commandOf(request: string): string {
  if (!request.startsWith('{')) return request;

  const command: unknown = recover(SyntaxError, undefined, () => JSON.parse(request).execute);
  if (typeof command !== 'string') throw new LibvirtError(`internal error: cannot parse json ${request}`);
  return command;
}

function askMachineMonitor({ libvirt: { host }, args }: Call, guest: Machine, request: string): string {
  const status = domainState(guest);
  const answers = {
    'query-balloon': { actual: guest.memoryMib * 2 ** 20 },
    'query-kvm': { enabled: usesKvm(host, guest), present: true },
    'query-name': { name: domainName(guest) },
    'query-status': { status, singlestep: false, running: status === 'running' },
    'query-uuid': { UUID: domainUuid(guest) },
  };
  const command = commandOf(request);
  const answer = entryOf<object>(answers, command);
  if (!answer) throw notSimulated(`the monitor command '${command}'`);

  const reply = args.has('return-value') ? answer : { return: answer, id: REQUEST_ID };
  const text = JSON.stringify(reply, null, args.has('pretty') ? 2 : 0);
  return args.has('pretty') || args.has('return-value') ? text : `${text}\n`;
}

const monitorCommand = ofDomain((guest, call) => {
  const { libvirt, args } = call;
  exclusive(args, 'hmp', 'pretty', 'return-value');
  if (args.rest.length === 0) throw new LibvirtError("command 'qemu-monitor-command' requires <cmd> option");
  mustWrite(libvirt, 'virDomainQemuMonitorCommand');
  mustRun(guest);

  const request = args.rest.join(' ').trim();
  return args.has('hmp') ? askHumanMonitor(libvirt.host, guest, request) : askMachineMonitor(call, guest, request);
});

export const qemuMonitorCommands: Commands = {
  "qemu-monitor-command <domain> [--hmp] [--pretty] [--return-value] [[--cmd] <string>]...  Ask a domain's QEMU for its status":
    monitorCommand,
};
