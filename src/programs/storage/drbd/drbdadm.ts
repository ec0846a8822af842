import { entryOf, setEntry } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { normalizePath } from '../../../machine/files';
import type { Process, Program } from '../../../shell/process';
import { peerFenced } from '../../../storage/drbd/connection';
import { showGenerations } from '../../../storage/drbd/metadata';
import { setOptions } from '../../../storage/drbd/requests';
import { drbdLog, type Side, sideAt, sidesPerPeer } from '../../../storage/drbd/side';
import { isDrbd9 } from '../../../storage/drbd/states';
import type { World } from '../../../world/world';
import { attempt, refuse } from '../../kit/errors';
import { type Option, optionList, type ParsedArgs } from '../../kit/options';
import { readCommandLine } from '../../kit/program';
import { unsimulatedVerb } from '../../kit/unsimulated-verbs';
import { CONFIG_FILE, readConfig } from './config';
import { createMetadata, wipeMetadata } from './drbdmeta';
import { needRoot, QUERIES, request, SETUP_OPTIONS, showAll, waitAtStartup } from './drbdsetup';
import { dumpCommon, dumpResource } from './dump';
import { loadDrbd, needModule } from './module';
import { expectedOf, HANDLERS, optionsOf } from './options';
import { type Plan, plansFor } from './plans';
import { isClient } from './resource';
import {
  adjust,
  ask,
  attach,
  checkChoices,
  connect,
  disconnect,
  isResourceWide,
  knownSide,
  NO_METADATA,
  noticeOptions,
  openLower,
  REQUESTS,
  type Result,
  sideFor,
} from './steps';

const BUILD = 'GIT-hash: 409097fe02187f83790b88ac3e0d94f3c167adab reproducible build, 2023-01-09 14:51:18';
const GENERAL = [
  'stacked, -S',
  'dry-run, -d',
  'verbose, -v',
  ...[
    'config-file c',
    'config-to-test t',
    'drbdsetup s',
    'drbdmeta m',
    'drbd-proxy-ctl p',
    'sh-varname n',
    'peer P',
  ].map((pair) => `${pair.replace(' ', '=..., -')} ...`),
  'version, -V',
  'setup-option=..., -W ...',
  'help, -h',
];
const LISTED =
  `attach status disk-options detach connect net-options disconnect up resource-options down primary secondary invalidate
  invalidate-remote outdate resize verify pause-sync resume-sync adjust adjust-with-progress wait-connect wait-con-int role cstate
  dstate dump dump-xml create-md show-gi get-gi dump-md wipe-md apply-al hidden-commands`.split(/\s+/);

const apiOf = ({ machine }: Process) => (isDrbd9(machine) ? 2 : 1);
const inColumns = (verbs: readonly string[]) =>
  verbs.map((verb, at) => (at % 2 === 0 ? '\n ' : '') + verb.padEnd(35)).join('');

function usage(process: Process): string {
  return `\nUSAGE: drbdadm COMMAND [OPTION...] {all|RESOURCE...}\n\nGENERAL OPTIONS:\n${GENERAL.map((line) => `  --${line}\n`).join('')}\nCOMMANDS:${inColumns(LISTED)}\n\nVersion: 9.22.0 (api:${apiOf(process)})\n${BUILD}\n`;
}

function version(process: Process): string {
  const module = process.transact(loadDrbd) ? (isDrbd9(process.machine) ? '09010e' : '08040b') : '000000';
  return `DRBDADM_BUILDTAG=${BUILD.replace(/[ ,]/g, '\\$&')}\nDRBDADM_API_VERSION=${apiOf(process)}\nDRBD_KERNEL_VERSION_CODE=0x${module}\nDRBDADM_VERSION_CODE=0x091600\nDRBDADM_VERSION=9.22.0\n`;
}

