import { entryOf } from '../../../../kernel/records';
import { removeIfTransient } from '../../../../machine/domain';
import { powerOff, resume } from '../../../../machine/power';
import { verbTable } from '../../../kit/verbs';
import { domainState } from '../domains';
import { onDomain } from '../libvirt/domain';
import { invalid, LibvirtError, notSimulated } from '../libvirt/errors';
import { capabilityCommands } from './capabilities';
import { type Call, type Command, ofDomain } from './command';
import { counterCommands } from './counters';
import { guestAgentCommands } from './guest-agent';
import { processorCommands } from './processors';
import { qemuMonitorCommands } from './qemu-monitor';
import { tuningCommands } from './tuning';

/* Where libvirt's test driver answers otherwise than QEMU's: it can do less, has its own words, and its guests obey at once. */

type Variant = (usual: Command) => Command;

const unsupported = (heading: string, name: string) =>
  new LibvirtError(heading, `this function is not supported by the connection driver: ${name}`);

const noAttaching =
  (what: (call: Call) => string): Variant =>
  () =>
    ofDomain((_guest, call) => {
      const hasFlags = ['persistent', 'config', 'live', 'current'].some(call.args.has);
      throw unsupported(`Failed to attach ${what(call)}`, `virDomainAttachDevice${hasFlags ? 'Flags' : ''}`);
    });

const onlyWhile =
  (state: string, verb: string): Variant =>
  (usual) =>
    ofDomain((guest, call) => {
      if (domainState(guest) === state) return usual(call);
      throw new LibvirtError(
        `Failed to ${verb} domain '${guest.name}'`,
        `internal error: domain '${guest.name}' not ${state}`,
      );
    });

const onlyInactive =
  (verb: string, adverb: string): Variant =>
  (usual) =>
  (call) => {
    const name = call.args.get('network');
    if (!entryOf(call.libvirt.world.networks, name)?.active) return usual(call);
    throw new LibvirtError(
      `Failed to ${verb} network ${name}`,
      invalid(`Network '${name}' is ${adverb} running`).message,
    );
  };

/** The commands whose answers are simulated only as QEMU's driver gives them. */
const QEMU_ONLY = [
  capabilityCommands,
  counterCommands,
  guestAgentCommands,
  processorCommands,
  qemuMonitorCommands,
  tuningCommands,
].flatMap((table) => Object.keys(verbTable(table)));

const refusing =
  (name: string): Variant =>
  () =>
  () => {
    throw notSimulated(`command '${name}' with the test driver`);
  };

export const testDriver: Readonly<Record<string, Variant>> = {
  ...Object.fromEntries(QEMU_ONLY.map((name) => [name, refusing(name)])),
  'attach-device': noAttaching(({ args }) => `device from ${args.get('file')}`),
  'attach-disk': noAttaching(() => 'disk'),
  'attach-interface': noAttaching(() => 'interface'),
  // It saves no memory, so the next start is from the persistent definition.
  start: (usual) =>
    ofDomain(({ name }, call) => {
      onDomain(call.libvirt, name, ({ guest }) => delete guest.saved);
      return usual(call);
    }),
  'net-dhcp-leases':
    () =>
    ({ args }) => {
      throw unsupported(`Failed to get leases info for ${args.get('network')}`, 'virNetworkGetDHCPLeases');
    },
  'net-start': onlyInactive('start', 'already'),
  'net-undefine': onlyInactive('undefine', 'still'),
  suspend: onlyWhile('running', 'suspend'),
  resume: onlyWhile('paused', 'resume'),
  reboot: (usual) =>
    ofDomain(({ name }, call) => {
      call.libvirt.transact((world) => resume(world, name));
      return usual(call);
    }),
  shutdown: (usual) =>
    ofDomain(async ({ name }, call) => {
      const answer = await onlyWhile('running', 'shutdown')(usual)(call);
      onDomain(call.libvirt, name, ({ world, guest }) => {
        powerOff(world, name);
        guest.offReason = 'shutdown';
        removeIfTransient(world, name);
      });
      return answer;
    }),
  undefine: (usual) =>
    ofDomain(({ name }, call) => {
      if (!call.args.has('nvram')) return usual(call);
      throw new LibvirtError(
        `Failed to undefine domain '${name}'`,
        'unsupported flags (0x4) in function testDomainUndefineFlags',
      );
    }),
};
