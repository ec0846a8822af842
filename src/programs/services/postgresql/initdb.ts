import { credentialsFor } from '../../../machine/accounts';
import { changeMode, exists, listDirectory, makeDirectory, normalizePath } from '../../../machine/files';
import { serviceEnvironment } from '../../../machine/systemd/commandline';
import { unitDefinition } from '../../../machine/systemd/state';
import { isMethod } from '../../../servers/postgresql/config';
import { flavourOf } from '../../../servers/postgresql/flavour';
import { initialise } from '../../../servers/postgresql/initdb';
import { storeOf } from '../../../servers/postgresql/server';
import { appendLog, onDisk } from '../../../servers/sql/server';
import type { Process } from '../../../shell/process';
import { orRefuse, readScript } from '../../kit/database';
import { optionList } from '../../kit/options';
import { refuse } from '../../kit/refusal';
import { newPassword, postgresTool } from './client';

const INIT_MS = 1200;
const SETUP_LOG = '/var/lib/pgsql/initdb_postgresql.log';
export const NOT_AS_ROOT =
  'cannot be run as root\nPlease log in (using, e.g., "su") as the (unprivileged) user that will\nown the server process.';

const options = optionList(
  '-D, --pgdata=DATADIR  the data directory',
  '-A, --auth=METHOD  how clients prove who they are (trust)',
  '--auth-local=METHOD  on the Unix socket',
  '--auth-host=METHOD  over TCP',
  '-E, --encoding=ENCODING  UTF8',
  '-U, --username=NAME  the superuser',
  '-W, --pwprompt  ask for its password',
  '--pwfile=FILE  read it from a file',
);

const failure = (text: string) => refuse(`initdb: error: ${text}`);
const orFail = <T>(doing: string, work: () => T) =>
  orRefuse(work, (reason) => `initdb: error: could not ${doing}: ${reason}`);

function isEmpty({ machine, credentials }: Process, datadir: string): boolean {
  return (
    !exists(machine, datadir) ||
    orFail(`access directory "${datadir}"`, () => listDirectory(machine, datadir, credentials)).length === 0
  );
}

export const initdb = postgresTool('[DATADIR]', options, async (process, given) => {
  const { credentials: owner } = process;
  if (owner.uid === 0) failure(NOT_AS_ROOT);
  const typed =
    given.value('pgdata') ?? given.operands[0] ?? process.env.PGDATA ?? failure('no data directory specified');
  const datadir = normalizePath(typed, process.cwd);
  const method = (kind: 'local' | 'host') => {
    const name = given.value(`auth-${kind}`) ?? given.value('auth') ?? 'trust';
    return isMethod(name)
      ? name.replace(/ident|peer/, kind === 'local' ? 'peer' : 'ident')
      : failure(`invalid authentication method "${name}" for "${kind}" connections`);
  };
  if (!/^utf-?8$/i.test(given.value('encoding') ?? 'UTF8')) failure('encoding mismatch');
  const file = given.value('pwfile');
  const password = given.has('pwprompt')
    ? await newPassword(process, 'Enter new superuser password: ')
    : file && orFail(`open file "${file}" for reading`, () => readScript(process, file)).split('\n')[0];
  const cluster = {
    superuser: given.value('username') ?? owner.user,
    password,
    local: method('local'),
    host: method('host'),
  };
  await process.stdout.write(`The files belonging to this database system will be owned by user "${owner.user}".
This user must also own the server process.

The database cluster will be initialized with locale "${flavourOf(process.machine).locale}".\n\n`);
  const wasThere = exists(process.machine, datadir);
  await process.sleep(INIT_MS);
  if (!isEmpty(process, datadir)) {
    const isMount = exists(process.machine, `${datadir}/lost+found`);
    failure(
      `directory "${typed}" exists but is not empty${isMount ? '\nIt contains a lost+found directory, perhaps due to it being a mount point.' : ''}`,
    );
  }
  orFail(`${wasThere ? 'change permissions of' : 'create'} directory "${typed}"`, () =>
    process.transact((world, machine) => {
      const change = { as: owner, time: world.epoch + world.now };
      makeDirectory(machine, datadir, { ...change, parents: true });
      changeMode(machine, datadir, 0o700, change);
      onDisk(() => initialise(storeOf(world, machine, { datadir, owner }), cluster));
    }),
  );
  const steps = [
    `${wasThere ? 'fixing permissions on existing' : 'creating'} directory ${typed}`,
    'creating subdirectories',
    'creating configuration files',
    'running bootstrap script',
    'syncing data to disk',
  ];
  await process.stdout.write(`${steps.join(' ... ok\n')} ... ok\n\n`);
  if (!given.has('auth') && !given.has('auth-local'))
    await process.stderr.write('initdb: warning: enabling "trust" authentication for local connections\n');
  await process.stdout.write(
    `Success. You can now start the database server using:\n\n    pg_ctl -D ${typed} -l logfile start\n\n`,
  );
});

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