/** Options of the configuration that the command line can override. */
const OVERRIDES = new Map(
  ['options', 'net', 'disk', 'startup'].flatMap((section) =>
    [...optionsOf(section)].filter(([name]) => name !== 'wfc-timeout'),
  ),
);
const OPTIONS: readonly Option[] = [
  ...SETUP_OPTIONS,
  ...optionList('-c, --config-file=FILE', '--discard-my-data', '-V, --version', '-h, --help'),
  ...optionList(...[...OVERRIDES].map(([name, kind]) => (kind === '?' ? `--${name}[=VALUE]` : `--${name}=VALUE`))),
];

function overridden(plan: Plan, { given }: ParsedArgs): Plan {
  const options = { ...plan.options };
  for (const { key, value } of given) {
    const kind = OVERRIDES.get(key);
    if (kind === undefined) continue;
    if (expectedOf(kind, value ?? 'yes')) refuse(`Option --${key}: invalid argument '${value}'`, 20);
    setEntry(options, key, value ?? 'yes');
  }
  return { ...plan, options };
}

type Command = (process: Process, plan: Plan, given: ParsedArgs, verb: string) => Promise<number | void>;

const changing =
  (change: (side: Side, plan: Plan, given: ParsedArgs, verb: string) => Result): Command =>
  (process, plan, given, verb) =>
    request(process, (world, machine) =>
      verb === 'down' && !sideFor(world, machine, plan)
        ? undefined
        : change(knownSide(world, machine, plan, verb), plan, given, verb),
    );

const adjusting: Command = (process, plan, _, verb) =>
  request(process, (world, machine) => adjust(world, machine, plan, verb === 'up'));
const printing =
  (text: (plan: Plan, process: Process) => string): Command =>
  (process, plan) =>
    process.stdout.write(text(plan, process));

const setting = (section: string) =>
  changing((side, plan, _, verb) =>
    ask(side, verb, ({ resource }) => {
      const options = { ...resource.options };
      checkChoices(plan);
      noticeOptions(side, plan);
      for (const name of optionsOf(section).keys()) {
        const value = entryOf(plan.options, name);
        if (value === undefined) delete options[name];
        else setEntry(options, name, value);
      }
      setOptions(side, options);
    }),
  );

const querying: Command = async (process, plan, given, verb) => {
  needModule(process);
  await QUERIES.get(verb)?.(process, knownSide(process.world, process.machine, plan, verb), given);
};

const generations = printing((plan, { world, machine }) => {
  const { meta = refuse(NO_METADATA) } =
    sideFor(world, machine, plan)?.resource.disk ?? openLower(world, machine, plan, 'get-gi');
  const flags = [meta.state !== 'Inconsistent', meta.state === 'UpToDate' || meta.state === 'Consistent'];
  return `${showGenerations(meta)}:${flags.map(Number).join(':')}\n`;
});

const COMMANDS = new Map<string, Command>([
  ...Object.entries(REQUESTS).map(([name, run]): [string, Command] => [
    name,
    changing((side, _, given) => ask(side, name, () => run(side, given.has))),
  ]),
  ...[...QUERIES.keys()].map((name): [string, Command] => [name, querying]),
  ...Object.entries<Command>({
    up: adjusting,
    adjust: adjusting,
    'adjust-with-progress': adjusting,
    attach: changing(attach),
    connect: changing((side, plan, given) => connect(side, plan, given.has('discard-my-data'))),
    disconnect: changing((side, plan, given) => disconnect(side, plan, given.has('force'))),
    'disk-options': setting('disk'),
    'peer-device-options': setting('disk'),
    'net-options': setting('net'),
    'resource-options': setting('options'),
    'create-md': (process, plan, given) => createMetadata(process, plan, given.has('force')),
    'wipe-md': (process, plan, given) => wipeMetadata(process, plan, given.has('force')),
    'get-gi': generations,
    dump: printing(dumpResource),
    'sh-minor': printing(({ own }) => `${own.device}\n`),
    'sh-resource': printing(({ name }) => `${name}\n`),
    'sh-dev': printing(({ own }) => `/dev/drbd${own.device}\n`),
    'sh-ll-dev': printing(({ own }) => `${own.disk}\n`),
  }),
]);

