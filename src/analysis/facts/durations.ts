import { readInterval } from '../../pacemaker/scheduler/values/interval';

/** The seconds in one of Pacemaker's durations: `90`, `90s`, `2min`, `PT1M30S`. Undefined for anything else. */
export function secondsOf(text: string): number | undefined {
  // Pacemaker would also find a duration at the start of an address or a name.
  const ms = /^P|^\s*\d+\s*(m?s(ec)?|m(in)?|hr?)?\s*$/i.test(text) ? readInterval(text) : null;
  return ms === null ? undefined : ms / 1000;
}
