import { entryOf } from '../../kernel/records';
import { credentialsFor } from '../../machine/accounts';
import { logTo } from '../../machine/log';
import { ALL_OPTIONS, type ServiceBehaviour } from '../../machine/service';
import { closeSockets } from '../../network/sockets';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { ServerStartError, tellUnitServer } from '../sql/server';
import { DATA_DIRECTORY, serverSettings } from './config';
import { flavourOf, isMariadb } from './flavour';
import { initialise, isEmpty, isInitialised, shutDown, startMysql } from './server';

const READY_MS = 900;
const STOP_MS = 600;

/** What the unit does before the server: an empty data directory is initialised. */
function prepare(world: World, machine: Machine, args: readonly string[]): boolean {
  const { product, unit, preparesDataDirectory } = flavourOf(machine);
  const say = (message: string) =>
    logTo(world, machine, {
      identifier: `${product.toLowerCase()}-prepare-db-dir`,
      pid: machine.nextPid++,
      unit,
      message,
    });
  try {
    const datadir = preparesDataDirectory ? serverSettings(machine, args).datadir : DATA_DIRECTORY;
    const owner = credentialsFor(machine, 'mysql');
    if (!owner || isInitialised(machine, datadir)) return true;
    if (!preparesDataDirectory && !isEmpty(machine, datadir)) return true;
    if (!isEmpty(machine, datadir))
      throw new ServerStartError(
        `Database ${product} is not initialized, but the directory ${datadir} is not empty, so initialization cannot be done.`,
      );
    say(`Initializing ${product} database`);
    initialise(world, machine, datadir, owner);
    return true;
  } catch (error) {
    if (!(error instanceof ServerStartError)) throw error;
    say(error.message);
    return false;
  }
}

/** The server as mariadb.service and mysqld.service run it. */
export const service: ServiceBehaviour = {
  options: ALL_OPTIONS,
  start(world, machine, pid) {
    const args = machine.processes[pid]?.command.match(/(?<= )\S+/g) ?? [];
    if (!prepare(world, machine, args) || startMysql(world, machine, pid, args) !== null)
      return { kind: 'failed', status: 1, after: 300 };
    const state = entryOf(machine.units, flavourOf(machine).unit);
    if (state) state.statusText = isMariadb(machine) ? 'Taking your SQL requests now...' : 'Server is operational';
    return { kind: 'starting', readyAfter: READY_MS };
  },
  stop(world, machine) {
    tellUnitServer(world, machine, flavourOf(machine).unit, 'mysql', shutDown);
    return STOP_MS;
  },
  ended: (_world, machine) => closeSockets(machine, flavourOf(machine).unit),
};
