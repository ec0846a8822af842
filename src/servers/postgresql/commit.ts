import { hopListener } from '../../network/hops';
import { lsnText } from './lsn';
import { replicate } from './replication';
import type { Session } from './session';
import { changedRows, isReplicated } from './synchronous';
import { editsOf } from './wal';
import { logCommit } from './wal-writer';

/** Commits on this server. Returns the commit's position if it still has to wait for a synchronous standby. */
export function commit(session: Session, query: string): number | undefined {
  const { store, instance, state } = session;
  if (store.changes.size === 0) return undefined;
  // Catches the writes that a statement's first words don't show.
  if (instance.server.isStandby) session.demandWritable('COMMIT');
  const [changes, edits] = [new Map(store.changes), editsOf(store)];
  store.commit();
  const level = session.setting('synchronous_commit');
  if (level === 'off' || (level === 'remote_write' && instance.server.senders?.length)) {
    const { from, machine, pid, address } = state.link;
    hopListener()?.({ role: 'database', from, machine, pid, address, unsyncedCommit: level });
  }

  const goal = { position: logCommit(instance, edits), needsReplay: level === 'remote_apply' };
  if (level === 'off' || level === 'local' || isReplicated(instance, goal)) return undefined;
  // A healthy standby answers within the millisecond.
  replicate(store.world);
  if (isReplicated(instance, goal)) return undefined;
  const { user, database, link } = state;
  const verb = /\w+/.exec(query)?.[0].toUpperCase();
  const pid = instance.startWorker(
    `${user} ${database} ${link.source ?? '[local]'} ${verb} waiting for ${lsnText(goal.position)}`,
  );
  const { waiting = [] } = instance.server;
  instance.update({ waiting: [...waiting, { ...goal, pid, user, database, query, tables: changedRows(changes) }] });
  return goal.position;
}
