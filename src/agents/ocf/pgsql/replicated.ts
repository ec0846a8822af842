/** The actions of the promotable clone. Every instance starts as a standby, and a demotion stops the server. */
import { entryOf } from '../../../kernel/records';
import { exists } from '../../../machine/files';
import { type AgentCall, OCF } from '../../../pacemaker/executor/agent';
import { isTrue } from '../../../pacemaker/scheduler/values/interval';
import { promote } from '../../../servers/postgresql/recovery';
import { agentLog } from '../agent-log';
import { DONE, isProbe, type Outcome } from '../database';
import { attribute, dataStatus, otherNodes, ownNode, SCORES, setDataStatus, update } from './attributes';
import { keepNotes, positionOf, standForElection } from './election';
import { configureStandby, remove, setSynchronousNode, write } from './files';
import { query, querying, running, serverOf, start, stop } from './server';
import { settingsOf } from './settings';
import { createSlots, superviseStandbys } from './standbys';
import { AGAIN, NOTHING_TO_DO, runSteps, type Step } from './steps';
import { problemOf } from './validate';

const isPrimary = (call: AgentCall) => query(call, 'select pg_is_in_recovery()')[0]?.[0] === 'f';

function withdraw(call: AgentCall): void {
  update(call, 'score', SCORES.never);
  update(call, 'master-baseline', '');
  update(call, 'xlog-loc', '');
}

function awaitNobody(call: AgentCall): void {
  if (settingsOf(call).rep_mode !== 'sync') return;
  agentLog(call, 'INFO', 'Set all nodes into async mode.');
  setSynchronousNode(call, undefined);
}

function publishBaseline(call: AgentCall): void {
  const position = positionOf(call);
  agentLog(call, 'INFO', `My master baseline : ${position}.`);
  update(call, 'master-baseline', position);
}

function prepareStart(call: AgentCall): Outcome {
  const { lockFile } = settingsOf(call);
  update(call, 'status', 'STOP');
  withdraw(call);
  keepNotes(call, []);
  configureStandby(call);
  awaitNobody(call);
  if (!exists(call.machine, lockFile)) return DONE;
  const reason = `My data may be inconsistent. You have to remove ${lockFile} file to force start.`;
  agentLog(call, 'ERROR', reason);
  return { rc: OCF.error, reason };
}

function preparePromotion(call: AgentCall): Outcome {
  const { lockFile } = settingsOf(call);
  // A dead server fails here, so no lock file keeps it from starting again.
  if (isPrimary(call)) {
    agentLog(call, 'INFO', "PostgreSQL is already Master. Don't execute promote.");
    return NOTHING_TO_DO;
  }
  keepNotes(call, []);
  for (const node of otherNodes(call)) {
    setDataStatus(call, 'DISCONNECT', node);
    update(call, 'score', SCORES.never, node);
  }
  agentLog(call, 'INFO', `Creating ${lockFile}.`);
  write(call, lockFile, '');
  publishBaseline(call);
  return DONE;
}

function promoteInPlace(call: AgentCall, isFirst: boolean): Outcome {
  const server = serverOf(call);
  if (isFirst && server?.isStandby) {
    promote(call.world, call.machine, server);
    agentLog(call, 'INFO', 'server promoting ');
    agentLog(call, 'INFO', 'PostgreSQL promote command sent.');
  }
  if (isFirst || !isPrimary(call)) return AGAIN;
  agentLog(call, 'INFO', 'PostgreSQL is promoted.');
  return DONE;
}

const removeSignal = (call: AgentCall) => remove(call, `${settingsOf(call).pgdata}/standby.signal`);

/** It keeps the timeline. */
const PROMOTION_BY_RESTART: Step[] = [
  (call) => agentLog(call, 'INFO', 'Restarting PostgreSQL instead of promote.'),
  stop,
  removeSignal,
  start,
];

function announcePrimary(call: AgentCall): void {
  setDataStatus(call, 'LATEST');
  update(call, 'score', SCORES.primary);
  update(call, 'status', 'PRI');
}

function stopPrimary(call: AgentCall, isFirst: boolean): Outcome {
  if (isFirst && !serverOf(call)) {
    agentLog(call, 'INFO', 'PostgreSQL is already stopped on demote.');
    return DONE;
  }
  if (isFirst) agentLog(call, 'INFO', 'Stopping PostgreSQL on demote.');
  const outcome = stop(call, isFirst);
  // If no standby runs, none can be promoted past this copy.
  if (outcome === DONE && call.parameters.CRM_meta_notify_unpromoted_uname?.trim() === '') {
    agentLog(call, 'INFO', `Removing ${settingsOf(call).lockFile}.`);
    remove(call, settingsOf(call).lockFile);
  }
  return outcome;
}

