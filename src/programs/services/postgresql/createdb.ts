import { optionList } from '../../kit/options';
import { identifier, loginOf, postgresTool } from './client';
import { COMMON, send } from './scripts';

export const createdb = postgresTool(
  '[DBNAME]',
  [
    ...optionList(
      '-O, --owner=OWNER  whose it is',
      '-T, --template=TEMPLATE  the database to copy',
      '-E, --encoding=ENCODING  UTF8',
    ),
    ...COMMON,
  ],
  (process, given) => {
    const options = (['owner', 'template', 'encoding'] as const).flatMap((name) =>
      given.values(name).map((value) => ` ${name.toUpperCase()} ${identifier(value)}`),
    );
    return send(
      process,
      given,
      `CREATE DATABASE ${identifier(given.operands[0] ?? loginOf(process, given).database)}${options.join('')}`,
      'database creation',
    );
  },
);
