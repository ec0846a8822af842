import { PostgresError } from '../../../servers/postgresql/error';
import { optionList } from '../../kit/options';
import { CONNECTING, loginOf, postgresTool, reachServer } from './client';

export const pgIsready = postgresTool(
  '',
  [
    ...optionList(
      '-d, --dbname=DBNAME  the database',
      '-q, --quiet  only the exit status',
      '-t, --timeout=SECS  how long to wait (3)',
    ),
    ...CONNECTING,
  ],
  async (process, given) => {
    const login = loginOf(process, given, given.value('dbname'));
    let isUp = true;
    try {
      await reachServer(process, login, given.value('timeout') ?? '3');
    } catch (error) {
      if (!(error instanceof PostgresError)) throw error;
      isUp = error.kind !== 'unreachable' && error.kind !== 'lost';
    }
    if (!given.has('quiet'))
      await process.stdout.write(`${login.host}:${login.port} - ${isUp ? 'accepting connections' : 'no response'}\n`);
    return isUp ? 0 : 2;
  },
);
