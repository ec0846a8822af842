/** The databases and accounts of a server that no cluster moves. */
import { quoteIfNeeded } from '../../shell/bash/quote';
import { databaseLooks, databasesIn } from './data-effects';
import { type Context, type Effects, explained, shownBy } from './effect';

const ACCOUNT = /(\w+)'?(?:@\S+)? identified by '([^']+)'/gi;
const GRANTED = /\bgrant ([\w ,]+) on \W*(\w+)/gi;

function* logins(on: string, { typed, prose, shown }: Context): Effects {
  for (const [, user, password = ''] of typed.matchAll(ACCOUNT)) {
    // Students choose a password that they aren't told.
    if (!`${prose}\n${shown}`.includes(password)) continue;

    const client = `mysql -u ${user} -p${quoteIfNeeded(password)}`;
    const grants = [...typed.matchAll(GRANTED)];

    for (const [, list = '', database] of grants) {
      const privileges = list.toUpperCase().split(/ *, */);
      const filters = [` ON .${database}.[.]`, ...privileges].map((pattern) => `grep '${pattern}'`);
      const run = [`${client} -e 'SHOW GRANTS'`, ...filters].join(' | ');

      const effect = shownBy('purpose', `${user} uses ${database}`, on, run, (all) => ({
        ko: `${all}에서 ${user} 계정은 과제의 암호로 로그인하며 ${database} 데이터베이스에 ${privileges.join(', ')} 권한이 있습니다.`,
        en: `On ${all}, ${user} logs in with the task's password and is granted ${privileges.join(', ')} on ${database}.`,
      }));
      yield explained(effect, {
        ko: `${on}에서 ${user} 계정으로 로그인할 수 없거나 SHOW GRANTS 출력에 이 권한이 없습니다.`,
        en: `On ${on}, ${user} can't log in, or SHOW GRANTS lists no such grant.`,
      });
    }

    // The weaker form serves where a later step revokes a privilege.
    for (const [, , database] of grants) {
      const run = `${client} -e 'USE ${database}'`;
      yield shownBy('purpose', `${user} uses ${database}`, on, run, (all) => ({
        ko: `${all}에서 ${user} 계정이 과제의 암호로 ${database} 데이터베이스를 사용할 수 있습니다.`,
        en: `On ${all}, ${user} can use the database ${database} with the task's password.`,
      }));
    }
  }
}

export function* databaseEffects(context: Context): Effects {
  for (const { name: on, corosync, packages } of Object.values(context.world.machines)) {
    const server = Object.keys(packages).find((each) => /^(mariadb|mysql|postgresql)-server$/.test(each));
    if (corosync || !server) continue;

    for (const name of databasesIn(context.typed))
      for (const look of databaseLooks(server, name))
        yield shownBy('purpose', `database ${name}`, on, look, (all) => ({
          ko: `${all}에 ${name} 데이터베이스가 있습니다.`,
          en: `The database ${name} is on ${all}.`,
        }));
    yield* logins(on, context);
  }
}
