/** What sudo lets the solution's accounts do, whichever file has the rule. */
import { runProbe } from '../../lab/grading/checks';
import { listUsers } from '../../machine/accounts';
import { quoteSingle } from '../../shell/bash/quote';
import { isMentioned } from '../patterns';
import { type Context, type Effect, explained, shownBy } from './effect';

/** Authors read this pattern in their lab, and `RegExp.escape` would write "root" as `\x72oot`. */
const escaped = (text: string) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

const FIRST_USER_ID = 1000;
/** A rule in the output of `sudo -l`: the first account that it acts as, its tag and its commands. */
const RULE = /^ +\(([^ ,)]*).*?\) (NOPASSWD: *)?(.+)/gm;

/** sudo may ask for the password, so the account gets a known one in the probe's copy. */
const listRules = (user: string) => `echo ${user}:probe | chpasswd && su - ${user} -c 'echo probe | sudo -S -l'`;

interface Permission {
  readonly runAs: string;
  readonly command: string;
  readonly isFree: boolean;
}

function permissionsIn(listing: string): Permission[] {
  return [...listing.matchAll(RULE)].flatMap(([, account = '', tag, commands = '']) => {
    const runAs = account === 'ALL' ? 'root' : account;
    return commands.split(/, */).map((command) => ({ runAs, command, isFree: tag !== undefined }));
  });
}

function permission(machine: string, user: string, { runAs, command, isFree }: Permission): Effect {
  const accounts = `\\(([^:)]*, )?(ALL|${escaped(runAs)})([ ,][^)]*)?\\)`;
  const pattern = `${accounts}${isFree ? '.*NOPASSWD:' : ''}(.*,)? *${escaped(command)}(,|$)`;
  const run = `${listRules(user)} | grep -E ${quoteSingle(pattern)}`;
  const isAny = command === 'ALL';

  const effect = shownBy('purpose', `sudo ${user} ${command}`, machine, run, (all) => ({
    ko: `${all}에서 ${user} 계정은 암호${isFree ? ' 없이' : '를 입력하고'} sudo로 ${isAny ? '모든' : command} 명령을 ${runAs} 권한으로 실행할 수 있습니다.`,
    en: `On ${all}, ${user} may run ${isAny ? 'any command' : command} as ${runAs} through sudo, ${isFree ? 'without' : 'with'} a password.`,
  }));
  return explained(effect, {
    ko: `${machine}에서 ${user} 계정으로 실행한 sudo -l 명령의 출력에 이 규칙이 없습니다.`,
    en: `On ${machine}, sudo -l lists no such rule for ${user}.`,
  });
}

/** An account that is given a few commands must not be given all. */
function limit(machine: string, user: string): Effect {
  const run = `rules=$(${listRules(user)}) && ! echo "$rules" | grep -E '\\)(.*[,:])? *ALL(,|$)'`;

  const effect = shownBy('purpose', `sudo ${user} limited`, machine, run, (all) => ({
    ko: `${all}에서 ${user} 계정은 sudo로 지정된 명령만 실행할 수 있습니다.`,
    en: `On ${all}, sudo lets ${user} run only specific commands.`,
  }));
  return explained(effect, {
    ko: `${machine}에서 ${user} 계정에 sudo 규칙이 없거나 모든 명령이 허용되어 있습니다.`,
    en: `On ${machine}, ${user} has no sudo rule, or one for all commands.`,
  });
}

export async function sudoEffects({ world, typed }: Context): Promise<Effect[]> {
  if (!/sudoers|visudo/.test(typed)) return [];

  const effects: Effect[] = [];
  for (const machine of Object.values(world.machines))
    for (const { name, uid } of listUsers(machine)) {
      if (uid < FIRST_USER_ID || !isMentioned(typed, name)) continue;

      const listed = await runProbe({ machine: machine.name, run: listRules(name) }, world);
      const permissions = permissionsIn(listed?.stdout ?? '');
      effects.push(...permissions.map((each) => permission(machine.name, name, each)), limit(machine.name, name));
    }
  return effects;
}
