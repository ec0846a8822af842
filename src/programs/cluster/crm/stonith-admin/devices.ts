import { absenceOf } from '../../../../agents/absence';
import { agents } from '../../../../agents/agents';
import { loadAgents } from '../../../../agents/metadata';
import { loadAgentSource } from '../../../../agents/source';
import { setEntry } from '../../../../kernel/records';
import {
  askDevice,
  askDevicesFor,
  registerDevice,
  registerLevel,
  unregisterDevice,
  unregisterLevel,
} from '../../../../pacemaker/fencer/client';
import { hostNames } from '../../../../pacemaker/fencer/hosts';
import { refreshDevices } from '../../../../pacemaker/fencer/registry';
import { deviceIds } from '../../../../pacemaker/fencer/search';
import { LAST_LEVEL } from '../../../../pacemaker/fencer/topology';
import type { FencingLevel } from '../../../../world/fencing';
import { TextInput } from '../../../kit/lines';
import { xml, xmlText } from '../output';
import { EX, type Tool, ToolError } from '../tool';
import { awaitAnswer, needFencer, printNames, tellFencer, timeoutOf } from './fencer';

/** `--list-registered` */
export function registered(tool: Tool): number {
  needFencer(tool);
  const ids = tellFencer(tool, (world, machine) => {
    refreshDevices(world, machine);
    return deviceIds(machine);
  });
  return printNames(tool, 'fence devices', 'device', 'fence device', ids);
}

/** `--list`: devices of this node that can fence a host. */
export async function capable(tool: Tool): Promise<number> {
  needFencer(tool);
  const host = tool.args.value('list') ?? '';
  const key = tellFencer(tool, (world, machine) => askDevicesFor(world, machine, host, timeoutOf(tool), agents));
  const answer = await awaitAnswer(tool, key);
  const ids = (answer?.stdout ?? '').split('\n').filter((id) => id !== '');
  return printNames(tool, 'fence devices', 'device', 'fence device', ids);
}

/** `--list-installed` */
export async function installed(tool: Tool): Promise<number> {
  const source = (await loadAgentSource()).on({ machine: tool.process.machine, scripts: new Map() });
  // The plug-ins of cluster-glue come first.
  const types = source
    .types('stonith', null)
    .toSorted((a, b) => Number(a.startsWith('fence_')) - Number(b.startsWith('fence_')));
  return printNames(tool, 'installed fence devices', 'device', 'fence device', types);
}

async function ask(tool: Tool, device: string, action: 'list' | 'monitor') {
  needFencer(tool);
  const key = tellFencer(tool, (world, machine) => askDevice(world, machine, device, action, timeoutOf(tool), agents));
  return key === null ? null : ((await awaitAnswer(tool, key)) ?? { ok: false, stdout: '', rc: 1 });
}

/** `--list-targets` */
export async function targets(tool: Tool): Promise<number> {
  const answer = await ask(tool, tool.args.value('list-targets') ?? '', 'list');
  if (!answer?.ok) {
    tool.report(`Couldn't list targets: ${answer ? 'No data available' : 'No such device'}`);
    return answer ? EX.error : EX.noSuch;
  }
  return printNames(tool, 'fence targets', 'target', 'fence target', hostNames(answer.stdout));
}

/** `--query`: says nothing but its status. */
export async function query(tool: Tool): Promise<number> {
  const device = tool.args.value('query') ?? '';
  const answer = await ask(tool, device, 'monitor');
  if (answer?.ok) return EX.ok;
  // One that can't be watched may still list what it can fence.
  const list = answer && (await ask(tool, device, 'list'));
  return list?.ok ? EX.ok : list ? EX.error : EX.noSuch;
}

function agentOf(tool: Tool): string {
  const agent = tool.args.value('agent');
  if (agent === undefined) {
    tool.report('Please specify an agent to query using -a,--agent [value]');
    tool.complain(tool.usage);
    throw new ToolError('', EX.usage);
  }

  const { machine } = tool.process;
  const absence = !agents.fence(machine, agent) && absenceOf(machine, { standard: 'stonith', type: agent });
  if (absence) throw new ToolError(absence, EX.noSuch);
  return agent;
}

