import { findUser } from '../../machine/accounts';
import type { Receiver } from '../../world/database';
import { StalledError } from '../sql/errors';
import { restoreNext } from './archive';
import { connectionString, keptPassword } from './conninfo';
import { PostgresError } from './error';
import type { Instance } from './instance';
import { admit, dialServer, instanceAt, type Login } from './login';
import { historyName, lsnText, segmentName, segmentStart } from './lsn';
import { SOCKET_DIRECTORY } from './paths';
import { stopReceiver } from './recovery';
import { startSender } from './sender';
import { slotProblem } from './slots';
import { endOf, historyOf, historyText, timelineAt } from './timelines';
import { recordAt } from './wal';
import { endingWith, storeRecord } from './wal-writer';

const RETRY_MS_MIN = 100;

function retryLater(standby: Instance): void {
  standby.startTimer('reconnect', Math.max(RETRY_MS_MIN, standby.amount('wal_retrieve_retry_interval')));
}

/**
 * A real standby logs every attempt. Here a failure is logged once, so that waiting doesn't change the world,
 * unless the errors of a restore_command would bury it.
 */
function noteFailure(standby: Instance, failure: string): void {
  if (failure !== standby.server.failure || standby.setting('restore_command')) standby.log(failure);
  standby.update({ failure });
}

function loginOf(standby: Instance): Login {
  const { machine, server } = standby;
  const given = connectionString(standby.setting('primary_conninfo'));
  const { name: osUser = '', home = '' } = findUser(machine, server.owner.uid) ?? {};
  const login = {
    host: given.hostaddr || given.host || SOCKET_DIRECTORY,
    port: Number(given.port?.split(',')[0] || 5432),
    user: given.user || osUser,
    database: 'replication',
    isReplication: true,
    applicationName: given.application_name || standby.setting('cluster_name') || 'walreceiver',
    osUser,
  };
  return { ...login, password: given.password ?? keptPassword(machine, given.passfile ?? `${home}/.pgpass`, login) };
}

function fetchHistories(standby: Instance, upstream: Instance): void {
  for (let timeline = 2; timeline <= upstream.control.timeline; timeline++) {
    const text = historyText(upstream.store, timeline);
    if (!text || historyText(standby.store, timeline)) continue;
    standby.log(`LOG:  fetching timeline history file for timeline ${timeline} from primary server`);
    standby.store.write(`pg_wal/${historyName(timeline)}`, text);
  }
}

const streamError = (text: string) => `FATAL:  could not receive data from WAL stream: ERROR:  ${text}`;

/** Why the upstream server's log doesn't continue the standby's, on a timeline that both know. */
function gapBetween({ control }: Instance, upstream: Instance): string | undefined {
  const { position, lastChecksum } = control;
  const theirs = upstream.control;
  const history = historyOf(upstream.store, theirs.timeline);
  if (position > endOf(history, control.timeline)) return undefined;
  if (position > theirs.position)
    return streamError(
      `requested starting point ${lsnText(position)} is ahead of the WAL flush position of this server ${lsnText(theirs.position)}`,
    );
  const previous =
    position === theirs.position ? theirs.lastChecksum : recordAt(upstream.store, history, position)?.previous;
  if (previous === lastChecksum) return undefined;
  const segment = segmentName(timelineAt(history, position), position);
  return upstream.store.has(`pg_wal/${segment}`)
    ? `LOG:  record with incorrect prev-link at ${lsnText(position)}`
    : streamError(`requested WAL segment ${segment} has already been removed`);
}

function refusal(standby: Instance, upstream: Instance, slot: string): string | undefined {
  const [own, theirs] = [standby.control, upstream.control];
  if (own.system !== theirs.system)
    return `FATAL:  database system identifier differs between the primary and standby\nDETAIL:  The primary's identifier is ${theirs.system}, the standby's identifier is ${own.system}.`;
  if (theirs.timeline < own.timeline)
    return `FATAL:  highest timeline ${theirs.timeline} of the primary is behind recovery timeline ${own.timeline}`;
  fetchHistories(standby, upstream);
  const problem =
    endOf(historyOf(upstream.store, theirs.timeline), own.timeline) === 0
      ? `requested timeline ${own.timeline} is not in this server's history`
      : slot && slotProblem(upstream, slot);
  return problem ? `FATAL:  could not start WAL streaming: ERROR:  ${problem}` : gapBetween(standby, upstream);
}

