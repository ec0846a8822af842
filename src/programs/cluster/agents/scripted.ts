/** Packaged agents that do their work by running other commands. They are processes, as scripts are, and are loaded when first run. */

import { agentLog } from '../../../agents/ocf/agent-log';
import { hasCommand, setupProblem } from '../../../agents/ocf/commands';
import { script } from '../../../agents/ocf/script';
import { entryOf } from '../../../kernel/records';
import { type AgentBehaviour, OCF } from '../../../pacemaker/executor/agent';
import type { Process } from '../../../shell/process';

/** Each gives its exit status. */
export type Actions = Readonly<Record<string, (run: AgentProcess) => Promise<number> | number>>;

interface Scripted extends AgentBehaviour {
  readonly actions: () => Promise<Actions>;
}

/** `hook` is the parameter that gives the monitor a command of the administrator's, which may read the clock or a log. */
export function scripted(load: () => Promise<{ readonly actions: Actions }>, hook?: string): Scripted {
  let loaded: Actions | undefined;
  return {
    ...script,
    isVolatile: (_machine, _agent, parameters) => hook !== undefined && Boolean(entryOf(parameters, hook)),
    async actions() {
      loaded ??= (await load()).actions;
      return loaded;
    },
  };
}

export const isScripted = (agent: AgentBehaviour): agent is Scripted => 'actions' in agent;

/** One run of an agent, with what ocf-shellfuncs gives a script. */
export class AgentProcess {
  constructor(
    readonly process: Process,
    readonly action: string,
    readonly parameters: Readonly<Record<string, string>>,
  ) {}

  get isProbe(): boolean {
    return this.action === 'monitor' && !Number(this.parameters.CRM_meta_interval);
  }

  isTrue(parameter: string): boolean {
    return /^(yes|true|1|on)$/i.test(entryOf(this.parameters, parameter) ?? '');
  }

  /** To the journal under the cluster, else to the error stream. */
  async log(level: 'INFO' | 'NOTICE' | 'WARNING' | 'ERROR', text: string): Promise<void> {
    const { env, stdin, stderr } = this.process;
    const resource = {
      id: env.OCF_RESOURCE_INSTANCE ?? 'default',
      class: 'ocf',
      provider: null,
      type: env.OCF_RESOURCE_TYPE ?? '',
    };
    const lines: string[] = [];
    const byHand = !env.HA_LOGFACILITY && { log: (line: string) => lines.push(line), atTerminal: stdin.isTerminal };
    this.process.transact((world, machine) => agentLog({ world, machine, resource, ...byHand }, level, text));
    for (const line of lines) await stderr.write(line);
  }

  reason(text: string): Promise<void> {
    return this.process.stderr.write(`ocf-exit-reason:${text}\n`);
  }

  /** Ends the agent. */
  async exit(status: number, reason: string): Promise<never> {
    await this.reason(reason);
    return this.process.exit(status);
  }

  /** Ends the agent unless these commands are there. */
  async require(...names: string[]): Promise<void> {
    const missing = names.find((name) => !hasCommand(this.process.machine, name));
    if (missing) await this.exit(OCF.notInstalled, setupProblem(missing));
  }

  /** Runs a command and logs what it prints, as one line. Gives whether it has worked. */
  async logged(...argv: string[]): Promise<boolean> {
    const { status, stdout, stderr } = await this.process.capture(argv);
    const output = (stderr + stdout).replace(/\s+/g, ' ');
    if (output !== '' || status !== 0)
      await this.log(status === 0 ? 'INFO' : 'ERROR', output || `command failed: ${argv.join(' ')}`);
    return status === 0;
  }

  /** What a command prints, without blanks around it; its complaints are passed on. */
  async output(...argv: string[]): Promise<string> {
    const { stdout, stderr } = await this.process.capture(argv);
    if (stderr !== '') await this.process.stderr.write(stderr);
    return stdout.trim();
  }
}

export async function runScripted(
  process: Process,
  agent: Scripted,
  parameters: Readonly<Record<string, string>>,
): Promise<number> {
  const [path, name = ''] = process.argv;
  const actions = await agent.actions();
  const action = Object.hasOwn(actions, name) && actions[name];
  if (action) return action(new AgentProcess(process, name, parameters));
  await process.stdout.write(`usage: ${path} {${Object.keys(actions).join('|')}|meta-data}\n`);
  return OCF.unimplemented;
}
