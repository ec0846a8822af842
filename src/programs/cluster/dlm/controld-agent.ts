/** ocf:pacemaker:controld */

import { OCF } from '../../../pacemaker/executor/agent';
import { releaseOf } from '../../../pacemaker/release/profile';
import { parseBoolean } from '../../../pacemaker/scheduler/values/interval';
import { awaitDaemon } from '../../kit/await-daemon';
import type { Actions, AgentProcess } from '../agents/scripted';
import { awaitsMerge, isNode } from './peers';

const STARTUP_MS = 1000;
const POLL_INTERVAL_MS = 1000;

const daemonOf = ({ process }: AgentProcess) => process.machine.dlm?.daemon;

/** A resource whose name mentions GFS asks for a daemon that no package has any more. */
function programOf({ process, parameters }: AgentProcess): string {
  const goesByName = !releaseOf(process.world).agents?.controldIgnoresName;
  const isForGfs = goesByName && /gfs/i.test(process.env.OCF_RESOURCE_INSTANCE ?? '');
  return parameters.daemon || (isForGfs ? 'gfs_controld' : 'dlm_controld');
}

async function validate(run: AgentProcess): Promise<number> {
  const { env, world } = run.process;
  // The start of the course's agent doesn't look for its daemon, and ends as "not running" without it.
  const looksFirst = run.action === 'start' && releaseOf(world).agents !== undefined;
  if (looksFirst || env.OCF_CHECK_LEVEL === '10') await run.require(programOf(run));
  if (!run.isTrue('CRM_meta_globally_unique')) return OCF.ok;
  await run.log(
    'ERROR',
    `The globally-unique meta attribute must not be enabled for ${run.process.env.OCF_RESOURCE_INSTANCE}`,
  );
  return run.process.exit(OCF.notConfigured);
}

/** `split`: partitions have met again unfenced. `abandoned`: the kernel has lockspaces that no daemon looks after. */
type State = 'stopped' | 'running' | 'split' | 'abandoned';

type Step = (run: AgentProcess) => Promise<number>;

function stateOf(run: AgentProcess): State {
  const { machine } = run.process;
  if (daemonOf(run)) return isNode(machine) && awaitsMerge(machine) ? 'split' : 'running';
  return machine.dlm?.lockspaces.length ? 'abandoned' : 'stopped';
}

/** The result of each action in each state, or the step that gives it. */
const RESPONSES: Readonly<Record<State, Readonly<Record<'start' | 'stop' | 'monitor', number | Step>>>> = {
  stopped: { start: launch, stop: OCF.ok, monitor: OCF.notRunning },
  running: { start: OCF.ok, stop: terminate, monitor: OCF.ok },
  split: { start: OCF.error, stop: terminate, monitor: OCF.error },
  abandoned: { start: fenceSelf, stop: fenceSelf, monitor: fenceSelf },
};

const COMPLAINTS: Readonly<Partial<Record<State, string>>> = {
  split: 'DLM status is: stateful_merge_wait',
  abandoned: 'Uncontrolled lockspace exists, system must reboot. Executing suicide fencing',
};

function respondTo(action: keyof (typeof RESPONSES)[State]): Step {
  return async (run) => {
    if (action !== 'stop') await validate(run);
    await awaitDaemon(run.process, daemonOf(run)?.pid);
    const state = stateOf(run);
    const complaint = COMPLAINTS[state];
    if (complaint) await run.log('ERROR', complaint);
    const response = RESPONSES[state][action];
    return typeof response === 'number' ? response : response(run);
  };
}

async function launch(run: AgentProcess): Promise<number> {
  const { process, parameters } = run;
  await process.capture(['modprobe', 'dlm']);
  const fencing = await run.output('crm_attribute', '-Gq', '-n', 'stonith-enabled', '-d', 'true');
  if (!parseBoolean(fencing) && !run.isTrue('allow_stonith_disabled')) {
    await run.log('ERROR', 'The cluster property stonith-enabled may not be deactivated to use the DLM');
    return OCF.notConfigured;
  }
  const policy = await process.capture(['crm_attribute', '-Gq', '-n', 'no-quorum-policy']);
  if (policy.stdout.trim() !== 'freeze')
    await run.log(
      'WARNING',
      'The DLM cluster best practice suggests to set the cluster property "no-quorum-policy=freeze"',
    );

  await run.output(programOf(run), ...((parameters.args || '-s 0').match(/\S+/g) ?? []));
  await process.sleep(STARTUP_MS);
  return respondTo('monitor')(run);
}

/** The daemon stays while it has lockspaces, and then the stop times out. */
async function terminate(run: AgentProcess): Promise<number> {
  await run.output('kill', String(daemonOf(run)?.pid));
  while (daemonOf(run)) await run.process.sleep(POLL_INTERVAL_MS);
  return OCF.ok;
}

/** Lockspaces without a daemon can't be recovered: only a new boot gets rid of them. */
async function fenceSelf(run: AgentProcess): Promise<number> {
  await run.output('stonith_admin', `--reboot=${await run.output('crm_node', '-n')}`, '--tag', 'controld');
  return OCF.error;
}

export const actions: Actions = {
  start: respondTo('start'),
  stop: respondTo('stop'),
  monitor: respondTo('monitor'),
  'validate-all': validate,
};
