import type { ProgramTable } from '../../../shell/process';
import { mysqladmin } from './admin';
import { mysqldump } from './dump';
import { mysql } from './monitor';
import { installDb, mysqld, mysqldSafe } from './mysqld';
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
