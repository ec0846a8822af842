import { namesIn } from '../../kernel/support';
import { profileOf } from '../../machine/distribution/profile';
import type { StreamEnd } from '../../world/database';
import { intervalOf, timestampOf } from '../sql/functions';
import { type Cell, type Table, tableOf } from '../sql/table';
import { rolesIn } from './catalogue';
import type { Instance } from './instance';
import { lsnText } from './lsn';
import { senderUsing, slotsOf } from './slots';
import { standbysOf } from './synchronous';
import { historyOf } from './timelines';
import { recordAt } from './wal';

type Row = Readonly<Record<string, Cell | undefined>>;

const BOOTSTRAP_ROLE_OID = 10;
const FIRST_ROLE_OID = 16_384;

/** A column has the type of its values, and is NULL where a row lacks it. */
function view(name: string, columns: string, rows: readonly Row[]): Table {
  const cells = rows.flatMap((row) => Object.entries(row));
  const model = namesIn(columns).map((column) => [
    column,
    cells.find(([key, cell]) => key === column && cell !== undefined && cell !== null)?.[1] ?? '',
  ]);
  return tableOf(name, Object.fromEntries(model), rows);
}

const lsnOrNull = (position: number | null) => (position ? lsnText(position) : null);

const lastHeard = ({ world, machine }: Instance, { silentSince = world.now }: StreamEnd) =>
  timestampOf(machine, world.epoch + silentSince);

/** The age of the oldest record after a position. */
function lagAt({ world, store, control }: Instance, position: number): string | undefined {
  const record = recordAt(store, historyOf(store, control.timeline), position);
  return record && intervalOf(world.epoch + world.now - record.time);
}

function replication(instance: Instance): Table {
  const rows = standbysOf(instance).map((sender) => {
    const role = rolesIn(instance.store).findIndex(({ rolname }) => rolname === sender.user);
    return {
      pid: sender.pid,
      usesysid: role === 0 ? BOOTSTRAP_ROLE_OID : FIRST_ROLE_OID + role - 1,
      usename: sender.user,
      application_name: sender.name,
      client_addr: sender.link.source,
      client_port: sender.link.source ? sender.clientPort : -1,
      backend_start: sender.startedAt,
      state: sender.isStreaming ? 'streaming' : 'startup',
      sent_lsn: sender.isStreaming ? lsnText(instance.control.position) : null,
      write_lsn: lsnOrNull(sender.flushed),
      flush_lsn: lsnOrNull(sender.flushed),
      replay_lsn: lsnOrNull(sender.replayed),
      write_lag: lagAt(instance, sender.flushed),
      flush_lag: lagAt(instance, sender.flushed),
      replay_lag: lagAt(instance, sender.replayed),
      sync_priority: sender.priority,
      sync_state: sender.syncState,
      reply_time: lastHeard(instance, sender),
    };
  });
  const columns = `pid usesysid usename application_name client_addr client_hostname client_port backend_start backend_xmin
    state sent_lsn write_lsn flush_lsn replay_lsn write_lag flush_lag replay_lag sync_priority sync_state reply_time`;
  return view('pg_stat_replication', columns, rows);
}

function walReceiver(instance: Instance): Table {
  const { receiver } = instance.server;
  const { position, timeline } = instance.control;
  const row = receiver && {
    pid: receiver.pid,
    status: (receiver.target ?? timeline) === timeline ? 'streaming' : 'waiting',
    receive_start_lsn: lsnText(receiver.start),
    receive_start_tli: receiver.target === timeline ? timeline : receiver.startTimeline,
    written_lsn: lsnText(position),
    flushed_lsn: lsnText(position),
    received_tli: timeline,
    last_msg_send_time: lastHeard(instance, receiver),
    last_msg_receipt_time: lastHeard(instance, receiver),
    latest_end_lsn: lsnText(position),
    latest_end_time: lastHeard(instance, receiver),
    slot_name: receiver.slot || null,
    sender_host: receiver.host,
    sender_port: receiver.port,
    conninfo: instance.setting('primary_conninfo').replace(/password=('[^']*'|\S+)/, 'password=********'),
  };
  const columns = `pid status receive_start_lsn receive_start_tli written_lsn flushed_lsn received_tli last_msg_send_time
    last_msg_receipt_time latest_end_lsn latest_end_time slot_name sender_host sender_port conninfo`;
  return view('pg_stat_wal_receiver', columns, row ? [row] : []);
}

function slots(instance: Instance): Table {
  const rows = slotsOf(instance).map(({ name, restart, isLost }) => ({
    slot_name: name,
    slot_type: 'physical',
    temporary: false,
    active: !!senderUsing(instance, name),
    active_pid: senderUsing(instance, name)?.pid,
    restart_lsn: lsnOrNull(restart),
    wal_status: isLost ? 'lost' : restart && 'reserved',
    two_phase: false,
  }));
  const columns = `slot_name plugin slot_type datoid database temporary active active_pid xmin catalog_xmin restart_lsn
    confirmed_flush_lsn wal_status safe_wal_size ${profileOf(instance.machine).postgresql.major >= 14 ? 'two_phase' : ''}`;
  return view('pg_replication_slots', columns, rows);
}

/** Only walsenders and waiting commits: other sessions have no process here. */
function activity({ server: { senders = [], waiting = [] } }: Instance): Table {
  const columns =
    'datname pid usename application_name client_addr wait_event_type wait_event state query backend_type';
  return view('pg_stat_activity', columns, [
    ...senders.map(({ pid, user, name, link }) => ({
      pid,
      usename: user,
      application_name: name,
      client_addr: link.source,
      wait_event_type: 'Activity',
      wait_event: 'WalSenderMain',
      state: 'active',
      backend_type: 'walsender',
    })),
    ...waiting.map(({ pid, user, database, query }) => ({
      datname: database,
      pid,
      usename: user,
      wait_event_type: 'IPC',
      wait_event: 'SyncRep',
      state: 'active',
      query,
      backend_type: 'client backend',
    })),
  ]);
}

function archiver({ server }: Instance): Table {
  const { archived = 0, lastArchived, failed = 0, lastFailed } = server.archiver ?? {};
  return view('pg_stat_archiver', 'archived_count last_archived_wal failed_count last_failed_wal', [
    { archived_count: archived, last_archived_wal: lastArchived, failed_count: failed, last_failed_wal: lastFailed },
  ]);
}

export const REPLICATION_VIEWS = new Map([
  ['pg_stat_replication', replication],
  ['pg_stat_wal_receiver', walReceiver],
  ['pg_replication_slots', slots],
  ['pg_stat_activity', activity],
  ['pg_stat_archiver', archiver],
]);
