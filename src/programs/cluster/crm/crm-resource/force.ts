import { absenceOf } from '../../../../agents/absence';
import { findAgent } from '../../../../agents/agents';
import { ocfCodeOf } from '../../../../agents/lsb';
import { ocfEnvironment, script, scriptCommand } from '../../../../agents/ocf/script';
import { entryOf, setEntry } from '../../../../kernel/records';
import { agentName } from '../../../../pacemaker/display/agent-name';
import type { AgentCall, AgentResult } from '../../../../pacemaker/executor/agent';
import { missingAgent } from '../../../../pacemaker/executor/executor';
import { STATUS } from '../../../../pacemaker/executor/history';
import { opStatusText, rcText } from '../../../../pacemaker/exit-status';
import type { Cluster } from '../../../../pacemaker/scheduler/model/cluster';
import type { Resource } from '../../../../pacemaker/scheduler/model/resource';
import { isActive, recordedName } from '../../../../pacemaker/scheduler/model/tree';
import { readableDuration } from '../../../../pacemaker/time';
import { captureWithin } from '../../../../shell/time-limit';
import { parametersOf } from '../../agents/ocf-agent';
import { SHOW_TRACE } from '../../agents/traced-process';
import { exitText } from '../exit-codes';
import { xml, xmlText } from '../output';
import { EX, type Tool, ToolError } from '../tool';
import { isKnownAgent } from './agents';
import type { Context } from './context';
import { timeoutOf } from './timeout';

const ACTIONS: Readonly<Record<string, string>> = {
  'force-start': 'start',
  'force-stop': 'stop',
  'force-promote': 'promote',
  'force-demote': 'demote',
  'force-check': 'monitor',
  validate: 'validate-all',
};

/** Commands that run an agent past the cluster. */
export const FORCED: readonly string[] = Object.keys(ACTIONS);

const UNSAFE: readonly string[] = ['force-start', 'force-demote', 'force-promote'];

/** What is run: a resource's agent, or one that --class and its kin name. */
interface Subject {
  /** As it was named; null where only the agent was. */
  named: string | null;
  /** As the agent hears it. */
  id: string;
  class: string;
  provider: string | null;
  type: string;
  parameters: Record<string, string>;
  timeoutMs: number;
}

/** Parameters as an agent gets them, meta attributes among them. */
function environmentOf(cluster: Cluster, resource: Resource): Record<string, string> {
  const own = cluster.parameters(resource, null);
  const meta = [...resource.meta].map(([name, value]) => [`CRM_meta_${name.replaceAll('-', '_')}`, value]);
  return { ...Object.fromEntries(meta), ...Object.fromEntries(own) };
}

/** `NAME=VALUE` behind the options counts instead of what is configured. */
function overridesOf(tool: Tool): [string, string][] {
  return tool.args.operands.map((operand) => {
    const [name = '', ...value] = operand.split('=');
    return [name, value.join('=')];
  });
}

/** `--validate`, `--force-start` and their kin: an agent's action on this machine, past the cluster. */
export async function force(context: Context, command: string): Promise<number> {
  const { tool, resource: named, cluster } = context;
  if (!named) return EX.usage;
  // The check applies only if the clone itself is named, not the resource in it.
  if (named.kind === 'clone' && UNSAFE.includes(command) && !tool.args.has('force') && isActive(named)) {
    tool.error(
      `It is not safe to ${entryOf(ACTIONS, command)} ${named.id} here: the cluster claims it is already active`,
    );
    tool.error(`Try setting target-role=Stopped first or specifying the force option`);
    tool.error('Error performing operation: Operation not safe');
    return EX.unsafe;
  }
  const resource = named.kind === 'clone' ? (named.children[0] ?? named) : named;
  if (resource.kind !== 'primitive') {
    tool.report(`Sorry, the ${command} option doesn't support group resources`);
    tool.error(`Error performing operation: ${exitText(UNIMPLEMENTED)}`);
    return UNIMPLEMENTED;
  }
  const { class: standard, provider, type } = resource.agent;
  const operation = cluster.operation(resource, entryOf(ACTIONS, command) ?? 'monitor', 0, null);
  return execute(tool, command, {
    named: context.id,
    id: recordedName(resource),
    class: standard,
    provider,
    type,
    parameters: environmentOf(cluster, resource),
    timeoutMs: timeoutOf(tool) ?? (operation.timeoutMs || TIMEOUT),
  });
}

