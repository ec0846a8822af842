/** What the solution's own systemd units do, beyond running. */
import { ADMINISTRATOR_PATH } from '../../machine/unitload';
import { captures, unique } from '../patterns';
import { type Context, type Effects, explained, shownBy } from './effect';

const UNIT = new RegExp(String.raw`${ADMINISTRATOR_PATH}/([\w.-]+)\.service`, 'g');
const ACCOUNT = /(?:\b|\\n)User ?= ?([\w-]+)/g;

/** A daemon works as root too, so no other goal notices that its account isn't used. */
export function* unitEffects({ world, typed }: Context): Effects {
  const accounts = unique(captures(typed, ACCOUNT)).filter((account) => account !== 'root');

  for (const unit of unique(captures(typed, UNIT)))
    for (const account of accounts)
      for (const machine of Object.keys(world.machines)) {
        const run = `systemctl cat ${unit}.service | grep -Ex ' *User *= *${account} *'`;
        const effect = shownBy('purpose', `${unit} account`, machine, run, (all) => ({
          ko: `${all}에서 ${unit}.service 유닛이 ${account} 계정으로 실행되도록 설정되어 있습니다.`,
          en: `On ${all}, ${unit}.service is set to run as ${account}.`,
        }));

        yield explained(effect, {
          ko: `${machine}의 ${unit}.service 유닛에 User=${account} 설정이 없습니다.`,
          en: `On ${machine}, ${unit}.service lacks User=${account}.`,
        });
      }
}
