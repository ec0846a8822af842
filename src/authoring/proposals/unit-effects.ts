/** What the solution's own systemd units do, beyond running. */
import { unitDefinition } from '../../machine/systemd/state';
import { ADMINISTRATOR_PATH } from '../../machine/unitload';
import { captures, unique } from '../patterns';
import { type Context, type Effects, explained, shownBy } from './effect';

const UNIT = new RegExp(String.raw`${ADMINISTRATOR_PATH}/([\w.-]+\.service)`, 'g');
const ACCOUNT = /(?:\b|\\n)User ?= ?([\w-]+)/g;

/** A daemon works as root too, so no other goal notices that its account isn't used. */
export function* unitEffects({ world, typed }: Context): Effects {
  const accounts = captures(typed, ACCOUNT).filter((account) => account !== 'root');

  for (const unit of unique(captures(typed, UNIT)))
    for (const machine of Object.values(world.machines)) {
      const account = unitDefinition(machine, unit).last('Service', 'User');
      if (!account || !accounts.includes(account)) continue;

      const { name } = machine;
      const run = `systemctl cat ${unit} | grep -Ex ' *User *= *${account} *'`;
      const effect = shownBy('purpose', `${unit} account`, name, run, (all) => ({
        ko: `${all}에서 ${unit} 유닛이 ${account} 계정으로 실행되도록 설정되어 있습니다.`,
        en: `On ${all}, ${unit} is set to run as ${account}.`,
      }));

      yield explained(effect, {
        ko: `${name}의 ${unit} 유닛에 User=${account} 설정이 없습니다.`,
        en: `On ${name}, ${unit} lacks User=${account}.`,
      });
    }
}
