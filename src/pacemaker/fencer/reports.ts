/** What the coordinator of a fencing tells the log, the timeline and the other fencers. */
import { record as note } from '../../kernel/history';
import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import type { FencingOutcome, FencingRecord, FencingStep } from '../../world/fencing';
import type { World } from '../../world/world';
import { logInfo, logMessage } from '../journal';
import type { PacemakerMachine } from '../peers';
import { unixMs } from '../time';
import type { Coordination } from './deadlines';
import { broadcast } from './messages';
import { NO_DEVICE, statusText } from './outcome';
import { currentAction, currentStep } from './plan';
import { watchdogTimeout } from './watchdog';

const nodeOf = (world: World, machine: string): string =>
  entryOf(world.machines, machine)?.pacemaker?.nodeName ?? machine;

const recordOf = ({ pacemaker }: PacemakerMachine, id: string): FencingRecord | undefined =>
  plain(pacemaker.fencing).find((record) => record.id === id);

type Notice = 'started' | 'silent' | 'unserved' | 'outOfTime' | 'watchdog' | 'selfFenced';

export function logNotice({ world, machine, request }: Coordination, notice: Notice): void {
  const { target } = request;
  const action = currentAction(request);
  const client = recordOf(machine, request.id)?.client;
  const seconds = Math.round(watchdogTimeout(machine) / 1000);
  const texts: Record<Notice, string> = {
    started: `Requesting peer fencing (${action}) targeting ${target}`,
    silent: `Peer's '${action}' action targeting ${target} for client ${client} timed out`,
    unserved: `Couldn't find anyone to fence (${request.action}) ${target} using ${currentStep(request)?.device ?? 'any device'}`,
    outOfTime: `Action '${action}' targeting ${target} for client ${client} timed out`,
    watchdog: `Waiting ${seconds}s for ${target} to self-fence (${action}) for client ${client}`,
    selfFenced: `Self-fencing (${action}) by ${target} for ${client} assumed complete`,
  };
  logMessage(world, machine, 'fenced', 'notice', texts[notice]);
}

export function logAssignment({ world, machine, request }: Coordination, step: FencingStep, executor: string): void {
  const using = step.kind === 'any' ? '' : ` using ${step.device}`;
  const what = `perform '${step.action}' action targeting ${request.target}${using}`;
  logMessage(world, machine, 'fenced', 'notice', `Requesting that ${nodeOf(world, executor)} ${what}`);
}

export function logStepResult(
  { world, machine, request }: Coordination,
  step: FencingStep,
  outcome: FencingOutcome,
): void {
  if (step.kind === 'any') return;

  if (step.kind === 'restore' && !outcome.ok) {
    const text = `Ignoring ${step.device} 'on' failure (${statusText(outcome)}) targeting ${request.target} after successful 'off'`;
    logMessage(world, machine, 'fenced', 'warning', text);
    return;
  }

  const { client, origin } = recordOf(machine, request.id) ?? {};
  const what = `Action '${step.action}' targeting ${request.target} using ${step.device}`;
  logMessage(world, machine, 'fenced', 'notice', `${what} on behalf of ${client}@${origin}: ${statusText(outcome)}`);
}

/** Logs the start of each half of a reboot through several devices. */
export function logRemapping({ world, machine, request }: Coordination, previous?: FencingStep): void {
  const action = currentAction(request);
  if (action === request.action || action === previous?.action) return;

  const client = recordOf(machine, request.id)?.client;
  const text =
    action === 'off'
      ? `Remapping multiple-device reboot targeting ${request.target} to 'off'`
      : `Remapped 'off' targeting ${request.target} complete, remapping to 'on' for ${client}`;
  logInfo(world, machine, 'fenced', `${text} | id=${request.id.slice(0, 8)}`);
}

/** Broadcasts the result of a request and of those merged with it. `by` is the machine that had the last word. */
export function announceEnd({ world, machine, request }: Coordination, outcome: FencingOutcome, by: string): void {
  const delegate = outcome.execution === NO_DEVICE ? null : nodeOf(world, by);
  const facts = { node: request.target, action: request.action, by: delegate ?? '', ok: outcome.ok };
  note(world, 'pacemaker.fenced', machine.name, { ...facts, reason: outcome.reason ?? '' });

  for (const id of [request.id, ...request.followers]) {
    const pending = recordOf(machine, id);
    if (!pending) continue;
    const record: FencingRecord = {
      ...pending,
      delegate,
      state: outcome.ok ? 'success' : 'failed',
      exitReason: outcome.reason,
      completedAt: unixMs(world),
      ...(outcome.execution === 'complete' ? {} : { execution: outcome.execution }),
    };
    broadcast(world, machine, { kind: 'ended', record, merged: id !== request.id });
  }
}
