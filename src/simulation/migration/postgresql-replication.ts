import { recover } from '../../kernel/expected-errors';
import { daemonPartOf } from '../../servers/postgresql/postmaster';
import type { Machine } from '../../world/machine';
import type { ProcessRecord } from '../../world/unit';
import type { World } from '../../world/world';
import { mapRecord, mapStates } from './systems';

/** Releases up to 0.12 kept a PostgreSQL server's replication state in the JSON text of its configuration. */
export const migrateReplication = (world: World): World => mapStates(world, inState);

function inState<S extends Pick<Machine, 'processes'>>(state: S): S {
  const processes = mapRecord(state.processes, inProcess);
  return processes === state.processes ? state : { ...state, processes };
}

function inProcess(process: ProcessRecord): ProcessRecord {
  const { kind, memory, replication } = process.daemon ?? {};
  if (kind !== 'postgres' || !memory || replication) return process;
  // Damaged text is reported when the world is tried out.
  const daemon = recover(SyntaxError, undefined, () => daemonPartOf(JSON.parse(memory)));
  // A server that has never replicated is stored as it always was.
  return !daemon || daemon.memory === memory ? process : { ...process, daemon };
}
