import { entryOf } from '../../../../kernel/records';
import { exists } from '../../../../machine/files';
import { OCF } from '../../../../pacemaker/executor/agent';
import { groupAt, lioOf } from '../../../../servers/lio/state';
import type { PortalGroup } from '../../../../world/lio';
import type { Actions, AgentProcess } from '../../../cluster/agents/scripted';

/** The tools of the other targets that the agents know. */
const OTHER_TOOLS = new Map(Object.entries({ iet: 'ietadm', tgt: 'tgtadm', lio: 'tcm_node', scst: 'scstadmin' }));

export const firstGroup = ({ process }: AgentProcess, target = ''): PortalGroup | undefined =>
  groupAt(lioOf(process.machine), { target, tag: 1 });

/** Ends the agent where the command fails. */
export async function targetcli(run: AgentProcess, line: string): Promise<void> {
  if (!(await run.logged('targetcli', line))) run.process.exit(OCF.error);
}

/**
 * A fork or a reload runs the cluster's unfinished action again from its beginning. The cluster starts only what is
 * stopped, so whatever its start finds is its own first half.
 */
export const mayResume = ({ process }: AgentProcess): boolean => process.env.PCMK_service === 'pacemaker-execd';

interface Agent {
  required(run: AgentProcess): readonly string[];
  /** Parameters that mean nothing to this target. */
  readonly ignored: readonly string[];
  monitor(run: AgentProcess): Promise<number> | number;
  /** Adds only what is missing: see `mayResume`. */
  start(run: AgentProcess): Promise<void>;
  stop(run: AgentProcess): Promise<void>;
}

async function validate(run: AgentProcess, { required, ignored }: Agent): Promise<void> {
  const { parameters, process } = run;
  const missing = required(run).find((name) => !entryOf(parameters, name));
  if (missing) await run.exit(OCF.notConfigured, `Missing resource parameter "${missing}"!`);
  const isInstalled = exists(process.machine, '/usr/bin/targetcli');
  const implementation =
    parameters.implementation ||
    (isInstalled ? 'lio-t' : await run.exit(OCF.notInstalled, 'Undefined iSCSI target implementation'));
  const other = OTHER_TOOLS.get(implementation);
  if (!other && implementation !== 'lio-t')
    await run.exit(OCF.notConfigured, `Unsupported iSCSI target implementation "${implementation}"!`);
  if (run.isProbe) return;
  if (other || !isInstalled) await run.require(other ?? 'targetcli');
  for (const name of ignored.filter((each) => entryOf(parameters, each) && !['stop', 'monitor'].includes(run.action)))
    await run.log(
      'WARNING',
      `Configuration parameter "${name}" is not supported by the iSCSI implementation and will be ignored.`,
    );
}

/** Every action checks the parameters first. */
export function actionsOf(agent: Agent): Actions {
  const monitor = async (run: AgentProcess) => {
    await validate(run, agent);
    return agent.monitor(run);
  };
  return {
    async start(run) {
      if ((await monitor(run)) !== OCF.ok || mayResume(run)) await agent.start(run);
      return agent.monitor(run);
    },
    async stop(run) {
      if ((await monitor(run)) !== OCF.notRunning) await agent.stop(run);
      return OCF.ok;
    },
    status: monitor,
    monitor,
    async 'validate-all'(run) {
      await validate(run, agent);
      return OCF.ok;
    },
  };
}
