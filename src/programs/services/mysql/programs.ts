import type { ProgramTable } from '../../../shell/process';
import { mysql } from './mysql';
import { installDb } from './mysql-install-db';
import { secureInstallation } from './mysql-secure-installation';
import { mysqladmin } from './mysqladmin';
import { mysqld } from './mysqld';
import { mysqldSafe } from './mysqld-safe';
import { mysqldump } from './mysqldump';

export const programs: ProgramTable = {
  mysql,
  mysqladmin,
  mysqldump,
  mysqld,
  mysqld_safe: mysqldSafe,
  mysql_install_db: installDb,
  mysql_secure_installation: secureInstallation,
};
