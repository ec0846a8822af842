import { COROSYNC_CONF } from '../../corosync/config';
import { loadConfig } from '../../corosync/problems';
import { isBefore } from '../../kernel/release';
import {
  EVERY_PLUG,
  FIRST_VIRTUAL_HOST,
  hasPduOrVcenter,
  LENIENT_AGENTS,
  LENIENT_DRBD_PROBE,
  LOOSE_DIRECTIVES,
  MD5_UNDER_SCRAM,
  MILD_DATA_LOSS,
  MILD_MULTIPATH,
  SBD_SYNC_TIMEOUT,
  SYSTEM_URI_FOR_USERS,
} from '../../kernel/waivers';
import { invalidChronyDirectives } from '../../machine/daemons';
import { readFileIfThere } from '../../machine/files';
import { readServerConfig } from '../../programs/network/ssh/server-config';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

const SHORT_KEY = /^Could only read \d+ bits.*|^key is too short/;

/** corosync's errors that the first release lacked, by the release that added them. The match is what gets waived. */
const COROSYNC_ERRORS: readonly (readonly [since: string, error: RegExp])[] = [
  ['0.1.0', /^parse error in config: (unknown |The Knet link mode|Not all nodes|for a multi-link|\d+ is too many).*/],
  ['0.1.0', /^parse error in config: The (token \w+|join|consensus|merge|downcheck) timeout.*/],
  ['0.6.0', /^parse error in config: crypto_cipher & crypto_hash.*/],
  ['0.8.0', SHORT_KEY],
  ['0.8.0', /^(parse error in config: Can't open logfile|Unrecognised knet_transport).*/],
  ['0.8.0', /^Could not open (?!\/etc\/corosync\/authkey:).*/],
  ['0.8.0', /Invalid (compression model|system\.).*/],
  ['0.8.0', /Value of key "totem\.interface\.(ttl|mcastport|knet_ping_precision|knet_link_priority(?=.*"\d+" was)).*/],
];

/** The errors in a machine's configuration that `release` ran with. Those that it refused too aren't among them. */
export function findWaivers(world: World, machine: Machine, release: string): string[] {
  return [
    ...corosyncWaivers(world, machine, release),
    ...(isBefore(release, '0.8.0') ? readServerConfig(machine).errors : []),
    ...(hasUncheckedSbd(machine, release) ? [SBD_SYNC_TIMEOUT] : []),
    ...(isBefore(release, '0.12.1') && hasPostgresql(machine) ? [MD5_UNDER_SCRAM] : []),
    ...(isBefore(release, '0.13.0') && hasLibvirtUsers(machine) ? [SYSTEM_URI_FOR_USERS] : []),
    ...(isBefore(release, '1.1.1') ? directiveWaivers(machine) : []),
    ...(isBefore(release, '1.3.0') && hasPduOrVcenter(world) ? [EVERY_PLUG] : []),
    ...(isBefore(release, '1.3.0') && world.lab ? [MILD_DATA_LOSS, LENIENT_DRBD_PROBE, MILD_MULTIPATH] : []),
    ...(isBefore(release, '1.3.0') && world.lab ? [FIRST_VIRTUAL_HOST] : []),
    ...(isBefore(release, '1.3.0') && (world.lab || hasOnceLenientAgent(machine)) ? [LENIENT_AGENTS] : []),
  ];
}

/** corosync stops at its first error, so each waiver may uncover another. */
function corosyncWaivers(world: World, machine: Machine, release: string, waivers: string[] = []): string[] {
  const load = (...more: string[]) => loadConfig({ ...world, migration: { waivers: [...waivers, ...more] } }, machine);
  const loaded = load();
  if (loaded.kind === 'ok') return waivers;
  const { message } = loaded.problem;
  const [error] = COROSYNC_ERRORS.flatMap(([since, pattern]) =>
    isBefore(release, since) ? (pattern.exec(message)?.[0] ?? []) : [],
  );
  if (error !== undefined && !waivers.includes(error))
    return corosyncWaivers(world, machine, release, [...waivers, error]);
  // A daemon that runs with this very key was started by an earlier release than the one that last saved the world.
  const withKey = SHORT_KEY.test(message) ? load(message) : loaded;
  return withKey.kind === 'ok' && withKey.key === machine.corosync?.key ? [...waivers, message] : waivers;
}

const LOOSE_SERVER = /^(apache2|haproxy|httpd|nginx|postfix|(mariadb|mysql)-server)$/;
const LOOSE_IN_CHRONY = /^(bind|cmd|max|min|nts|rtc)\w/i;
const LOOSE_IN_SSHD = /option: (gssapi|hostbased|kerberos|persource|rhosts|streamlocal)[a-z]+$|: terminating, /i;

/** Misspelt directives once passed by their prefix. The servers' parsers load on demand, so their packages decide. */
function directiveWaivers(machine: Machine): string[] {
  const hasServer = hasPostgresql(machine) || Object.keys(machine.packages).some((name) => LOOSE_SERVER.test(name));
  const { errors } = readServerConfig(machine);

  return [
    ...(hasServer ? [LOOSE_DIRECTIVES] : []),
    ...invalidChronyDirectives(machine).filter((word) => LOOSE_IN_CHRONY.test(word)),
    ...(errors.every((error) => LOOSE_IN_SSHD.test(error)) ? errors : []),
  ];
}

const hasPostgresql = ({ packages }: Machine) => 'postgresql-server' in packages || 'postgresql-15' in packages;

const ONCE_LENIENT_AGENTS = [
  ...['apache', 'ethmonitor', 'MailTo', 'nginx', 'Route', 'symlink', 'attribute', 'controld', 'lvmlockd'],
  ...['IPaddr2', 'IPsrcaddr', 'ping', 'pgsql', 'nfsnotify', 'SysInfo', 'HealthCPU', 'HealthIOWait'],
  ...['Filesystem', 'drbd', 'exportfs', 'nfsserver', 'iscsi', 'iSCSILogicalUnit', 'iSCSITarget', 'booth-site'],
];

function hasOnceLenientAgent(machine: Machine): boolean {
  const cib = readFileIfThere(machine, '/var/lib/pacemaker/cib/cib.xml') ?? '';
  return ONCE_LENIENT_AGENTS.some((type) => cib.includes(`type="${type}"`));
}

function hasLibvirtUsers(machine: Machine): boolean {
  const [, gid, members] = /^libvirt:[^:]*:(\d+):(.*)/m.exec(readFileIfThere(machine, '/etc/group') ?? '') ?? [];
  const accounts = (readFileIfThere(machine, '/etc/passwd') ?? '').split('\n');
  return gid !== undefined && (members !== '' || accounts.some((line) => line.split(':')[3] === gid));
}

function hasUncheckedSbd(machine: Machine, release: string): boolean {
  const isUnchecked = machine.sbd
    ? !machine.sbd.checksQuorumDevice
    : isBefore(release, '0.5.0') && machine.packages.sbd !== undefined;
  return isUnchecked && /^\s*device\s*\{/m.test(readFileIfThere(machine, COROSYNC_CONF) ?? '');
}