/** The same for an agent that no resource stands for. */
export async function forceAgent(tool: Tool, command: string): Promise<number> {
  const { args } = tool;
  const parameters: Record<string, string> = {};
  for (const option of args.values('option')) {
    const [name = '', ...value] = option.split('=');
    if (value.length === 0) throw new ToolError('Error parsing option --option', EX.usage);
    setEntry(parameters, name, value.join('='));
  }
  const standard = args.value('class') ?? '';
  const provider = args.value('provider') ?? null;
  const type = args.value('agent') ?? '';
  if (!(await isKnownAgent(tool, standard, provider, type))) {
    const unknown =
      standard === 'stonith'
        ? `${type} is not a known stonith agent`
        : `${standard}:${provider ?? ''}:${type} is not a known resource`;
    throw new ToolError(absenceOf(tool.process.machine, { standard, provider, type }) ?? unknown, EX.usage);
  }
  const timeoutMs = timeoutOf(tool) ?? TIMEOUT;
  return execute(tool, command, { named: null, id: 'test', class: standard, provider, type, parameters, timeoutMs });
}

/** Unimplemented, as exit status and as OCF code. */
const UNIMPLEMENTED = 3;

/** Runs the action and tells its result, which is the exit status too. */
async function execute(tool: Tool, command: string, subject: Subject): Promise<number> {
  const level = tool.args.value(command);
  if (level !== undefined && !/^\d+$/.test(level))
    throw new ToolError(`Invalid check level setting: ${level}`, EX.usage);
  const overrides = overridesOf(tool);
  const of = subject.named === null ? '' : ` for '${subject.named}'`;
  for (const [name, value] of overrides)
    tool.print(`Overriding the cluster configuration${of} with '${name}' = '${value}'\n`);
  const parameters = {
    ...parametersOf(tool.process.env),
    ...subject.parameters,
    ...Object.fromEntries(overrides),
    CRM_meta_timeout: String(subject.timeoutMs),
  };
  // Only OCF agents (and init scripts) can be run by hand: units and fence devices have daemons of their own.
  const isManual = subject.class === 'ocf' || subject.class === 'lsb';
  const result: AgentResult = isManual
    ? await runAgent(tool, { ...subject, parameters }, entryOf(ACTIONS, command) ?? 'monitor', level)
    : {
        rc: UNIMPLEMENTED,
        status: STATUS.error,
        reason: `Manual execution of the ${subject.class} standard is unsupported`,
      };
  if (tool.isXml) addElement(tool, command, subject, overrides, result);
  else printResult(tool, command, subject, result);
  if (result.rc !== 0) tool.error(`Error performing operation: ${exitText(result.rc)}`);
  return result.rc;
}

/** Why an agent was not run to its end; null if it was. */
function obstacleOf({ release }: Tool, { status }: AgentResult): string | null {
  if (status === STATUS.timeout) return opStatusText(String(status), release);
  if (status === STATUS.notInstalled) return 'Not installed';
  return status === STATUS.error ? 'Error' : null;
}

function printResult(tool: Tool, command: string, subject: Subject, result: AgentResult): void {
  const whose = subject.named === null ? '' : ` for ${subject.named}`;
  const operation = `Operation ${command}${whose} (${agentName(subject)})`;
  const obstacle = obstacleOf(tool, result);
  if (obstacle !== null) {
    tool.complain(`${operation} could not be executed (${obstacle}: ${result.reason})\n`);
    return;
  }
  const reason = result.reason ? `: ${result.reason}` : '';
  tool.print(`${operation} returned ${result.rc} (${rcText(result.rc, tool.release)}${reason})\n`);
  if (result.output) tool.print(`${result.output}\n`);
}

