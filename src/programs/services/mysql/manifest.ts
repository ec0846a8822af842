import { lazyGroup, type Manifest } from '../../kit/family';

/** MariaDB and MySQL. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: lazyGroup(
    'mysql mysqladmin mysqldump mysqld mysqld_safe mysql_install_db mysql_secure_installation',
    async () => (await import('./programs')).programs,
  ),
  services: [{ packages: ['mariadb-server', 'mysql-server'], load: async () => (await import('./services')).load() }],
};
