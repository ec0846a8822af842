/** What a goal's text alone tells about its samples. The compiler asks this without loading the judge. */
import type { Check, Goal } from '../../format/model';

export const CLIENT_PROGRAM = /\b(curl|wget|mysql|mariadb|psql|showmount|ping|nc)\b/;
export const OTHER_USER = /\b(?:su (?:-l? )?|(?:sudo|runuser) -u )([a-z_][\w-]*)/;

function mayHaveSamples({ probe, behaviour }: Check): boolean {
  if (!probe) return behaviour?.servedAt !== undefined;

  const isOfOtherUser = probe.user !== undefined || OTHER_USER.test(probe.run);
  return isOfOtherUser || probe.machine.startsWith('runs(') || CLIENT_PROGRAM.test(probe.run);
}

export const mayBeRepeated = ({ level, latched, checks }: Goal): boolean =>
  level === 'required' && !latched && checks.some(mayHaveSamples);
