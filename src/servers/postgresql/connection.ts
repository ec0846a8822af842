import { observerOf } from '../../kernel/observer';
import { killProcess } from '../../machine/units';
import type { World } from '../../world/world';
import { DiskLostError, SqlError } from '../sql/errors';
import type { Changes } from '../sql/store';
import type { Result } from '../sql/table';
import { Cursor } from '../sql/tokens';
import { rolesIn, sessionDefaultsFor } from './catalogue';
import { commit } from './commit';
import { errorOf, PostgresError } from './error';
import type { Instance } from './instance';
import { admit, dialServer, instanceAt, LOST, type Login } from './login';
import { Session, type SessionState } from './session';
import { runStatement } from './statements';

/** A client's connection. It works on drafts, and throws PostgresError; after StalledError it is as it was before. */
export class Connection {
  state: SessionState;
  readonly isSuperuser: boolean;
  #changes: Changes = new Map();

  constructor(
    world: World,
    from: string,
    readonly login: Login,
  ) {
    const { user, database } = login;
    const link = dialServer(world, from, login);
    this.state = { link, user, database, transaction: '', settings: {} };
    this.isSuperuser = this.onServer(world, (instance) => {
      admit(instance, link, login);
      this.state.defaults = sessionDefaultsFor(instance.store, user, database);
      return rolesIn(instance.store).some(({ rolname, rolsuper }) => rolname === user && rolsuper);
    });
  }

  /**
   * One statement. `slept`: how long it takes, in ms. `awaited`: it has committed on this server, but the client must not
   * be told before `isConfirmed`.
   */
  query(world: World, sql: string): Result & { notices: string; slept: number; awaited?: number | undefined } {
    observerOf(world)?.(`query ${sql}`);
    const state = { ...this.state };
    try {
      return this.#serve(world, sql, (instance) => {
        const session = new Session(instance, state, new Map(this.#changes));
        const result = runStatement(session, Cursor.of(sql, 'postgres'));
        const awaited = state.transaction ? undefined : commit(session, sql);
        if (!state.transaction) state.localSettings = {};
        [this.state, this.#changes] = [state, session.store.changes];
        return { ...result, notices: session.notices, slept: session.slept, awaited };
      });
    } catch (error) {
      if (error instanceof PostgresError)
        [this.state.transaction, this.#changes] = [this.state.transaction && state.transaction && '!', new Map()];
      throw error;
    }
  }

  /** What psql and pg_dump learn from the system's catalogues. */
  inspect<T>(world: World, look: (session: Session) => T): T {
    return this.#serve(world, '', (instance) => look(new Session(instance, this.state, new Map(this.#changes))));
  }

  isConfirmed(world: World, awaited: number): boolean {
    return !instanceAt(world, this.state.link).server.waiting?.some(({ position }) => position === awaited);
  }

  /** Work that needs no database. */
  onServer<T>(world: World, work: (instance: Instance) => T): T {
    return this.#serve(world, '', work);
  }

  #serve<T>(world: World, sql: string, work: (instance: Instance) => T): T {
    const instance = instanceAt(world, this.state.link);
    try {
      instance.store.check();
      return work(instance);
    } catch (error) {
      if (error instanceof SqlError) throw errorOf(error, sql);
      if (!(error instanceof DiskLostError)) throw error;
      const panic = 'PANIC:  could not fdatasync log file: Input/output error';
      instance.log(panic);
      killProcess(world, instance.machine.name, instance.server.pid, 'ABRT');
      throw new PostgresError(`${panic}\n${LOST}`, 'lost');
    }
  }
}
