import { entryOf } from '../../../../kernel/records';
import { disksIn, readAssignments, readConfig } from '../../sbd/settings';
import { watchdogs } from '../../sbd/watchdog';
import { pythonJson } from '../cluster/config';
import type { Pcs } from '../context';
import { localConf } from '../corosync-conf';
import { PcsError } from '../errors';
import { compareText, error, quoteList, warning } from '../reports';
import { command, PcsUsageError, type Router } from '../router';
import { askHosts, contactReport } from '../rpc/client';
import { readKnownHosts } from '../rpc/hosts';
import { parseOptions } from '../text';
import { badOptions, badValue, isNonNegativeInteger } from '../validate';
import { disableSbd, enableSbd } from './sbd-enable';

/** Types of messages that a node's slot takes. */
const MESSAGES = ['clear', 'crashdump', 'exit', 'off', 'reset', 'test'];
/** What the disks' header says, and how `sbd create` is told. */
const TIMEOUTS: Readonly<Record<string, string>> = {
  'allocate-timeout': '-2',
  'loop-timeout': '-3',
  'msgwait-timeout': '-4',
  'watchdog-timeout': '-1',
};
/** What isn't the same on all nodes, or isn't for users. */
const NOT_SHARED = ['SBD_WATCHDOG_DEV', 'SBD_OPTS', 'SBD_PACEMAKER', 'SBD_DEVICE'];

interface NodeStatus {
  readonly installed: boolean;
  readonly enabled: boolean;
  readonly running: boolean;
}

/** `pcs stonith sbd status` */
async function status(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length > 0) throw new PcsUsageError();
  const known = readKnownHosts(pcs);
  const nodes = localConf(pcs).nodes.map(({ name }) => name);
  const answers = await askHosts(pcs, known, nodes, async (remote): Promise<NodeStatus> => {
    const said = async (verb: string) => (await remote.capture(['systemctl', verb, 'sbd'])).status === 0;
    const installed = remote.machine.packages.sbd !== undefined;
    return { installed, enabled: await said('is-enabled'), running: await said('is-active') };
  });
  for (const { host, contact } of answers)
    if (contact.kind !== 'connected') pcs.report(contactReport(host, contact, true));
  const yes = (value: boolean | undefined) => (value === undefined ? 'N/A' : value ? 'YES' : ' NO');
  pcs.print('SBD STATUS\n<node name>: <installed> | <enabled> | <running>');
  for (const { host, value } of answers)
    pcs.print(`${host}: ${yes(value?.installed)} | ${yes(value?.enabled)} | ${yes(value?.running)}`);
  await disks(pcs);
}

/** What lies in the slots of this node's disks, and with --full their headers. */
async function disks(pcs: Pcs): Promise<void> {
  const { machine } = pcs.process;
  if ((await pcs.process.capture(['systemctl', 'is-enabled', 'sbd'])).status !== 0) return;
  const look = async (device: string, verb: 'list' | 'dump') => {
    const result = await pcs.process.capture(['sbd', '-d', device, verb]);
    if (result.status === 0) return result.stdout.trimEnd();
    const what = verb === 'list' ? 'get list of messages' : 'get SBD headers';
    pcs.report(warning(`Unable to ${what} from device '${device}': ${result.stderr.trimEnd()}`));
    return '<unknown>';
  };
  const parts: string[] = [];
  for (const device of disksIn(readConfig(machine).get('SBD_DEVICE') ?? '')) {
    parts.push(`\nMessages list on device '${device}':\n${await look(device, 'list')}`);
    if (pcs.options.has('--full')) parts.push(`\nSBD header on device '${device}':\n${await look(device, 'dump')}`);
  }
  for (const part of parts) pcs.print(part);
}

/** `pcs stonith sbd config`: what all nodes have in common stands first. */
async function config(pcs: Pcs, args: string[]): Promise<void> {
  if (args.length > 0) throw new PcsUsageError();
  const nodes = localConf(pcs).nodes.map(({ name }) => name);
  const answers = await askHosts(pcs, readKnownHosts(pcs), nodes, async ({ machine }) => [...readAssignments(machine)]);
  for (const { host, contact } of answers)
    if (contact.kind !== 'connected') pcs.report(contactReport(host, contact, true));
  const [first] = answers.flatMap(({ value }) => (value ? [value] : []));
  if (!first) throw new PcsError('No config obtained.');
  for (const [name, value] of first) if (!NOT_SHARED.includes(name)) pcs.print(`${name}=${value}`);
  const perNode = (title: string, name: string) => {
    pcs.print(`\n${title}:`);
    for (const { host, value } of answers)
      pcs.print(`  ${host}: ${value?.find((each) => each[0] === name)?.[1] ?? '<unknown>'}`);
  };
  perNode('Watchdogs', 'SBD_WATCHDOG_DEV');
  if (first.some(([name]) => name === 'SBD_DEVICE')) perNode('Devices', 'SBD_DEVICE');
}

