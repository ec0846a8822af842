import { entryOf } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { bindInterface, unbindInterface } from '../../../network/firewall';
import type { ZoneFile } from '../../../network/firewall-files';
import type { Process, Program } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import type { FirewallZone } from '../../../world/network';
import { argparse } from '../../kit/dialects';
import { exitWith, failWith } from '../../kit/errors';
import type { ParsedArgs } from '../../kit/options';
import { UsageError } from '../../kit/options';
import { readCommandLine } from '../../kit/program';
import { MODIFIERS, notRunning, printError, report, success, USAGE } from './answers';
import { addTo, isIn, kept, LIST_WORDS, listOfWord, removeFrom, setFlag, type Target, ZONE_FLAGS } from './change';
import { serviceOptions } from './definitions';
import { directOptions } from './direct';
import { codes, FirewallError } from './errors';
import { general } from './general';
import { compare, describeZone } from './listing';
import { OPTIONS } from './options';
import { permanentDefaultZone, permanentZones, structuredCopy, writeZone } from './permanent';
import { policyOptions } from './policies';
import { expireLater, timeoutOf } from './timeouts';

/** Python and the bus. */
const STARTUP_MS = 180;

const HELP = `
Usage: firewall-cmd [OPTIONS...]

General Options
  -h, --help           this text
  -V, --version        version of firewalld
  -q, --quiet          no status messages

Status Options
  --state              whether firewalld runs
  --reload             read the permanent configuration again; what is only in memory is lost
  --complete-reload    the same; that it also cuts open connections is not simulated
  --runtime-to-permanent
                       write what is in memory to the permanent configuration

Zone Options
  --get-default-zone   --set-default-zone=<zone>   --get-active-zones   --get-zones [--permanent]
  --list-all-zones [--permanent]   --info-zone=<zone> [--permanent]   --get-services [--permanent]
  --new-zone=<zone> --permanent    --get-zone-of-interface=<interface>

Options to Adapt and Query Zones (with [--permanent] [--zone=<zone>])
  --list-all  --list-services  --list-ports  --list-rich-rules  --list-interfaces  --list-sources
  --add-service=<service> [--timeout=<timeval>]   --remove-service=<service>   --query-service=<service>
  --add-port=<portid>[-<portid>]/<protocol>       --remove-port=...            --query-port=...
  --add-source=<source>                           --remove-source=...          --query-source=...
  --add-interface=<interface>                     --remove-interface=...       --change-interface=...
  --add-rich-rule='<rule>'                        --remove-rich-rule=...       --query-rich-rule=...
  --add-masquerade  --remove-masquerade  --query-masquerade

Direct Options (with --direct [--permanent])
  --add-rule|--remove-rule|--query-rule ipv4|ipv6 <table> <chain> <priority> <args>
  --get-rules|--remove-rules ipv4|ipv6 <table> <chain>   --get-all-rules

Options to Ask for Services
  --info-service=<service>   --new-service=<service> --permanent
  --service=<service> --permanent --add-port=<port>/<protocol>

`;

/** firewall-cmd: the command line of firewalld. */
export const firewallCmd: Program = async (process) => {
  const isDirect = process.argv.includes('--direct');
  const own = isDirect
    ? process.argv.filter((word, at) => at === 0 || word === '-q' || word === '--quiet')
    : process.argv;
  const args = await readCommandLine(process, {
    options: OPTIONS,
    dialect: argparse,
    order: 'none',
    usage: USAGE,
    argv: own,
  });
  if (typeof args === 'number') return args;
  await process.sleep(STARTUP_MS);
  try {
    return await (isDirect ? direct : run)(process, args);
  } catch (error) {
    if (error instanceof UsageError) return failWith(process, error.message, 2);
    if (!(error instanceof FirewallError)) throw error;
    if (!error.isWarning) {
      await printError(process, `Error: ${error.message}`);
      return codes[error.code];
    }
    await process.stderr.write(`Warning: ${error.message}\n`);
    return success(process, args);
  }
};

/** A killed daemon leaves its rules behind, but doesn't answer. */
const runningState = ({ machine }: Process) =>
  machine.units['firewalld.service']?.mainPid ? machine.network.firewall : null;

async function run(process: Process, args: ParsedArgs): Promise<number> {
  const { machine } = process;
  const state = runningState(process);
  if (args.has('help')) return exitWith(process, HELP);
  if (args.has('version')) {
    if (!state) return notRunning(process);
    const version = machine.packages.firewalld?.version.replace(/-.*/, '') ?? '1.2.1';
    await process.stdout.write(`${version}\n`);
    return 0;
  }
  if (args.has('state')) {
    if (args.has('permanent')) throw new UsageError(`${USAGE}Can't use stand-alone options with other options.`);
    if (state?.failed) {
      await printError(process, 'failed');
      return codes.RUNNING_BUT_FAILED;
    }
    if (state) await process.stdout.write('running\n');
    else await printError(process, 'not running');
    return state ? 0 : codes.NOT_RUNNING;
  }
  const actions = args.given.filter(({ key }) => !MODIFIERS.has(key));
  if (actions.length === 0) {
    if (!state) return notRunning(process);
    await process.stderr.write(`State: running\n\nNo options specified\n${USAGE}`);
    return 2;
  }
  if (!state) return notRunning(process);
  if (process.credentials.uid !== 0 && actions.some(({ key }) => !/^(get|list|info|query|path)-/.test(key)))
    return notAuthorized(process);
  return (await general(process, args)) ?? zoneOptions(process, args);
}

