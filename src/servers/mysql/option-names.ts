import { namesIn } from '../../kernel/support';
import type { Machine } from '../../world/machine';
import realNames from './directives.probed.json' with { type: 'json' };
import { isMariadb } from './flavour';

const OF_MARIADB = namesIn(realNames.mariadb);
const OF_MYSQL = namesIn(realNames.mysql);

const MODIFIER = /^(skip|enable|disable|maximum|autoset|plugin)_/;

/** The real options that are stored without a warning, beside those with a default. */
export const ORDINARY_OPTION =
  /^(datadir|socket|port|pid_file|user|sql_mode|symbolic_links|init_connect|lower_case_table_names|mysqlx|back_log|console|event_scheduler)$|^(loose|auto_increment|bulk_insert|enforce_gtid|master|replicate|report|rpl|slave|replica|wsrep|innodb|aria|myisam|max|log|binlog|relay|slow|general|long_query|query_cache|thread|table|key|tmp|sort|join|read|net|ssl|sync|skip|expire|default|character_set|mysqlx|open_files|performance|plugin|lc|gtid|transaction|secure|local|explicit)_|_timeout$/;

/** Whether a machine's server has an option. MariaDB also takes the beginning of a name, if only one begins so. */
export function isOption(machine: Machine, name: string): boolean {
  const isReal = (word: string) =>
    isMariadb(machine)
      ? OF_MARIADB.includes(word) || OF_MARIADB.filter((each) => each.startsWith(word)).length === 1
      : OF_MYSQL.includes(word);
  return name.startsWith('loose_') || isReal(name) || isReal(name.replace(MODIFIER, ''));
}

/** For where the real options aren't all known, as with a plugin. */
export const looksLikeOption = (machine: Machine, name: string): boolean =>
  ORDINARY_OPTION.test(name) || isOption(machine, name);