function stopStandby(call: AgentCall, isFirst: boolean): Outcome {
  if (isFirst && !serverOf(call)) {
    agentLog(call, 'INFO', 'PostgreSQL is already stopped.');
    return DONE;
  }
  const outcome = stop(call, isFirst);
  if (outcome !== DONE) return outcome;
  awaitNobody(call);
  update(call, 'receiver-status', '');
  return DONE;
}

function checkReceiver(call: AgentCall): void {
  if (!isTrue(settingsOf(call).check_wal_receiver)) return;
  const isUp = serverOf(call) !== undefined;
  if (isUp && isPrimary(call)) update(call, 'receiver-status', 'normal (master)');
  else if (isUp && query(call, 'select status from pg_stat_wal_receiver').length > 0)
    update(call, 'receiver-status', 'normal');
  else {
    update(call, 'receiver-status', 'ERROR');
    agentLog(call, 'WARNING', 'wal receiver process is not running');
  }
}

function monitor(call: AgentCall): Outcome {
  if (!running(call)) return { rc: OCF.notRunning };
  if (isPrimary(call)) {
    setDataStatus(call, 'LATEST');
    update(call, 'status', 'PRI');
    // A restart of Pacemaker alone has lost the score.
    if (isProbe(call)) update(call, 'score', SCORES.primary);
    const outcome = superviseStandbys(call);
    return outcome === DONE ? { rc: OCF.promoted } : outcome;
  }
  const hasPrimary = otherNodes(call).some((node) => attribute(call, 'status', node) === 'PRI');
  if (!hasPrimary) agentLog(call, 'INFO', 'Master does not exist.');
  if (!hasPrimary || dataStatus(call) === 'DISCONNECT') update(call, 'status', 'HS:alone');
  if (!hasPrimary) standForElection(call);
  return DONE;
}

function notify(call: AgentCall): Outcome {
  const { CRM_meta_notify_type: type, CRM_meta_notify_operation: operation } = call.parameters;
  if (type !== 'post') return DONE;
  if (!serverOf(call)) {
    const demoted = call.parameters.CRM_meta_notify_demote_uname?.split(' ') ?? [];
    // A dead standby has no baseline, and the agent tries to publish it until the timeout.
    return operation === 'demote' && !demoted.includes(ownNode(call)) ? AGAIN : DONE;
  }
  if (operation === 'promote') update(call, 'xlog-loc', '');
  if (isPrimary(call)) return operation === 'start' || operation === 'stop' ? superviseStandbys(call) : DONE;
  if (operation === 'promote') update(call, 'master-baseline', '');
  if (operation === 'demote') {
    publishBaseline(call);
    update(call, 'status', 'HS:alone');
  }
  return DONE;
}

export function replicatedAction(call: AgentCall): Outcome {
  const promotion = isTrue(settingsOf(call).restart_on_promote) ? PROMOTION_BY_RESTART : [promoteInPlace];
  const actions: Record<string, Step[]> = {
    start: [prepareStart, start, () => update(call, 'status', 'HS:alone')],
    promote: [preparePromotion, ...promotion, createSlots, announcePrimary],
    demote: [withdraw, stopPrimary, () => update(call, 'status', 'STOP')],
    stop: [withdraw, stopStandby, () => update(call, 'status', 'STOP')],
    monitor: [checkReceiver, monitor],
    notify: [notify],
  };
  const steps = entryOf(actions, call.action);
  return steps ? querying(call, () => runSteps(call, steps)) : { rc: OCF.unimplemented };
}

/** Leaves the recorded attributes as they are. If it fails, the first monitor says so. */
export function resume(call: AgentCall, isPromoted: boolean): void {
  if (problemOf(call)) return;
  const awaited = otherNodes(call).find((node) => isPromoted && dataStatus(call, node) === 'STREAMING|SYNC');
  configureStandby(call);
  setSynchronousNode(call, awaited);
  if (isPromoted) {
    removeSignal(call);
    write(call, settingsOf(call).lockFile, '');
  }
  start(call, true);
  if (isPromoted) querying(call, () => runSteps(call, [createSlots, announcePrimary]));
}