async function direct(process: Process, args: ParsedArgs): Promise<number> {
  if (!runningState(process)) return notRunning(process);
  if (process.credentials.uid !== 0) return notAuthorized(process);
  return (await directOptions(process)) ?? success(process, args);
}

async function notAuthorized(process: Process): Promise<number> {
  await printError(
    process,
    'Authorization failed.\n    Make sure polkit agent is running or run the application as superuser.',
  );
  return codes.NOT_AUTHORIZED;
}

/** Options that adapt or query a zone. */
async function zoneOptions(process: Process, args: ParsedArgs): Promise<number> {
  const permanent = args.has('permanent');
  if (args.has('service')) return serviceOptions(process, args);
  const timeout = timeoutOf(args, USAGE);
  if (args.has('policy')) {
    if (args.has('zone')) throw new UsageError(`${USAGE}Can't use --zone with --policy.`);
    const done = policyOptions(process, args, MODIFIERS, USAGE);
    if ('problems' in done) {
      const warnings = done.problems.filter((problem) => problem.isWarning);
      return report(
        process,
        args,
        done.changes,
        warnings,
        done.problems.filter((problem) => !problem.isWarning),
      );
    }
    await process.stdout.write(done.text);
    return done.status;
  }
  const zoneName =
    args.value('zone') ??
    (permanent ? permanentDefaultZone(process.machine) : (process.machine.network.firewall?.defaultZone ?? 'public'));
  const lookUp = (machine: Machine): { file: ZoneFile | null; zone: FirewallZone } => {
    const file = permanent ? (entryOf(permanentZones(machine), zoneName) ?? null) : null;
    const zone = permanent ? file?.zone : entryOf(machine.network.firewall?.zones, zoneName);
    if (!zone) throw new FirewallError('INVALID_ZONE', zoneName);
    return { file, zone };
  };
  const target = (machine: Machine, zone: FirewallZone): Target => ({
    machine,
    zoneName,
    zone,
    permanent,
    state: permanent ? null : machine.network.firewall,
  });
  const { zone, file: stored } = lookUp(process.machine);
  const asked = args.has('get-short') ? 'short' : args.has('get-description') ? 'description' : undefined;
  if (stored && asked) return exitWith(process, `${stored[asked]}\n`);
  const listed = await listOption(process, args, zoneName, zone, permanent);
  if (listed !== null) return listed;
  const queried = await queryOption(process, args, target(process.machine, structuredCopy(zone)));
  if (queried !== null) return queried;
  if (permanent && (await leaveToNetworkManager(process, args, zoneName))) return success(process, args);
  const warnings: FirewallError[] = [];
  const errors: FirewallError[] = [];
  let changes = 0;
  process.transact((world, machine) => {
    const { file: found, zone: draft } = lookUp(machine);
    const file = found && { ...found };
    const own = target(machine, draft);
    for (const option of args.given) {
      if (MODIFIERS.has(option.key)) continue;
      try {
        if (file && option.key === 'set-short') file.short = option.value ?? '';
        else if (file && option.key === 'set-description') file.description = option.value ?? '';
        else change(own, option.key, option.value ?? '');
        changes++;
        if (timeout > 0) {
          const word = option.key.replace(/^add-/, '');
          const list = LIST_WORDS.find((candidate) => candidate === word);
          const value = list ? kept(own, list, option.value ?? '') : '';
          expireLater(world, machine, timeout, { zone: zoneName, word, value });
        }
      } catch (error) {
        if (!(error instanceof FirewallError)) throw error;
        (error.isWarning ? warnings : errors).push(error);
      }
    }
    if (file && changes > 0) writeZone(world, machine, zoneName, { ...file, zone: draft });
  });
  if (changes > 0) for (const option of args.given) await warnOfUnsimulated(process, option.key, option.value ?? '');
  return report(process, args, changes, warnings, errors);
}

/** The permanent zone of an interface that NetworkManager has connected is a property of its profile. */
async function leaveToNetworkManager(process: Process, args: ParsedArgs, zoneName: string): Promise<boolean> {
  const actions = args.given.filter(({ key }) => !MODIFIERS.has(key));
  const [{ key = '', value: device = null } = {}] = actions;
  const uuid = entryOf(process.machine.network.activeConnections, device ?? '');
  if (actions.length > 1 || !/^(add|change)-interface$/.test(key) || !uuid || !device || device === 'lo') return false;
  if ((await process.run(['nmcli', 'connection', 'modify', uuid, 'connection.zone', zoneName])) !== 0) return false;
  process.transact((_, machine) => bindInterface(machine, device, zoneName));
  if (!args.has('quiet'))
    await process.stdout.write(`The interface is under control of NetworkManager, setting zone to '${zoneName}'.\n`);
  return true;
}

