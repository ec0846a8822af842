import type { ProgramTable } from '../../../shell/process';
import { pgCtl, pgLsclusters, postgres } from './control';
import { pgDump, pgDumpall } from './dump';
import { initdb, setup } from './initdb';
import { psql } from './psql';
import { createdb, createuser, dropdb, dropuser, pgIsready } from './scripts';

export const programs: ProgramTable = {
  psql,
  createdb,
  createuser,
  dropdb,
  dropuser,
  initdb,
  postgres,
  pg_ctl: pgCtl,
  pg_dump: pgDump,
  pg_dumpall: pgDumpall,
  pg_isready: pgIsready,
  pg_lsclusters: pgLsclusters,
  'postgresql-setup': setup,
};
