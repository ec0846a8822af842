/** Binds the model's names to the student's by what the named things are, however they were made. */

import type { Effect } from '../../lab/effects';
import type { Lab } from '../../lab/format/model';
import { effectsOf } from '../chain/history';
import { hasValue } from '../edits/tokens';
import type { PlayedLine, Replay } from '../work/replay';

/** Each captures, from `key=value`, a name that its maker is free to choose. */
const ROLES = [
  /^role ([^\s=]+)=/,
  /^setting corosync totem\.cluster_name=(.+)/,
  /^setting drbd ([^\s/]+)\/\S+address=/,
  /^setting drbd \S+device=\/dev\/(\w+)$/,
  /^setting keepalived ([^\s/]+)\/virtual_router_id=/,
];

function namesFor(role: RegExp, work: readonly PlayedLine[]): string[] {
  const nameOf = ({ key, now, boot = now }: Effect) => (boot === false ? [] : (role.exec(`${key}=${boot}`)?.[1] ?? []));
  return [...new Set(work.flatMap(effectsOf).flatMap(nameOf))];
}

/** Whether a goal asks for a name, so that the student isn't free to choose it. */
export const isDemanded = ({ goals }: Lab, name: string): boolean =>
  goals
    .flatMap(({ text, checks }) => [text.en, ...checks.flatMap(({ expression, probe }) => [expression, probe?.run])])
    .some((demand) => demand && hasValue(demand, name));

/** The student's names by the model's. A role is bound if each side has just one name that the other lacks. */
export function namesByRole(work: readonly PlayedLine[], model: Replay): Map<string, string> {
  const names = new Map<string, string>();
  for (const role of ROLES) {
    const own = namesFor(role, work);
    const given = namesFor(role, model.played);
    const [from, second] = given.filter((name) => !own.includes(name));
    const [to, another] = own.filter((name) => !given.includes(name));
    if (from && to && !second && !another && !isDemanded(model.lab, from)) names.set(from, to);
  }
  return names;
}
