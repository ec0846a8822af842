/** The databases and accounts of a server that no cluster moves. */
import { quoteIfNeeded } from '../../shell/bash/quote';
import { captures, unique } from '../patterns';
import { databaseLooks, databasesIn } from './data-effects';
import { type Context, type Effects, shownBy } from './effect';

const ACCOUNT = /(\w+)'?(?:@\S+)? identified by '([^']+)'/gi;
const GRANTED = /\bgrant [\w ,]+ on \W*(\w+)/gi;

function* logins(on: string, { typed, prose, shown }: Context): Effects {
  for (const [, user, password = ''] of typed.matchAll(ACCOUNT)) {
    // Students choose a password that they aren't told.
    if (!`${prose}\n${shown}`.includes(password)) continue;

    for (const database of unique(captures(typed, GRANTED))) {
      const run = `mysql -u ${user} -p${quoteIfNeeded(password)} -e 'USE ${database}'`;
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
