import { normalizePath } from '../../../machine/files';
import { postmasterOf } from '../../../servers/postgresql/server';
import { waitInForeground } from '../../kit/database';
import { refuse } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { postgresTool } from './client';
import { spawn } from './server-control';

export const postgres = postgresTool(
  '',
  optionList(
    '-D DATADIR  the data directory',
    '-c NAME=VALUE  a setting',
    '-h HOSTNAME  addresses to listen on',
    '-k DIRECTORY  of the Unix socket',
    '-p PORT  the port',
  ),
  async (process, given) => {
    const datadir = normalizePath(
      given.value('D') ??
        process.env.PGDATA ??
        refuse('postgres does not know where to find the server configuration file.', 2),
      process.cwd,
    );
    // Read by computed key: c h k p
    const settings = given.given.flatMap(({ key, value }) => (key === 'D' ? [] : `-${key} ${value}`));
    const { isUp, output } = spawn(process, { datadir, options: settings.join(' '), log: null });
    await process.stderr.write(output);
    return isUp ? waitInForeground(process, postmasterOf(process.machine, datadir)?.pid ?? 0) : 1;
  },
);
