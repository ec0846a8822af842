import { parentPath } from '../../machine/files';
import type { ServiceClient } from '../../network/clients';
import { Connection } from '../postgresql/connection';
import { openSql, type SqlDriver, TEST } from './sql';

const driver: SqlDriver = {
  dialect: 'postgres',
  asAdministrator: (world, { name }, { sockets: [socket = '/'], port }, database = 'postgres') =>
    new Connection(world, name, { host: parentPath(socket), port, user: 'postgres', osUser: 'postgres', database }),
  asApplication: (world, from, host, port) =>
    new Connection(world, from, { host, port, user: TEST, password: TEST, database: TEST, osUser: TEST }),
  grants: [`CREATE USER ${TEST} PASSWORD '${TEST}'`, `GRANT SELECT, INSERT ON writes TO ${TEST}`],
  isMissing: ({ message }) => /(database|relation) "\w+" does not exist/.test(message),
};

export const postgresqlClient: ServiceClient = {
  speaksTo: ({ process }) => process === 'postgres' || process === 'postmaster',
  open: (copy, target) => [openSql(driver, copy, target)],
};
