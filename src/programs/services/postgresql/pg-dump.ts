import { refuse } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { Client, loginOf, postgresTool } from './client';
import { COMMON, dumpDatabase, write } from './dump';

export const pgDump = postgresTool(
  '[DBNAME]',
  [
    ...optionList(
      '-d, --dbname=DBNAME  the database',
      '-t, --table=NAME  only this table',
      '-c, --clean  drop each table first',
      '-C, --create  make the database too',
      '-F, --format=p  plain SQL, the only one here',
    ),
    ...COMMON,
  ],
  async (process, given) => {
    const format = given.value('format') ?? 'p';
    if (!/^p(lain)?$/.test(format)) refuse(`pg_dump: error: invalid output format "${format}" specified`);
    const client = await Client.open(
      process,
      given,
      loginOf(process, given, given.value('dbname') ?? given.operands[0]),
    );
    await write(process, given, await dumpDatabase(client, given, given.has('create')));
  },
);
