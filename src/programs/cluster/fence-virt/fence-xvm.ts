import { entryOf } from '../../../kernel/records';
import { readFileIfThere } from '../../../machine/files';
import { closeSockets, listen } from '../../../network/sockets';
import type { Process, Program } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { exitWith } from '../../kit/errors';
import { UsageError } from '../../kit/options';
import { programName, readCommandLine } from '../../kit/program';
import { obeysFenceAgent } from '../../virt/hypervisor/attempts';
import { factsOf } from '../fence/facts';
import { metadata } from '../fence/usage';
import { DEFAULT_KEY, DEFAULT_PORT } from './daemon';
import { ANSWER, carryOut, type FenceRequest, isAnswered, listing } from './request';
import { usage } from './usage';

const OPTIONS = [
  'debug: -d',
  'ip_family: -i <family>',
  'multicast_address: -a <address>',
  'ipport: -p <port>',
  'retrans: -r <retrans>',
  'auth: -C <auth>',
  'hash: -c <hash>',
  'key_file: -k <file>',
  'plug: -n <domain>',
  'use_uuid: -u',
  'action: -o <operation>',
  'timeout: -t <timeout>',
  'help: -?',
  'help: -h',
  'version: -V',
  'delay: -w <delay>',
];

const VERSION = 'fence_xvm 1.9.0\nfence release 4.12.1\n';
const ACTIONS = ['null', 'off', 'on', 'reboot', 'status', 'list', 'list-status', 'monitor', 'validate-all', 'metadata'];
const DIGESTS = ['none', 'sha1', 'sha256', 'sha512'];
const MULTICAST = '225.0.0.12';

/** Old names on standard input. */
const OLD: Readonly<Record<string, string>> = {
  port: 'plug',
  domain: 'plug',
  option: 'action',
  ipaddr: 'multicast_address',
};

/** The call's own mistakes; what the program says of them goes to standard output. */
interface Call {
  readonly settings: ReadonlyMap<string, string>;
  readonly mistakes: readonly string[];
}