/** As the kernel calls it: runs a handler of a resource, and tells the kernel how that ended. */
async function runHandler(process: Process, handler: string, name: string): Promise<number> {
  needRoot(process);
  const find = (world: World) => {
    const side = sideAt(world, { machine: process.machineName, resource: name.replace(/\/0$/, '') });
    return side && (sidesPerPeer(side).find(({ connection }) => connection.peerName === process.env.DRBD_PEER) ?? side);
  };
  const { resource, connection } = find(process.world) ?? refuse(`${name}: No such resource`, 10);
  const { options, minor, volume = 0 } = resource;
  const env = {
    ...process.env,
    DRBD_RESOURCE: resource.name,
    DRBD_MINOR: `${minor}`,
    DRBD_VOLUME: `${volume}`,
    DRBD_PEER: connection.peerName,
  };
  const status = await process.run(['/bin/sh', '-c', entryOf(options, handler) ?? ''], { env });
  process.transact((world) => {
    const side = find(world);
    if (side) drbdLog(side, 'connection', `helper command: /sbin/drbdadm ${handler} exit code ${status}`);
    if (side && handler === 'fence-peer') peerFenced(side, status);
  });
  return status;
}

async function run(process: Process, given: ParsedArgs): Promise<number | void> {
  const { stdout, machine } = process;
  const [verb, ...names] = given.operands;
  if (given.has('version')) return stdout.write(version(process));
  if (given.has('help') || verb === 'help') return stdout.write(usage(process));
  if (verb === 'hidden-commands')
    return stdout.write(`${inColumns([...COMMANDS.keys(), ...HANDLERS].filter((each) => !LISTED.includes(each)))}\n`);
  if (verb === undefined) {
    await stdout.write(`${usage(process)}\nNo command specified\n`);
    return 1;
  }
  if (HANDLERS.includes(verb)) return runHandler(process, verb, names[0] ?? '');
  const file = normalizePath(given.value('config-file') ?? CONFIG_FILE, process.cwd);
  const configured = () => readConfig(machine, file);
  if (verb === 'wait-con-int') return waitAtStartup(process);
  if (verb === 'sh-nop') return void configured();
  if (verb === 'sh-resources')
    return stdout.write(`${[...new Set(plansFor(machine, configured(), 'all').map(({ name }) => name))].join(' ')}\n`);
  const command =
    COMMANDS.get(verb) ?? refuse(unsimulatedVerb('drbdadm', verb) ?? `drbdadm: Unknown command '${verb}'`);
  if (names.length === 0 && verb !== 'status' && verb !== 'dump')
    refuse(`\nUSAGE: drbdadm ${verb} [OPTION...] {all|RESOURCE...}\n\nNo resource names specified`);
  const config = configured();
  const isAll = (names[0] ?? 'all') === 'all';
  const plans = (isAll ? ['all'] : names).flatMap((name) => plansFor(machine, config, name));
  if (plans.some(({ onlyPeer }) => onlyPeer) && !/^(dis)?connect$/.test(verb))
    refuse(`drbdadm: ${notSimulated(`'${verb}' for one of several peers`)}`);
  if (verb === 'resize' && given.has('size')) refuse(`drbdadm: ${notSimulated('option --size')}`);
  if (isAll && verb === 'status') {
    needModule(process);
    return showAll(process, given);
  }
  if (isAll && verb === 'dump') await stdout.write(dumpCommon(config));
  let status = 0;
  const isMeant = (plan: Plan, at: number) =>
    isResourceWide(verb) ? plan.name !== plans[at - 1]?.name : !(isClient(plan.own) && /^(attach|\w+-md)$/.test(verb));
  for (const plan of plans.filter(isMeant))
    status = Math.max(status, await attempt(process, () => command(process, overridden(plan, given), given, verb)));
  return status;
}

export const drbdadm: Program = async (process) => {
  // Older guides set the options for drbdsetup apart: `drbdadm -- --discard-my-data connect r0`.
  const given = await readCommandLine(process, {
    options: OPTIONS,
    usage: "try 'drbdadm help'\n",
    argv: process.argv.filter((word) => word !== '--'),
  });
  return typeof given === 'number' ? given : attempt(process, () => run(process, given));
};
