import { type EventType, schedule } from '../../kernel/events';
import { memoize } from '../../kernel/memoize';
import { entryOf, setEntry } from '../../kernel/records';
import { notSimulated } from '../../kernel/support';
import { peekInode } from '../../machine/files';
import { noticeNotSimulated } from '../../machine/support-notice';
import { addProcess } from '../../machine/systemd/processes';
import {
  type AgentBehaviour,
  type AgentCall,
  type AgentReady,
  type AgentResult,
  type FenceAgentFinder,
  OCF,
} from '../../pacemaker/executor/agent';
import { STATUS } from '../../pacemaker/executor/history';
import type { Machine } from '../../world/machine';
import type { FenceRun } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { fenceActions } from '../facts/fence-actions';
import { hasStandIn, isRecordedAgent } from '../stand-ins/choice';
import { fenceStandIn } from '../stand-ins/fence';
import { hasUnsimulatedFenceAgent } from './simulated';

const UNIT = 'pacemaker.service';

/** The fencer's own options, and the cluster's: no agent's business. */
const NOT_FOR_AGENTS = /^(CRM_meta_|pcmk_|crm_feature_set$|provides$|stonith-timeout$)/;

/** What an agent reads: its options, one a line. */
export function inputOf(call: Pick<AgentCall, 'action' | 'parameters'>): string {
  const own = Object.entries(call.parameters).filter(([name]) => !NOT_FOR_AGENTS.test(name) && name !== 'action');
  return [`action=${call.action}`, ...own.map(([name, value]) => `${name}=${value}`), ''].join('\n');
}

/** The result of an agent that is real but can't fence here. The user is told so too. */
export function failAsNotSimulated(world: World, machine: Machine, type: string) {
  noticeNotSimulated(world, machine.name, `the agent ${type}`);
  return { rc: OCF.error, status: STATUS.error, output: '', reason: notSimulated(`The ${type} agent`) };
}

/**
 * A fence agent is a program, packaged or the administrator's own: it runs as a process of the fencer's. Its record says
 * what is to be run; the shell runs it beside the world and tells what it prints and how it ends. After a fork or a load
 * it runs again from its beginning.
 */
const fenceProgram: AgentBehaviour = {
  begin(call) {
    const { world, machine, resource, ready } = call;
    const { pacemaker } = machine;
    if (!pacemaker || !ready) throw new Error(`${resource.type} has nobody to report to on ${machine.name}`);
    const path = `/usr/sbin/${resource.type}`;
    const pid = addProcess(world, machine, { command: path, unit: UNIT, ppid: pacemaker.daemons.fenced || 1 });
    const key = String(pid);
    const record = machine.processes[pid];
    if (record) {
      record.execute = {
        unit: UNIT,
        argv: [path],
        env: {
          PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin',
          LANG: 'en_US.UTF-8',
          PCMK_service: 'pacemaker-fenced',
        },
        cwd: '/var/lib/pacemaker/cores',
        user: 'root',
        fenceRun: key,
        stdin: inputOf(call),
      };
    }
    pacemaker.fenceRuns ??= {};
    setEntry(pacemaker.fenceRuns, key, { pid, stdout: '', stderr: '', ready: { ...ready } });
    call.scratch.run = key;
    call.scratch.pid = key;
    return 'asynchronous';
  },
  finish({ world, machine, resource, scratch }) {
    const run = takeRun(machine, scratch);
    if (run) scratch.pid = String(run.pid);
    if (run?.descendants) scratch.descendants = String(run.descendants);
    if (run?.ended !== '0' && hasUnsimulatedFenceAgent(machine, resource.type))
      return failAsNotSimulated(world, machine, resource.type);
    return run?.ended === undefined ? { rc: OCF.error, status: STATUS.error, output: '' } : resultOf(run);
  },
  abandon({ machine, scratch }) {
    const run = takeRun(machine, scratch);
    const record = run && machine.processes[run.pid];
    if (record?.execute) record.signals = ['KILL'];
    return undefined;
  },
};

const packagedAgent = memoize((type: string) => ({ ...fenceProgram, ...fenceActions(type) }));

/** The agent that is installed as this program. Nobody knows what a script of the administrator's own can't do. */
export const fenceAgent: FenceAgentFinder = (machine, type) => {
  const file = type.includes('/') ? undefined : peekInode(machine, `/usr/sbin/${type}`);
  const agent = { class: 'stonith', provider: null, type };
  if (hasStandIn(machine, agent) && (file || isRecordedAgent(machine, agent)))
    return { ...fenceStandIn, ...fenceActions(type) };
  if (file?.kind !== 'file' || (file.mode & 0o111) === 0) return undefined;
  if (file.program === undefined) return { ...fenceProgram, isScript: true, isVolatile: () => true };
  return packagedAgent(file.program);
};

function takeRun(machine: Machine, scratch: Record<string, string>): FenceRun | undefined {
  const runs = machine.pacemaker?.fenceRuns;
  const key = scratch.run ?? '';
  const run = entryOf(runs, key);
  if (runs) delete runs[key];
  return run;
}

function resultOf({ ended = '', stdout, stderr }: FenceRun): AgentResult {
  const said = { stdout, output: stderr };
  if (ended.startsWith('signal '))
    return { ...said, rc: OCF.error, status: STATUS.error, reason: 'Process interrupted by signal' };
  if (ended === 'absent') return { ...said, rc: OCF.error, status: STATUS.error, reason: 'No such file or directory' };
  if (ended === 'barred') return { ...said, rc: OCF.error, status: STATUS.error, reason: 'Permission denied' };
  return { rc: Number(ended), ...said };
}

/** The history entry of the fencing that the program carries out; null for a monitor or a query. */
export function fenceRunCause(world: World, machine: string, key: string): number | null {
  const task = entryOf(world.machines, machine)?.pacemaker?.fencer?.runs.find(
    ({ scratch }) => scratch.run === key,
  )?.task;
  if (task?.kind !== 'fence') return null;
  const request = world.history.findLast(
    (entry) => entry.kind === 'pacemaker.fencing' && entry.machine === task.leader && entry.facts.node === task.target,
  );
  return request?.id ?? null;
}

/** The shell runs the program, under another number than the record had. */
export function fenceRunTaken(world: World, machine: string, key: string, taken: number): void {
  const run = entryOf(entryOf(world.machines, machine)?.pacemaker?.fenceRuns, key);
  if (run) Object.assign(run, { pid: taken, stdout: '', stderr: '' });
}

/** The program wrote something. */
export function fenceRunWrote(
  world: World,
  machine: string,
  key: string,
  stream: 'stdout' | 'stderr',
  text: string,
): void {
  const run = entryOf(entryOf(world.machines, machine)?.pacemaker?.fenceRuns, key);
  if (run) run[stream] += text;
}

/** The program's process is gone: an exit status, `signal NAME`, or why it couldn't be run. */
export function fenceRunEnded(world: World, name: string, key: string, pid: number, end: number | string): void {
  const machine = entryOf(world.machines, name);
  if (!machine) return;
  delete machine.processes[pid];
  const run = entryOf(machine.pacemaker?.fenceRuns, key);
  if (!run) return;
  run.ended = String(end);
  const { type, payload, key: eventKey } = run.ready as AgentReady;
  schedule<EventType>(world, 0, type, payload, {
    machine: name,
    ...(eventKey === undefined ? {} : { key: eventKey }),
  });
}
