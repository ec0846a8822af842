import type { ReplicationState } from '../../world/database';
import type { DaemonPart } from '../../world/unit';
import type { Server } from '../sql/server';
import type { Rule } from './config';

/** What a PostgreSQL server has read at its start or its last reload. */
interface Configuration extends Server {
  readonly rules: readonly Rule[];
  /** Settings of its command line. */
  readonly overrides: Readonly<Record<string, string>>;
}

/** What a PostgreSQL server keeps in memory. */
export interface Postmaster extends Configuration, ReplicationState {}

/** How the world holds a server. `serverIn` is the inverse. */
export function daemonPartOf(server: Postmaster): DaemonPart {
  const { pid, owner, datadir, port, sockets, pidFile, log, settings, rules, overrides, ...replication } = server;
  const configuration: Configuration = { pid, owner, datadir, port, sockets, pidFile, log, settings, rules, overrides };
  return {
    kind: 'postgres',
    role: 'main',
    memory: JSON.stringify(configuration),
    // The copy has no undefined fields, which a saved world would lose.
    replication: JSON.parse(JSON.stringify(replication)),
  };
}
