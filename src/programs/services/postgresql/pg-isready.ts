import { PostgresError } from '../../../servers/postgresql/error';
import { optionList } from '../../kit/options';
import { CONNECTING, loginOf, postgresTool, reachServer } from './client';
import { chooseServer } from './failover';

/** By exit status. */
const ANSWERS = ['accepting connections', 'rejecting connections', 'no response'];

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
    let status = 0;
    try {
      await chooseServer(process, login, (candidate) => reachServer(process, candidate, given.value('timeout') ?? '3'));
    } catch (error) {
      if (!(error instanceof PostgresError)) throw error;
      if (error.kind === 'not-ready') status = 1;
      if (error.kind === 'unreachable' || error.kind === 'lost') status = 2;
    }
    if (!given.has('quiet')) await process.stdout.write(`${login.host}:${login.port} - ${ANSWERS[status]}\n`);
    return status;
  },
);