async function readCall(process: Process, names: readonly string[]): Promise<Call> {
  const settings = new Map<string, string>();
  const mistakes: string[] = [];
  const take = (name: string, value: string) => {
    if (name === 'plug' && settings.has('plug')) mistakes.push('Domain/UUID may not be specified more than once');
    settings.set(name, value);
  };
  if (process.argv.length > 1) {
    // Most guides use -H, the old spelling of -n, which the usage screen no longer lists.
    const { options } = await factsOf('fence_xvm', [...OPTIONS, 'plug: -H <domain>']);
    for (const { key, value } of (await readCommandLine(process, { options, exitOnError: false })).given)
      take(key, value ?? '1');
    return { settings, mistakes };
  }
  for (const line of (await process.stdin.readAll()).split('\n').map((each) => each.trim())) {
    const [, name = '', value = ''] = /^([^=#]+)(?:=(.*))?$/.exec(line) ?? [];
    if (name === '') continue;
    const known = entryOf(OLD, name) ?? name;
    if (names.includes(known)) take(known, value);
    else if (name !== 'nodename') await process.stderr.write(`Parse error: Ignoring unknown option '${name}'\n`);
  }
  return { settings, mistakes };
}

/** What is wrong with the values, in the program's words. */
function* valueMistakes(settings: ReadonlyMap<string, string>): Generator<string> {
  const number = (name: string, least: number) => {
    const value = settings.get(name);
    return value === undefined || (/^\d+$/.test(value) && Number(value) >= least) ? null : value;
  };
  const port = number('ipport', 1);
  if (port !== null) yield `Invalid port: '${port}'`;
  const retrans = number('retrans', 1);
  if (retrans !== null) yield `Invalid retransmit time: '${retrans}'`;
  const { auth = 'sha256', hash = 'sha256', action = 'reboot' } = Object.fromEntries(settings);
  if (!DIGESTS.includes(auth)) yield `Unsupported auth type: ${auth}`;
  if (!DIGESTS.includes(hash)) yield `Unsupported hash: ${hash}`;
  if (!ACTIONS.includes(action)) yield `Unsupported operation: ${action}`;
  const timeout = number('timeout', 1);
  if (timeout !== null) yield `Invalid timeout: '${timeout}'`;
  const delay = number('delay', 0);
  if (delay !== null) yield `Invalid delay: '${delay}'`;
}

const WITHOUT_DOMAIN = ['list', 'list-status', 'monitor'];

/** fence_xvm: asks the host of this virtual machine, by multicast, to switch one. */
export const fenceXvm: Program = async (process) => {
  const facts = await factsOf('fence_xvm', OPTIONS);
  const say = (text: string, status: number) => exitWith(process, text, status);
  const screen = usage(programName(process), facts);
  let call: Call;
  try {
    call = await readCall(
      process,
      facts.options.map(({ key }) => key),
    );
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    await process.stderr.write(`${process.argv[0]}: ${error.message}\n`);
    return say(screen, 0);
  }
  const { settings } = call;
  if (settings.has('help')) return say(screen, 0);
  if (settings.has('version')) return say(VERSION, 0);
  const action = settings.get('action') ?? 'reboot';
  if (action === 'metadata') return say(metadata(facts), 0);
  const mistakes = [...call.mistakes, ...valueMistakes(settings)];
  const domain = settings.get('plug') ?? '';
  if (domain === '' && !WITHOUT_DOMAIN.includes(action)) mistakes.push('No domain specified!');
  if (mistakes.length > 0) return say(`${mistakes.join('\n')}\n${screen}`, 1);
  if (action === 'validate-all' || action === 'null') return 0;
  await process.sleep(1000 * Number(settings.get('delay') ?? 0));
  const keyFile = settings.get('key_file') ?? DEFAULT_KEY;
  const key = readFileIfThere(process.machine, keyFile);
  if (key === undefined) await process.stdout.write(`Could not read ${keyFile}; trying without authentication\n`);
  return ask(
    process,
    {
      action,
      domain,
      key,
      port: Number(settings.get('ipport') ?? DEFAULT_PORT),
      address: settings.get('multicast_address') ?? MULTICAST,
    },
    keyFile,
    1000 * Number(settings.get('timeout') ?? 30),
  );
};

/** Sends the question again and again until a host connects back, and gives the exit status for its answer. */
async function ask(process: Process, request: FenceRequest, keyFile: string, patience: number): Promise<number> {
  const { pid, machineName } = process;
  const unit = `fence_xvm.${pid}`;
  const openPort = (_world: World, machine: Machine) =>
    listen(machine, { protocol: 'tcp', address: '0.0.0.0', port: request.port, process: 'fence_xvm', pid, unit });
  process.announce({
    kind: 'fencing',
    target: request.domain,
    repeat(copy) {
      copy.transact(openPort);
      const { world, machine } = copy;
      if (!isAnswered(world, machine, { ...request, key: readFileIfThere(machine, keyFile) })) return false;
      return WITHOUT_DOMAIN.includes(request.action) || obeysFenceAgent(world, request.domain, request.action);
    },
  });

  process.transact(openPort);
  try {
    const hasAnswer = await process.until((world) => {
      const guest = world.machines[machineName];
      return (guest && isAnswered(world, guest, request)) || undefined;
    }, patience);
    if (!hasAnswer) return await exitWith(process, 'Timed out waiting for response\nOperation failed\n', 1);
    await process.sleep(20);
  } finally {
    process.transact((_world, machine) => closeSockets(machine, unit));
  }
  if (request.action === 'monitor') return 0;
  if (WITHOUT_DOMAIN.includes(request.action)) return exitWith(process, listing(process.world));
  const answer = await carryOut(process, request);
  if (answer === ANSWER.failed) await process.stdout.write('Operation failed\n');
  else if (request.action === 'status') await process.stdout.write(`Status: ${answer === ANSWER.off ? 'OFF' : 'ON'}\n`);
  return answer;
}
