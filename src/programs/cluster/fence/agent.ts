import { loadAgents } from '../../../agents/metadata';
import { FENCE_PARAMETERS } from '../../../agents/stonith/parameter-support';
import { effectivePlugs } from '../../../agents/stonith/plugs';
import { isSimulatedFenceAgent } from '../../../agents/stonith/simulated';
import { isUnsimulated, namesIn, notSimulated } from '../../../kernel/support';
import { noticeNotSimulated } from '../../../machine/support-notice';
import { DEFAULT_PATH, findExecutable } from '../../../shell/lookup';
import type { Process, Program } from '../../../shell/process';
import { programName } from '../../kit/program';
import { performAction } from './actions';
import { readOptions } from './call';
import type { Device } from './device';
import { type FenceFacts, factsOf } from './facts';
import { misuse } from './failures';
import { AgentLog, FenceError } from './log';
import { plugsIn, resolveSettings, type Settings, seconds } from './settings';
import { metadata, usage } from './usage';
import { findProblems, knowsAction } from './validation';

const VERSION = '4.12.1';

/** What the interpreter and its libraries take before an agent does anything. */
const START_MS = 110;

/** Connects to a device: logs in, or finds the tool that talks to it. Throws FenceError. */
export type Connect = (
  process: Process,
  settings: Settings,
  facts: FenceFacts,
  log: AgentLog,
) => Promise<Device> | Device;

/** Builds a fence agent, which reads its options, connects to its device and performs one action. */
export function fenceAgent(synopses: readonly string[], connect?: Connect): Program {
  const known = new Map<string, FenceFacts>();
  return async (process) => {
    const began = process.world.now;
    const type = await typeOf(process);
    if (type === undefined) return refuseName(process);

    const facts = known.get(type) ?? (await factsOf(type, synopses));
    known.set(type, facts);
    const log = new AgentLog(process, type);
    await process.sleep(START_MS);
    if (!isSimulatedFenceAgent(type))
      process.transact((world) => noticeNotSimulated(world, process.machineName, `the agent ${type}`));

    try {
      return await run(process, facts, log, connect, began);
    } catch (error) {
      if (!(error instanceof FenceError)) throw error;
      await log.say('ERROR', error.usage ? `${error.message}\n` : error.message);
      if (error.usage) await log.say('ERROR', "Please use '-h' for usage\n");
      return error.status;
    }
  };
}

/** Agents that share their code differ by name. A copy under a new name is the agent that it was copied from. */
async function typeOf(process: Process): Promise<string | undefined> {
  const catalogue = await loadAgents();
  const name = programName(process);
  if (catalogue.agent('stonith', null, name)) return name;

  const { machine, argv, env, cwd, credentials } = process;
  const found = findExecutable(machine, argv[0] ?? '', { path: env.PATH ?? DEFAULT_PATH, cwd, as: credentials });
  return found.kind === 'program' && catalogue.agent('stonith', null, found.key) ? found.key : undefined;
}

async function refuseName(process: Process): Promise<number> {
  await process.stderr.write(`${notSimulated(`Running a fence agent as ${programName(process)}`)}\n`);
  return 1;
}

async function run(
  process: Process,
  facts: FenceFacts,
  log: AgentLog,
  connect: Connect | undefined,
  began: number,
): Promise<number> {
  const given = await readOptions(process, facts, log);
  const settings = resolveSettings(given, facts, process.env.PCMK_service === 'pacemaker-fenced');
  const description = selfDescription(settings, facts);
  if (description !== undefined) {
    await process.stdout.write(description);
    return 0;
  }

  log.ready(settings);
  const action = settings.get('action') ?? '';
  if (!knowsAction(facts, action)) misuse(`Failed: Unrecognised action '${action}'`);
  const problems = findProblems(process, given, settings, facts);
  if (action === 'validate-all') return reportProblems(problems, log);
  if (problems[0]) misuse(problems[0]);
  if (!connect || !isSimulatedFenceAgent(facts.type)) throw new FenceError(notSimulated(`The ${facts.type} agent`));

  const debugFile = settings.get('debug_file');
  if (debugFile !== undefined) log.copyTo(debugFile);
  noticeUnreadOptions(process, settings, facts);
  if (action === 'off' || action === 'reboot') await holdBack(process, seconds(settings, 'delay'), began, log);

  const effective = withEffectivePlugs(settings, facts);
  const device = await connect(process, await withPassword(process, effective), facts, log);
  return performAction(process, effective, device, log);
}

function withEffectivePlugs(settings: Settings, { type }: FenceFacts): Settings {
  if (!settings.has('plug')) return settings;

  const plugs = effectivePlugs(type, plugsIn(settings));
  return new Map(settings).set('plug', plugs.join(settings.get('plug_separator') || ','));
}

/** The answer to a call that asks about the agent itself. */
function selfDescription(settings: Settings, facts: FenceFacts): string | undefined {
  if (settings.has('help')) return usage(facts);
  if (settings.has('version')) return `${VERSION}\n`;
  return settings.get('action') === 'metadata' ? metadata(facts) : undefined;
}

/** Gives the other node a head start in a fence race. A real agent was timed at a second more than its delay. */
async function holdBack(process: Process, delay: number, began: number, log: AgentLog): Promise<void> {
  if (delay <= 0) return;
  await log.say('INFO', `Delay ${delay} second(s) before logging in to the fence device`);
  await process.sleep(Math.max(0, began + 1000 * (delay + 1) - process.world.now));
}

/** The settings for logging in, in which a password script's output replaces the password. */
async function withPassword(process: Process, settings: Settings): Promise<Settings> {
  const script = settings.get('password_script');
  if (script === undefined) return settings;

  const { stdout, stderr } = await process.capture(['/bin/sh', '-c', script]);
  await process.stderr.write(stderr);
  return new Map(settings).set('password', stdout.trimEnd());
}

function noticeUnreadOptions(process: Process, settings: Settings, { options, type }: FenceFacts): void {
  for (const { key, default: usual } of options) {
    const value = settings.get(key) ?? usual;
    if (value === usual || !isUnsimulated(FENCE_PARAMETERS, key, value || 'given')) continue;

    const simulated = namesIn(FENCE_PARAMETERS.unsimulated).find((entry) => entry.startsWith(`${key}=`));
    process.transact((world) =>
      noticeNotSimulated(world, process.machineName, `the option ${key} of ${type}`, simulated),
    );
  }
}

async function reportProblems(problems: readonly string[], log: AgentLog): Promise<number> {
  for (const problem of problems) await log.say('ERROR', `${problem}\n`);
  return problems.length === 0 ? 0 : misuse('validate-all failed');
}