function addElement(
  tool: Tool,
  command: string,
  subject: Subject,
  overrides: readonly [string, string][],
  result: AgentResult,
): void {
  const rsc = subject.named ?? undefined;
  const status = xml('agent-status', {
    code: String(result.rc),
    message: rcText(result.rc, tool.release),
    execution_code: String(result.status ?? STATUS.done),
    execution_message: obstacleOf(tool, result) ?? 'complete',
    reason: result.reason,
  });
  const replaced = overrides.map(([name, value]) => xml('override', { name, value, rsc }));
  const output = result.output
    ? [xml('command', { code: String(result.rc) }, [xmlText('output', result.output, { source: 'stderr' })])]
    : [];
  const facts = { class: subject.class, type: subject.type, rsc, provider: subject.provider ?? undefined };
  const children = [xml('overrides', {}, replaced), status, ...output];
  tool.elements.push(xml('resource-agent-action', { action: command, ...facts }, children));
}

async function runAgent(tool: Tool, subject: Subject, action: string, level?: string): Promise<AgentResult> {
  const { process } = tool;
  const { parameters, id } = subject;
  const about = { class: subject.class, provider: subject.provider, type: subject.type };
  const scratch: Record<string, string> = {};
  let said = '';
  const log = (line: string) => {
    said += line;
  };
  const showsTrace = tool.args.has('verbose');
  const call = <T>(use: (call: AgentCall) => T): T =>
    process.transact((world, machine) =>
      use({
        world,
        machine,
        resource: { id, ...about },
        action,
        callId: 0,
        intervalMs: 0,
        parameters,
        scratch,
        log,
        showsTrace,
      }),
    );
  const agent = findAgent(process.machine, about);
  if (!agent) return missingAgent(subject.type);
  // Begun as the executor does it, a script would run a second time beside this one.
  if (agent.begin === script.begin) return runScript(tool, subject, action, level);
  const deadline = process.world.now + subject.timeoutMs;
  let wait = call((each) => agent.begin(each));
  for (;;) {
    if (wait === 'asynchronous') return runScript(tool, subject, action, level);
    const left = deadline - process.world.now;
    await process.sleep(Math.min(wait, left));
    if (wait > left) {
      const reason = call((each) => agent.abandon?.(each));
      return lateResult(subject, said, reason);
    }

    const result = call((each) => agent.finish(each));
    if ('rc' in result) {
      const reason = result.reason ? `ocf-exit-reason:${result.reason}\n` : '';
      return { ...result, output: said + (result.output ?? reason) };
    }
    wait = result.again;
  }
}

/** As in the executor, an exit reason that the agent has written by then is kept. */
function lateResult({ class: standard, timeoutMs }: Subject, output: string, reason?: string): AgentResult {
  const kind = standard === 'ocf' ? 'Resource agent' : 'Process';
  const late = `${kind} did not complete within ${readableDuration(timeoutMs)}`;
  return { rc: 1, status: STATUS.timeout, reason: reason ?? late, output };
}

/** What an operation without a timeout of its own may take. */
const TIMEOUT = 20_000;

/** An agent that is a script runs as this tool's child. */
async function runScript(tool: Tool, subject: Subject, action: string, level?: string): Promise<AgentResult> {
  const check: Record<string, string> = level === undefined ? {} : { OCF_CHECK_LEVEL: level };
  const env = {
    ...tool.process.env,
    ...ocfEnvironment(subject, subject.parameters),
    ...check,
    ...(tool.args.has('verbose') && SHOW_TRACE),
  };
  const argv = scriptCommand(subject, action);
  const { status, isLate, stdout, stderr } = await captureWithin(tool.process, argv, subject.timeoutMs, { env });
  const reasons = [...stderr.matchAll(/ocf-exit-reason:(.*)/g)];
  const reason = reasons.at(tool.release.tools.resource.reportsLastReason ? -1 : 0)?.[1];
  if (isLate) return lateResult(subject, `${stdout}${stderr}`, reason);

  return {
    rc: subject.class === 'ocf' ? status : ocfCodeOf(action, status),
    output: `${stdout}${stderr}`,
    ...(reason === undefined ? {} : { reason }),
  };
}
