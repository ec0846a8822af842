/** Says whether a fact holds now, after a reboot, or both. */
import type { Translated } from '../../../text/translated';
import { type Fact, nameIn, topicOf, type Values } from '../fact';
import { shortened, statementOf } from './statement';

/** States a fact with one of its values. */
type Say = (value: Values['now']) => Translated;

const REBOOT: Translated = { en: 'the next reboot', ko: '다음 재부팅' };

/** The keys that have a running and a stored value, with the event at which the stored one takes over. */
const EVENTS: readonly (readonly [key: RegExp, event: Translated])[] = [
  [/^zone panic/, REBOOT],
  [/^(firewall|zone) /, { en: 'the next reload or reboot', ko: '다음 reload나 재부팅' }],
  [/^(address|route|link) /, { en: 'the next "nmcli con up" or reboot', ko: '다음 "nmcli con up"이나 재부팅' }],
  [/^export /, { en: 'the next "exportfs -r" or start of the NFS server', ko: '다음 "exportfs -r"이나 NFS 서버 시작' }],
  [/^initiator /, { en: 'the next restart of iscsid', ko: '다음 iscsid 재시작' }],
  [/^(hostname|filter|sysctl|selinux (mode|boolean)|backstore|target)\b|^(network|pool) \S+ active$/, REBOOT],
];

/** What a boot only attempts. Whether that succeeds depends on more than this fact. */
const ATTEMPTS: readonly (readonly [key: RegExp, action: Translated])[] = [
  [/^service \S+ running$/, { en: 'start', ko: '시작' }],
  [/^session /, { en: 'log in', ko: '로그인' }],
  [/^mount \S+$/, { en: 'mount', ko: '마운트' }],
];

/** Whether a key's stored value replaces its running one at a reload or reboot. */
export const isReloaded = (key: string): boolean =>
  topicOf(key) === 'setting' || EVENTS.some(([pattern]) => pattern.test(key));

export const hasLifetime = (key: string): boolean => isReloaded(key) || ATTEMPTS.some(([pattern]) => pattern.test(key));

function withAttempt({ now, boot }: Fact, say: Say, action: Translated): Translated {
  const { en, ko } = say(now);
  const link = !!now === !!boot ? 'and' : 'but';
  const source = typeof boot === 'string' && boot !== now ? ` (${boot})` : '';

  return {
    en: `${en}, ${link} is ${boot ? '' : 'not '}set to ${action.en} at boot${source}`,
    ko: `${ko}. 부팅할 때 ${action.ko}하도록 설정되어 ${boot ? '있습니다' : '있지 않습니다'}${source.trim()}`,
  };
}

function withDaemon({ key, now, boot = now }: Fact, say: Say, was: Values): Translated {
  const { en, ko } = say(boot);
  const program = nameIn(key);
  if (now !== boot)
    return {
      en: `${en}, but the running ${program} has not loaded that`,
      ko: `${ko}. 실행 중인 ${program}에는 아직 반영되지 않았습니다`,
    };

  if (was.boot !== boot) return { en, ko };
  return { en: `${en}, and the earlier value is no longer in use`, ko: `${ko}. 이전 값은 더 이상 쓰이지 않습니다` };
}

/** An effect is told by the value that has changed. */
export function withLifetime(fact: Fact, resource: string, was: Values, show = shortened): Translated {
  const { key, now, boot } = fact;
  const say: Say = (value) => statementOf(key, value, resource, show);
  if (boot === undefined) return say(now);
  if (topicOf(key) === 'setting') return withDaemon(fact, say, was);

  const action = ATTEMPTS.find(([pattern]) => pattern.test(key))?.[1];
  if (action) return withAttempt(fact, say, action);

  const event = EVENTS.find(([pattern]) => pattern.test(key))?.[1];
  const { en, ko } = say(now);
  if (!event || (now === false && boot === false)) return { en, ko };
  if (now === boot) return { en: `${en}, now and after a reboot`, ko: `${ko}. 재부팅 후에도 유지됩니다` };

  // The kernel's default may be the same value.
  if (topicOf(key) === 'sysctl' && !boot)
    return { en: `${en}, but no file sets it at boot`, ko: `${ko}. 부팅할 때 이 값을 설정하는 파일은 없습니다` };

  const isAboutNow = boot === false || was.now !== now;
  if (isAboutNow) return { en: `${en} until ${event.en}`, ko: `${event.ko} 전까지만 ${ko}` };

  const later = say(boot);
  return {
    en: `${later.en} only after ${event.en}`,
    ko: `저장된 설정으로는 ${later.ko}. 이 설정은 ${event.ko} 후에 적용됩니다`,
  };
}