/** `--option NAME=VALUE` and `--env-option NAME`. */
function parametersOf({ args, process }: Tool): Record<string, string> {
  const parameters: Record<string, string> = {};
  for (const pair of args.values('option')) {
    const at = pair.indexOf('=');
    if (at > 0) setEntry(parameters, pair.slice(0, at), pair.slice(at + 1));
  }
  for (const name of args.values('env-option')) {
    const value = process.env[`OCF_RESKEY_${name}`];
    if (value === undefined) throw new ToolError(`Invalid option: -e ${name}`, EX.usage);
    setEntry(parameters, name, value);
  }
  return parameters;
}

/** `--register` */
export function register(tool: Tool): number {
  const agent = agentOf(tool);
  needFencer(tool);
  const id = tool.args.value('register') ?? '';
  const parameters = parametersOf(tool);
  tellFencer(tool, (world, machine) => registerDevice(world, machine, id, { agent, parameters }));
  return EX.ok;
}

/** `--deregister` */
export function deregister(tool: Tool): number {
  needFencer(tool);
  const id = tool.args.value('deregister') ?? '';
  tellFencer(tool, (world, machine) => unregisterDevice(world, machine, id));
  return EX.ok;
}

/** `NAME`, `@PATTERN` or `ATTR=VALUE`. */
function levelTarget(text: string): FencingLevel['target'] {
  if (text.startsWith('@')) return { kind: 'pattern', text: text.slice(1) };
  const at = text.indexOf('=');
  if (at < 0) return { kind: 'node', text };
  return { kind: 'attribute', name: text.slice(0, at), value: text.slice(at + 1) };
}

/** `--register-level`, `--deregister-level` */
export function changeLevel(tool: Tool, command: 'register-level' | 'deregister-level'): number {
  needFencer(tool);
  const { args } = tool;
  const text = args.value(command) ?? '';
  const index = Number.parseInt(args.value('index') ?? '0', 10);
  const level = { index, target: levelTarget(text) };
  if (!(index >= 1 && index <= LAST_LEVEL)) {
    const verb = command === 'register-level' ? 'register' : 'unregister';
    tool.report(`Can't ${verb} topology level ${index} for ${text}: Invalid argument`);
    return EX.usage;
  }
  const devices = [...args.values('device')];
  tellFencer(tool, (_world, machine) =>
    command === 'register-level' ? registerLevel(machine, { ...level, devices }) : unregisterLevel(machine, level),
  );
  return EX.ok;
}

/** `--metadata` */
export async function metadata(tool: Tool): Promise<number> {
  const agent = agentOf(tool);
  const { machine } = tool.process;
  const found = agents.fence(machine, agent) && (await tool.process.capture([agent, '-o', 'metadata']));
  if (found?.status !== 0) {
    const reason = absenceOf(machine, { standard: 'stonith', type: agent }) ?? 'No such device';
    tool.report(`Can't get fence agent meta-data: ${reason}`);
    return EX.noSuch;
  }
  tool.item(found.stdout.replace(/^<\?xml.*\?>\n/, ''), () => xmlText('metadata', found.stdout));
  return EX.ok;
}

/** `--validate` */
export async function validate(tool: Tool): Promise<number> {
  const agent = agentOf(tool);
  const { process } = tool;
  const known = agents.fence(process.machine, agent) !== undefined;
  const options = Object.entries(parametersOf(tool)).map(([name, value]) => `${name}=${value}`);
  // Whom it would be about isn't known yet; agents that want to be told hear of somebody.
  const facts = (await loadAgents()).agent('stonith', null, agent);
  const argument = facts && !facts.parameters.some(({ name }) => name === 'plug') ? 'port' : 'plug';
  const stdin = ['action=validate-all', ...options, `${argument}=node1`, ''].join('\n');
  const result = known ? await process.capture([agent], { stdin: new TextInput(stdin) }) : null;
  const valid = result?.status === 0;
  const said = result ? `${result.stdout}${result.stderr}` : `Agent ${agent} not found`;
  if (tool.isXml) {
    const output = result?.stderr ? [xmlText('output', result.stderr, { source: 'stderr' })] : [];
    const command = valid ? [] : [xml('command', { code: '-201' }, output)];
    tool.elements.push(xml('validate', { agent, valid: String(valid) }, command));
  }
  tool.print(`Validation of ${agent} ${valid ? 'succeeded' : 'failed'}\n${said === '' ? '' : `${said}\n`}`);
  return valid ? EX.ok : known ? EX.error : EX.noSuch;
}
