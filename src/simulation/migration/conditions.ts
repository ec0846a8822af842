import { COROSYNC_CONF } from '../../corosync/config';
import { profileOf } from '../../machine/distribution/profile';
import { filesBelow } from '../../machine/file-tree';
import { readFileIfThere } from '../../machine/files';
import { isDrbd9 } from '../../storage/drbd/states';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { machineStates } from './systems';

/** Which worlds get an earlier behaviour. */
export interface Condition {
  /** For the manual. */
  readonly text: string;
  /** `commands` are about to run in the world. */
  holds(world: World, commands: readonly string[]): boolean;
}

const onAnyMachine = (test: (machine: Machine) => boolean) => (world: World) => machineStates(world).some(test);

export const ALL: Condition = { text: 'all', holds: () => true };

export const LABS: Condition = { text: 'labs', holds: ({ lab }) => Boolean(lab) };

export const WITH_PDU: Condition = { text: 'with a PDU', holds: ({ rack }) => Boolean(rack?.pdus.length) };

export const WITH_PDU_OR_VCENTER: Condition = {
  text: 'with a PDU or a vCenter',
  holds: ({ rack, vcenter }) => Boolean(rack?.pdus.length || vcenter),
};

export const WITH_QUORUM_DEVICE: Condition = {
  text: 'with a running quorum device',
  holds: onAnyMachine(({ qdevice }) => Boolean(qdevice)),
};

export const WITH_DRBD_RESOURCE: Condition = {
  text: 'if it creates a DRBD resource',
  holds: (_world, commands) => commands.some((command) => command.includes('linbit:drbd')),
};

// These two leave the search to the row's `errors`, which may find none.
export const WITH_THE_ERROR: Condition = { ...ALL, text: 'with an error that their release overlooked' };
export const RUNNING_SHORT_KEY: Condition = { ...ALL, text: 'if corosync still runs with a key that is too short' };

const ONCE_LENIENT_AGENTS = [
  ...['apache', 'ethmonitor', 'MailTo', 'nginx', 'Route', 'symlink', 'attribute', 'controld', 'lvmlockd'],
  ...['IPaddr2', 'IPsrcaddr', 'ping', 'pgsql', 'nfsnotify', 'SysInfo', 'HealthCPU', 'HealthIOWait'],
  ...['Filesystem', 'drbd', 'exportfs', 'nfsserver', 'iscsi', 'iSCSILogicalUnit', 'iSCSITarget', 'booth-site'],
];

const cibOf = (machine: Machine) => readFileIfThere(machine, '/var/lib/pacemaker/cib/cib.xml') ?? '';

function hasOnceLenientAgent(machine: Machine): boolean {
  const cib = cibOf(machine);
  return ONCE_LENIENT_AGENTS.some((type) => cib.includes(`type="${type}"`));
}

export const LABS_OR_LENIENT_AGENTS: Condition = {
  text: 'labs, and clusters that use such an agent',
  holds: (world) => Boolean(world.lab) || machineStates(world).some(hasOnceLenientAgent),
};

const LOOPBACK_STATUS_URL = /name="statusurl" value="(https?:\/\/)?(127\.|localhost)/g;

function hasOnceAcceptedAddress(machine: Machine): boolean {
  const cib = cibOf(machine);
  if (cib.includes('type="IPaddr"') && profileOf(machine).pacemaker.allAgents) return true;

  const servers = cib.match(/<primitive [^>]*type="apache"/g) ?? [];
  const onLoopback = cib.match(LOOPBACK_STATUS_URL) ?? [];
  return !('wget' in machine.packages) && servers.length > onLoopback.length;
}

export const WITH_ONCE_ACCEPTED_ADDRESS: Condition = {
  text: 'with such a resource',
  holds: onAnyMachine(hasOnceAcceptedAddress),
};

const DOUBLED_SECTION = /\b(net|disk|handlers|startup|options|syncer)\s*\{[\s\S]*\b\1\s*\{/;
const DOUBLED_SHARED_SECTION = /\b(common|global)\s*\{[\s\S]*\b\1\s*\{/;
const DOUBLED_STATEMENT = /[{};]\s*(?!include\s|host\s)([\w-]+)\s[^{}]*;\s*\1\s/;
const DOUBLED_PROTOCOL = /\bprotocol\s[\s\S]*\bprotocol\s/;
const OPTION_OF_DRBD_8 = /\bdisk\s*\{[^}]*\bfencing\s|\bsyncer\s*\{/;
const OPTION_OF_DRBD_9 = /\bnet\s*\{[^}]*\b(fencing|transport)\s|\b(auto-promote|quorum)\b/;

/** DRBD's parser loads on demand, so patterns decide. They may also match a file that is right. */
function hasLooseDrbdFile(machine: Machine): boolean {
  const foreignOption = isDrbd9(machine) ? OPTION_OF_DRBD_8 : OPTION_OF_DRBD_9;
  const files = ['/etc/drbd.conf', '/etc/drbd.d'].flatMap((top) => [...filesBelow(machine, top, () => false)]);
  const texts = files.map(([, { content }]) => content.replace(/#.*/g, ''));
  const inOneFile = [DOUBLED_SECTION, DOUBLED_STATEMENT, DOUBLED_PROTOCOL, foreignOption];

  return (
    DOUBLED_SHARED_SECTION.test(texts.join('\n')) ||
    texts.some((text) => inOneFile.some((pattern) => pattern.test(text)))
  );
}

export const WITH_LOOSE_DRBD_FILE: Condition = { text: 'with such a file', holds: onAnyMachine(hasLooseDrbdFile) };

const hasPostgresql = ({ packages }: Machine) => 'postgresql-server' in packages || 'postgresql-15' in packages;

export const WITH_POSTGRESQL: Condition = { text: 'with PostgreSQL', holds: onAnyMachine(hasPostgresql) };

const SERVER = /^(apache2|haproxy|httpd|nginx|postfix|(mariadb|mysql)-server)$/;

/** The servers' parsers load on demand, so their packages decide. */
export const WITH_SERVER: Condition = {
  text: 'with such a server',
  holds: onAnyMachine(
    (machine) => hasPostgresql(machine) || Object.keys(machine.packages).some((name) => SERVER.test(name)),
  ),
};

function hasLibvirtUsers(machine: Machine): boolean {
  const [, gid, members] = /^libvirt:[^:]*:(\d+):(.*)/m.exec(readFileIfThere(machine, '/etc/group') ?? '') ?? [];
  const accounts = (readFileIfThere(machine, '/etc/passwd') ?? '').split('\n');
  return gid !== undefined && (members !== '' || accounts.some((line) => line.split(':')[3] === gid));
}

export const WITH_LIBVIRT_USERS: Condition = {
  text: 'with a user in the group `libvirt`',
  holds: onAnyMachine(hasLibvirtUsers),
};

const hasQuorumDevice = (machine: Machine) => /^\s*device\s*\{/m.test(readFileIfThere(machine, COROSYNC_CONF) ?? '');

export const STOPPED_SBD: Condition = {
  text: 'with sbd and a quorum device',
  holds: onAnyMachine((machine) => !machine.sbd && machine.packages.sbd !== undefined && hasQuorumDevice(machine)),
};

export const RUNNING_SBD: Condition = {
  text: 'if such an sbd still runs',
  holds: onAnyMachine((machine) => Boolean(machine.sbd && !machine.sbd.checksQuorumDevice) && hasQuorumDevice(machine)),
};