/** Logs in to the first of the hosts that accepts. Returns the errors if none does. */
function logIn({ world, machine }: Instance, login: Login) {
  const errors: string[] = [];
  for (const host of login.host.split(',')) {
    try {
      const link = dialServer(world, machine.name, { ...login, host });
      const upstream = instanceAt(world, link);
      upstream.inBackground(() => admit(upstream, link, { ...login, host }));
      if (upstream.isRunning && !upstream.hasTimer('disk')) return { link, upstream, host };
      errors.push('timeout expired');
    } catch (error) {
      if (!(error instanceof PostgresError || error instanceof StalledError)) throw error;
      errors.push(error.message || 'timeout expired');
    }
  }
  return errors.join('\n');
}

/** Returns why the walreceiver could not start. */
function startReceiver(standby: Instance): string | undefined {
  const login = loginOf(standby);
  const session = logIn(standby, login);
  if (typeof session === 'string') return `FATAL:  could not connect to the primary server: ${session}`;
  const { link, upstream, host } = session;
  const slot = standby.setting('primary_slot_name');
  const failure = refusal(standby, upstream, slot);
  if (failure) return failure;
  const { position, timeline: startTimeline } = standby.control;
  const start = segmentStart(position);
  const senderPid = startSender(upstream, { link, slot, user: login.user, name: login.applicationName ?? '' });
  const pid = standby.startWorker('walreceiver ');
  const receiver = { pid, link, slot, senderPid, host, port: login.port, start, startTimeline };
  standby.update({ receiver, failure: undefined, hasStreamed: true });
  if (start < endOf(historyOf(upstream.store, upstream.control.timeline), startTimeline))
    standby.log(`LOG:  started streaming WAL from primary at ${lsnText(start)} on timeline ${startTimeline}`);
  return undefined;
}

/** A standby without a connection tries its primary, and then the archive. */
export function findLog(standby: Instance): void {
  if (standby.hasTimer('reconnect')) return;
  const isRestoring = standby.store.has('recovery.signal') && !standby.store.has('standby.signal');
  if (standby.setting('primary_conninfo') && !isRestoring) {
    const failure = startReceiver(standby);
    if (!failure) return;
    noteFailure(standby, failure);
  } else if (!standby.setting('restore_command')) return;
  restoreNext(standby);
  retryLater(standby);
}

export function endOfLog(standby: Instance, position = standby.control.position): string {
  return `LOG:  replication terminated by primary server\nDETAIL:  End of WAL reached on timeline ${standby.control.timeline} at ${lsnText(position)}.`;
}

/** Whether the standby's log is a part of the upstream server's history. Logs it when that server's timeline is new. */
function canFollow(standby: Instance, upstream: Instance, receiver: Receiver): boolean {
  const { timeline, position } = standby.control;
  const target = upstream.control.timeline;
  if (target === timeline) return true;
  const fork = endOf(historyOf(upstream.store, target), timeline);
  const follows = position <= fork;
  if (receiver.target === target) return follows;
  fetchHistories(standby, upstream);
  standby.update({ receiver: { ...receiver, target } });
  const verdict = follows
    ? `new target timeline is ${target}`
    : `new timeline ${target} forked off current database system timeline ${timeline} before current recovery point ${lsnText(position)}`;
  const resumed = `at ${lsnText(segmentStart(fork))} on timeline ${follows ? target : timeline}`;
  if (receiver.start < fork)
    standby.log(`${endOfLog(standby, fork)}\nLOG:  ${verdict}\nLOG:  restarted WAL streaming ${resumed}`);
  else
    standby.log(`LOG:  primary server contains no more WAL on requested timeline ${timeline}
LOG:  ${verdict}
LOG:  ${follows ? `started streaming WAL from primary ${resumed}` : `waiting for WAL to become available at ${lsnText(position)}`}`);
  return follows;
}

/** Copies the records that are at least `latency` ms old. Returns whether the standby is streaming. */
export function receive(standby: Instance, upstream: Instance, latency: number): boolean {
  const { world, server } = standby;
  if (!server.receiver || !canFollow(standby, upstream, server.receiver)) return false;
  const { timeline, position: end } = upstream.control;
  const history = historyOf(upstream.store, timeline);
  let { position } = standby.control;
  while (position < end) {
    const record = recordAt(upstream.store, history, position);
    if (!record) {
      stopReceiver(standby, gapBetween(standby, upstream) ?? endOfLog(standby));
      retryLater(standby);
      return false;
    }
    const remaining = record.time + latency - world.epoch - world.now;
    if (remaining > 0) {
      standby.startTimer('delivery', remaining);
      break;
    }
    storeRecord(standby, record);
    standby.updateControl(endingWith(record));
    position = record.end;
    if (server.senders?.length) standby.wake();
  }
  standby.retitle(server.receiver.pid, `walreceiver streaming ${lsnText(position)}`);
  return true;
}
