import { recover } from '../../kernel/expected-errors';
import type { ServiceClient } from '../../network/clients';
import type { Machine } from '../../world/machine';
import { withDefaults } from '../mysql/config';
import { Connection } from '../mysql/connection';
import { MysqlError } from '../mysql/error';
import { ServerStartError } from '../sql/server';
import { openSql, type SqlDriver } from './sql';

const ER_BAD_DB_ERROR = 1049;
const ER_NO_SUCH_TABLE = 1146;

/** What root's option files tell the `mysql` command. */
function optionOf(machine: Machine, name: string): string | undefined {
  const prefix = `--${name}=`;
  return recover(ServerStartError, undefined, () => {
    const options = withDefaults(machine, [], ['client', 'mysql'], '/root');
    return options.findLast((option) => option.startsWith(prefix))?.slice(prefix.length);
  });
}

const driver: SqlDriver = {
  dialect: 'mysql',
  asAdministrator(world, machine, { sockets: [socket] }, database) {
    const [user, password] = [optionOf(machine, 'user') ?? 'root', optionOf(machine, 'password') ?? ''];
    return new Connection(world, machine.name, { host: 'localhost', socket, user, password, database, osUser: 'root' });
  },
  asApplication: (world, from, host, port, account) =>
    new Connection(world, from, { host, port, user: account, password: account, database: account }),
  grants: (account) => [
    `CREATE USER ${account}@'%' IDENTIFIED BY '${account}'`,
    `GRANT SELECT, INSERT ON ${account}.* TO ${account}@'%'`,
  ],
  isMissing: (error) => error instanceof MysqlError && [ER_BAD_DB_ERROR, ER_NO_SUCH_TABLE].includes(error.code),
};

export const mysqlClient: ServiceClient = {
  speaksTo: ({ process }) => process === 'mysqld' || process === 'mariadbd',
  open: (copy, target, table) => [openSql(driver, copy, target, table)],
};
