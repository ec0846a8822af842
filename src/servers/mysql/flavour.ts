import { profileOf } from '../../machine/distribution/profile';
import type { MysqlBuild } from '../../machine/distribution/types';
import type { Machine } from '../../world/machine';

/** The build that a machine has installed: Oracle's MySQL, or else MariaDB. */
export function flavourOf(machine: Machine): MysqlBuild {
  const { mariadb, mysql } = profileOf(machine);
  return mysql && machine.packages.mysql ? mysql : mariadb;
}

export const isMariadb = (machine: Machine) => flavourOf(machine).product === 'MariaDB';
