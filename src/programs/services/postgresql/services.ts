import { pgsql } from '../../../agents/ocf/pgsql';
import { postgresqlClient } from '../../../servers/clients/postgresql';
import { reload } from '../../../servers/postgresql/reload';
import { handlers, workerWatcher } from '../../../servers/postgresql/replication';
import { shutDown } from '../../../servers/postgresql/server';
import { units } from '../../../servers/postgresql/service';
import { daemonOf } from '../../../servers/sql/server';
import { loadSqlite } from '../../../servers/sql/sqlite';
import type { Services } from '../../kit/family';

export async function load(): Promise<{ services: Services }> {
  await loadSqlite();
  return {
    services: {
      units,
      handlers,
      reactions: [workerWatcher],
      daemons: { postgres: daemonOf('postgres', shutDown, reload) },
      clients: [postgresqlClient],
      agents: { 'ocf:heartbeat:pgsql': pgsql },
    },
  };
}
