import type { ProgramTable } from '../../../shell/process';
import { mysqladmin } from './admin';
import { mysqldump } from './dump';
import { mysql } from './monitor';
import { installDb } from './mysql-install-db';
import { mysqld } from './mysqld';
import { mysqldSafe } from './mysqld-safe';
import { secureInstallation } from './secure-installation';

export const programs: ProgramTable = {
  mysql,
  mysqladmin,
  mysqldump,
  mysqld,
  mysqld_safe: mysqldSafe,
  mysql_install_db: installDb,
  mysql_secure_installation: secureInstallation,
};
