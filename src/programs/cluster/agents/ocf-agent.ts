import { findAgent, packagedAgent } from '../../../agents/agents';
import { agentOfKey, keyAt } from '../../../agents/files/program';
import { metadataText } from '../../../agents/metadata-text';
import { asPackagedOn } from '../../../agents/packaged-metadata';
import { loadAgentSource } from '../../../agents/source';
import { hasStandIn } from '../../../agents/stand-ins/choice';
import { setEntry } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { pathFrom, realPath } from '../../../machine/files';
import { launchedKey } from '../../../machine/program-files';
import { type AgentCall, OCF } from '../../../pacemaker/executor/agent';
import { DEFAULT_PATH, findExecutable } from '../../../shell/lookup';
import type { Process, Program } from '../../../shell/process';
import { isScripted, runScripted } from './scripted';
import { runTraced, showsTrace } from './traced-process';

/** Instance parameters from the environment. */
export function parametersOf(env: Readonly<Record<string, string>>): Record<string, string> {
  const parameters: Record<string, string> = {};
  for (const [name, value] of Object.entries(env))
    if (name.startsWith('OCF_RESKEY_')) setEntry(parameters, name.slice('OCF_RESKEY_'.length), value);
  if (env.OCF_CHECK_LEVEL) parameters.OCF_CHECK_LEVEL = env.OCF_CHECK_LEVEL;
  return parameters;
}

/** The packaged agent whose file, or a copy of it, the process runs. */
function agentOf({ argv: [name = ''], machine, env, cwd }: Process): { provider: string; type: string } {
  const found = findExecutable(machine, name, { path: env.PATH ?? DEFAULT_PATH, cwd, as: null });
  const key =
    launchedKey(name) ??
    (found.kind === 'program' ? keyAt(found.key, realPath(machine, pathFrom(cwd, found.path))) : '');
  return agentOfKey(key) ?? { provider: '', type: '' };
}

/**
 * A packaged agent typed at a prompt or called by a script, with its parameters in the environment: does what the executor
 * would have it do, prints its exit reason, and exits with its result.
 */
export const ocfAgent: Program = async (process) => {
  const path = process.argv[0] ?? '';
  const { provider, type } = agentOf(process);
  const action = process.argv[1] ?? '';
  if (action === 'meta-data') return showMetadata(process, provider, type);
  const resource = { id: process.env.OCF_RESOURCE_INSTANCE ?? 'default', class: 'ocf', provider, type };
  const agent = hasStandIn(process.machine, resource) ? findAgent(process.machine, resource) : packagedAgent(resource);
  if (!agent || action === '' || action === 'usage' || action === 'help') {
    await process.stdout.write(`usage: ${path} {start|stop|monitor|validate-all|meta-data}\n`);
    return action === '' ? OCF.unimplemented : OCF.ok;
  }
  const parameters = parametersOf(process.env);
  if (isScripted(agent))
    return runTraced(process, { resource, action, parameters }, (own, given) => runScripted(own, agent, given));
  const scratch: Record<string, string> = {};
  let said = '';
  const log = (line: string) => {
    said += line;
  };
  const call = <T>(use: (call: AgentCall) => T): T =>
    process.transact((world, machine) =>
      use({
        world,
        machine,
        resource,
        action,
        callId: 0,
        intervalMs: Number(parameters.CRM_meta_interval ?? '0') || 0,
        parameters,
        scratch,
        log,
        showsTrace: showsTrace(process),
        atTerminal: process.stdin.isTerminal,
      }),
    );
  const wait = call((each) => agent.begin(each));
  await process.sleep(wait === 'asynchronous' ? 0 : wait);
  for (;;) {
    const result = call((each) => agent.finish(each));
    if ('again' in result) {
      if (said !== '') await process.stderr.write(said);
      said = '';
      await process.sleep(result.again);
      continue;
    }
    const reason = result.reason ? `ocf-exit-reason:${result.reason}\n` : '';
    const output = said + (result.output ?? reason);
    if (result.stdout) await process.stdout.write(result.stdout);
    if (output !== '') await process.stderr.write(output);
    return result.rc;
  }
};

async function showMetadata(process: Process, provider: string, type: string): Promise<number> {
  const agent = (await loadAgentSource()).of(process.world).agent('ocf', provider, type);
  if (!agent) {
    await process.stderr.write(`${notSimulated(`The agent ${process.argv[0]}`)}\n`);
    return OCF.error;
  }

  await process.stdout.write(metadataText(asPackagedOn(process.machine, agent)));
  return OCF.ok;
}