/** Masquerading acts only on forwarded ports, and of all ICMP messages only ping's requests are filtered. */
async function warnOfUnsimulated({ stderr }: Process, option: string, value: string): Promise<void> {
  const warn = (what: string) => stderr.write(`Warning: ${notSimulated(what)}\n`);
  if (option === 'add-masquerade') await warn("routing other machines' traffic, except to a forwarded port,");
  if (option === 'add-icmp-block' && value !== 'echo-request') await warn(`blocking ${value}`);
  if (option !== 'add-rich-rule') return;
  const words = value.replace(/"[^"]*"/g, '').split(/\s+/);
  for (const word of ['log', 'nflog', 'audit', 'limit', 'mark', 'masquerade'])
    if (words.includes(word)) await warn(`'${word}' in a rich rule`);
}

async function listOption(
  process: Process,
  args: ParsedArgs,
  zoneName: string,
  zone: FirewallZone,
  permanent: boolean,
): Promise<number | null> {
  const option = args.given.find(({ key }) => key.startsWith('list-') || key === 'get-target');
  if (!option) return null;
  if (option.key === 'list-all') {
    const running = entryOf(process.machine.network.firewall?.zones, zoneName);
    const active = running !== undefined && (running.interfaces.length > 0 || running.sources.length > 0);
    await process.stdout.write(describeZone(zoneName, zone, active));
    return 0;
  }
  if (option.key === 'get-target') {
    if (!permanent) throw new UsageError(`${USAGE}Option can be used only with --permanent.`);
    await process.stdout.write(`${zone.target === 'REJECT' ? '%%REJECT%%' : zone.target}\n`);
    return 0;
  }
  const word = option.key.slice('list-'.length, -1);
  const found = LIST_WORDS.find((candidate) => candidate === word);
  const list = found ? [...listOfWord(structuredCopy(zone), found)] : [];
  const separator = word === 'rich-rule' || word === 'forward-port' ? '\n' : ' ';
  if (word !== 'port') list.sort(compare);
  await process.stdout.write(`${list.join(separator)}\n`);
  return 0;
}

async function queryOption(process: Process, args: ParsedArgs, target: Target): Promise<number | null> {
  const option = args.given.find(({ key }) => key.startsWith('query-'));
  if (!option) return null;
  const word = option.key.slice('query-'.length);
  const found = LIST_WORDS.find((candidate) => candidate === word);
  let yes = false;
  if (found) yes = isIn(target, found, option.value ?? '');
  else if (word === 'masquerade') yes = target.zone.masquerade;
  else if (word === 'forward') yes = target.zone.forward ?? false;
  else if (word === 'icmp-block-inversion') yes = target.zone.icmpBlockInversion ?? false;
  if (!args.has('quiet')) await process.stdout.write(yes ? 'yes\n' : 'no\n');
  return yes ? 0 : 1;
}

/** One `--add-…`, `--remove-…`, `--change-…` or `--set-target` on a draft. */
function change(target: Target, option: string, given: string): void {
  const dash = option.indexOf('-');
  const verb = option.slice(0, dash);
  const word = option.slice(dash + 1);
  const list = LIST_WORDS.find((candidate) => candidate === word);
  const flag = ZONE_FLAGS.find((candidate) => candidate === word);
  if (list && verb === 'add') addTo(target, list, given);
  else if (list && verb === 'remove') removeFrom(target, list, given);
  else if (verb === 'change' && (word === 'interface' || word === 'zone')) changeInterface(target, given);
  else if (verb === 'change' && word === 'source') target.zone.sources.push(given);
  else if (flag) setFlag(target, flag, verb === 'add');
  else if (option === 'set-target') setTarget(target, given);
  else throw new UsageError(`${USAGE}Option --${option} can't be used here.`);
}

function changeInterface(target: Target, device: string): void {
  if (target.permanent) {
    target.zone.interfaces = [...target.zone.interfaces.filter((name) => name !== device), device];
    return;
  }
  unbindInterface(target.machine, device);
  target.zone.interfaces.push(device);
}

function setTarget(target: Target, given: string): void {
  if (!target.permanent) throw new UsageError(`${USAGE}Option can be used only with --permanent.`);
  const targets: Record<string, FirewallZone['target']> = {
    default: 'default',
    ACCEPT: 'ACCEPT',
    DROP: 'DROP',
    REJECT: 'REJECT',
    '%%REJECT%%': 'REJECT',
  };
  const wanted = entryOf(targets, given);
  if (!wanted) throw new FirewallError('INVALID_TARGET', given);
  target.zone.target = wanted;
}
