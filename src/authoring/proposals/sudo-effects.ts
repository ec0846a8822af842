/** What sudo lets the solution's accounts do, whichever file has the rule. */
import { runProbe } from '../../lab/grading/checks';
import { listUsers } from '../../machine/accounts';
import { quoteSingle } from '../../shell/bash/quote';
import { captures, escaped, isMentioned } from '../patterns';
import { type Context, type Effect, explained, shownBy } from './effect';

const FIRST_USER_ID = 1000;
/** A rule in the output of `sudo -l`, after the accounts that it acts as. */
const RULE = /^ +\(.*?\) (.+)/gm;

/** sudo may ask for the password, so the account gets a known one in the probe's copy. */
const listRules = (user: string) => `echo ${user}:probe | chpasswd && su - ${user} -c 'echo probe | sudo -S -l'`;

function permission(machine: string, user: string, command: string, isFree: boolean): Effect {
  const pattern = `\\)${isFree ? '.*NOPASSWD:' : ''}(.*,)? *${escaped(command)}(,|$)`;
  const run = `${listRules(user)} | grep -E ${quoteSingle(pattern)}`;
  const isAny = command === 'ALL';

  const effect = shownBy('purpose', `sudo ${user} ${command}`, machine, run, (all) => ({
    ko: `${all}에서 ${user} 계정은 암호${isFree ? ' 없이' : '를 입력하고'} sudo로 ${isAny ? '모든' : command} 명령을 실행할 수 있습니다.`,
    en: `On ${all}, ${user} may run ${isAny ? 'any command' : command} through sudo, ${isFree ? 'without' : 'with'} a password.`,
  }));
  return explained(effect, {
    ko: `${machine}에서 ${user} 계정으로 실행한 sudo -l 명령의 출력에 이 규칙이 없습니다.`,
    en: `On ${machine}, sudo -l lists no such rule for ${user}.`,
  });
}

export async function sudoEffects({ world, typed }: Context): Promise<Effect[]> {
  if (!/sudoers|visudo/.test(typed)) return [];

  const effects: Effect[] = [];
  for (const machine of Object.values(world.machines))
    for (const { name, uid } of listUsers(machine)) {
      if (uid < FIRST_USER_ID || !isMentioned(typed, name)) continue;

      const listed = await runProbe({ machine: machine.name, run: listRules(name) }, world);
      for (const rule of captures(listed?.stdout ?? '', RULE))
        for (const command of rule.replace(/^NOPASSWD: */, '').split(/, */))
          effects.push(permission(machine.name, name, command, rule.startsWith('NOPASSWD:')));
    }
  return effects;
}
