import { credentialsFor } from '../../../machine/accounts';
import { serviceEnvironment } from '../../../machine/systemd/commandline';
import { unitDefinition } from '../../../machine/systemd/state';
import { appendLog } from '../../../servers/sql/server';
import { refuse } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { postgresTool } from './client';
import { isEmpty } from './initdb';

const SETUP_LOG = '/var/lib/pgsql/initdb_postgresql.log';

/** initdb for the directory that the unit names. */
export const setup = postgresTool(
  '[initdb]',
  optionList('--initdb  fill the data directory of the unit', '--unit=UNIT_NAME  postgresql'),
  async (process, given) => {
    const { machine, credentials, stderr } = process;
    if (!given.has('initdb') && given.operands[0] !== 'initdb')
      refuse('FATAL: no mode specified, use --initdb or --upgrade, or --help');
    const owner = credentialsFor(machine, 'postgres');
    if (!owner || ![0, owner.uid].includes(credentials.uid))
      return refuse("FATAL: postgresql-setup must be run as 'root' or 'postgres'");
    const unit = `${given.value('unit') ?? 'postgresql'}.service`;
    const datadir =
      serviceEnvironment(machine, unit, unitDefinition(machine, unit)).PGDATA ??
      refuse(`FATAL: no db datadir (PGDATA) configured for '${unit}' unit`);
    const failed = `ERROR: Initializing database failed, possibly see ${SETUP_LOG}`;
    await stderr.write(` * Initializing database in '${datadir}'\n`);
    if (!isEmpty(process, datadir)) refuse(`ERROR: Data directory ${datadir} is not empty!\n${failed}`);
    const run = await process.capture(['initdb', '--auth=ident', datadir], { credentials: owner });
    process.transact((world, draft) => appendLog(world, draft, { log: SETUP_LOG, owner }, run.stdout + run.stderr));
    return run.status === 0 ? stderr.write(` * Initialized, logs are in ${SETUP_LOG}\n`) : refuse(failed);
  },
);
