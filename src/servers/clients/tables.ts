/** The tables that the simulator's own clients create. */
import type { ClientTable } from '../../network/clients';

export const TEST_TABLE: ClientTable = { database: 'stress_test', name: 'writes', keyType: 'varchar(255)' };
export const CUSTOMERS_TABLE: ClientTable = { database: 'customers', name: 'orders', keyType: 'integer' };

/** A user's table can have the same name, but a client's has only its key. */
export const isClientTable = (database: string, table: { name: string; columns: readonly unknown[] }): boolean =>
  table.columns.length === 1 &&
  [TEST_TABLE, CUSTOMERS_TABLE].some((each) => each.database === database && each.name === table.name);
