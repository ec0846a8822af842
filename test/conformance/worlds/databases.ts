import { credentialsFor } from '../../../src/machine/accounts';
import { type Actor, parentPath, removeFile, rename } from '../../../src/machine/files';
import { initialise as initialiseMysql } from '../../../src/servers/mysql/server';
import { initialise } from '../../../src/servers/postgresql/initdb';
import { DEBIAN_CLUSTER } from '../../../src/servers/postgresql/paths';
import { storeOf } from '../../../src/servers/postgresql/server';
import type { Machine } from '../../../src/world/machine';
import type { World } from '../../../src/world/world';

/** Fills the data directories, as Debian's packages do on installation. Changes a world that has not been booted yet. */
export function withDatabases(world: World, name: string): World {
  const machine = world.machines[name] as Machine;
  const { datadir, config } = DEBIAN_CLUSTER;
  const owner = (user: string) => credentialsFor(machine, user) as Actor;
  const change = { time: world.epoch };
  initialiseMysql(world, machine, '/var/lib/mysql', owner('mysql'));
  initialise(storeOf(world, machine, { datadir, owner: owner('postgres') }), {
    superuser: 'postgres',
    local: 'peer',
    host: 'scram-sha-256',
  });
  rename(machine, `${datadir}/pg_hba.conf`, `${parentPath(config)}/pg_hba.conf`, change);
  removeFile(machine, `${datadir}/postgresql.conf`, change);
  return world;
}
