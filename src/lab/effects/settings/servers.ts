import { entryOf } from '../../../kernel/records';
import { peekInode } from '../../../machine/files';
import { OPENER } from '../../../machine/walk';
import { readServerConfig, SERVER_CONFIG } from '../../../programs/network/ssh/server-config';
import type { Server } from '../../../servers/sql/server';
import type { Machine } from '../../../world/machine';
import { parsers } from '../parsers/installed';
import { loadedBy, mainProcess, memoryOf } from './daemons';
import { InvalidConfig, type Program } from './program';

const PG_SETTINGS = ['/var/lib/pgsql/data/postgresql.conf', '/var/lib/pgsql/data/postgresql.auto.conf'];
const PG_HBA = '/var/lib/pgsql/data/pg_hba.conf';

/** Of any other keyword, sshd uses the first value. */
const SSHD_LISTS = /^(port|listenaddress|hostkey|acceptenv|subsystem|(allow|deny)(users|groups))$/;

const sshdSetting = (name: string, values: readonly string[]) =>
  [name, SSHD_LISTS.test(name) ? values.join(' ') : (values[0] ?? '')] as const;

function sshdMemory({ units }: Machine) {
  const unit = entryOf(units, 'sshd.service') ?? entryOf(units, 'ssh.service');
  return unit?.active === 'active' ? unit.settings : undefined;
}

const sshd: Program = {
  name: 'sshd',
  paths: [SERVER_CONFIG, `${SERVER_CONFIG}.d`],
  isComplete: true,
  error: InvalidConfig,
  written(machine) {
    const { values, errors } = readServerConfig(machine);
    if (errors.length > 0) throw new InvalidConfig(errors[0]);

    return [...values].map(([name, list]) => sshdSetting(name, list));
  },
  memory: sshdMemory,
  loaded: (machine) =>
    Object.entries(sshdMemory(machine) ?? {}).map(([name, lines]) => sshdSetting(name, lines.split('\n'))),
};

const mysqld: Program = {
  name: 'mysqld',
  paths: ['/etc/my.cnf', '/etc/my.cnf.d', '/etc/mysql'],
  isComplete: true,
  get error() {
    return parsers().mysqld.error;
  },
  written: (machine) => Object.entries(parsers().mysqld.serverSettings(machine, [])),
  // The resource agent overrides the files on the command line, so its server's settings say nothing about them.
  memory: (machine) => !mainProcess(machine, 'mysql')?.command.includes('--datadir') && memoryOf(machine, 'mysql'),
  loaded: (machine) =>
    Object.entries(loadedBy<Server>(machine, 'mysql').settings).filter(([name]) => name !== 'basedir'),
};

const postgres: Program = {
  name: 'postgres',
  paths: [...PG_SETTINGS, PG_HBA],
  get error() {
    return parsers().postgres.error;
  },
  *written(machine) {
    const { readRules, readSettings } = parsers().postgres;
    const files = PG_SETTINGS.filter((path) => peekInode(machine, path));
    yield* new Map(files.flatMap((path) => Object.entries(readSettings(machine, path))));

    for (const { type, databases, users, address, method } of readRules(machine, PG_HBA, OPENER))
      yield [`pg_hba ${type} ${databases} ${users} ${address}`.trim(), method];
  },
};

const postfix: Program = {
  name: 'postfix',
  paths: ['/etc/postfix/main.cf'],
  isComplete: true,
  written: (machine) => parsers().postfix.writtenSettings(machine),
};

export const SERVER_PROGRAMS = [sshd, mysqld, postgres, postfix];