function localConfig(pcs: Pcs, args: string[]): void {
  if (args.length > 0) throw new PcsUsageError();
  pcs.print(pythonJson(Object.fromEntries(readAssignments(pcs.process.machine))));
}

/** `pcs stonith sbd device setup` */
async function setUp(pcs: Pcs, args: string[]): Promise<void> {
  const devices = args.filter((word) => word.startsWith('device=')).map((word) => word.slice('device='.length));
  const options = parseOptions(args, ['device']);
  options.delete('device');
  if (devices.length === 0) throw new PcsUsageError('No device defined');
  const list = quoteList(devices);
  pcs.profile.commandLine.confirm(pcs, `All current content on device(s) ${list} will be overwritten`);
  const names = Object.keys(TIMEOUTS);
  const strange = [...options.keys()].filter((name) => !names.includes(name));
  if (strange.length > 0) pcs.report(badOptions(strange, names, null));
  for (const [name, value] of options)
    if (names.includes(name) && !isNonNegativeInteger(value))
      pcs.report(badValue(name, value, 'a non-negative integer'));
  pcs.stopOnErrors();
  pcs.note(`Initializing device${devices.length === 1 ? '' : 's'} ${list}...`);
  await pcs.flush();
  const told = [...options].sort(([first], [second]) => compareText(first, second));
  const words = [
    ...devices.flatMap((device) => ['-d', device]),
    ...told.flatMap(([name, value]) => [entryOf(TIMEOUTS, name) ?? '', value]),
  ];
  const result = await pcs.process.capture(['sbd', ...words, 'create']);
  const what = devices.length === 1 ? 'device' : 'devices';
  if (result.status !== 0) pcs.report(error(`Initialization of ${what} ${list} failed: ${result.stderr.trimEnd()}`));
  pcs.stopOnErrors();
  pcs.note(devices.length === 1 ? 'Device initialized successfully' : 'Devices initialized successfully');
}

/** `pcs stonith sbd device message` */
async function message(pcs: Pcs, args: string[]): Promise<void> {
  const [device, node, type, ...rest] = args;
  if (device === undefined || node === undefined || type === undefined || rest.length > 0) throw new PcsUsageError();
  if (!MESSAGES.includes(type)) pcs.report(badValue('message', type, MESSAGES));
  pcs.stopOnErrors();
  const result = await pcs.process.capture(['sbd', '-d', device, 'message', node, type]);
  if (result.status === 0) return;
  pcs.stopOnErrors(
    error(`Unable to set message '${type}' for node '${node}' on device '${device}': ${result.stderr.trimEnd()}`),
  );
}

function listWatchdogs(pcs: Pcs, args: string[]): void {
  if (args.length > 0) throw new PcsUsageError();
  const found = watchdogs(pcs.process.machine);
  if (found.length === 0) pcs.note('No available watchdog');
  else pcs.print(['Available watchdog(s):', ...found.map(({ path }) => `  ${path}`)].join('\n'));
}

async function testWatchdog(pcs: Pcs, args: string[]): Promise<void> {
  const [path, ...rest] = args;
  if (rest.length > 0) throw new PcsUsageError();
  pcs.profile.commandLine.confirm(
    pcs,
    'This operation is expected to force-reboot this system without following any shutdown procedures',
  );
  pcs.note('System will reset shortly');
  await pcs.flush();
  const result = await pcs.process.capture(['sbd', ...(path === undefined ? [] : ['-w', path]), 'test-watchdog']);
  if (result.status === 0) throw new PcsError('System should have been reset already');
  throw new PcsError(`Unable to initialize test of the watchdog: ${result.stdout.trim().split('\n').at(-1)}`);
}

/** `pcs stonith sbd` */
export const sbd: Router = {
  commands: {
    enable: command('--force --no-watchdog-validation --skip-offline', enableSbd),
    disable: command('--skip-offline', disableSbd),
    status: command('--full', status),
    config: command('', config),
    local_config_in_json: command('', localConfig),
    device: { commands: { setup: command('--force', setUp), message: command('', message) } },
    watchdog: { commands: { list: command('', listWatchdogs), test: command('--force', testWatchdog) } },
  },
};
