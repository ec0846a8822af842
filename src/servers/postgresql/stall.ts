import type { Postmaster } from './postmaster';
import { parseStandbyNames, rankStandbys } from './standby-names';

/** Whether a commit with the server's own settings would wait, because too few synchronous standbys are heard. */
export function stallsCommits({ isStandby, settings, senders = [] }: Postmaster): boolean {
  const { synchronous_standby_names: names = '', synchronous_commit: level, max_wal_senders: limit } = settings;
  if (isStandby || limit === '0' || level === 'off' || level === 'local') return false;
  const heard = rankStandbys(names, senders).filter(({ isSync, silentSince }) => isSync && !silentSince);
  return heard.length < parseStandbyNames(names).count;
}
