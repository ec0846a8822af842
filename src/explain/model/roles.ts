/** Binds the model's names to the student's by what the named things are, however they were made. */

import type { Effect } from '../../lab/effects';
import { isOfCluster } from '../../lab/effects/fact';
import type { Lab } from '../../lab/format/model';
import { effectsOf, filesOf } from '../chain/history';
import { hasValue, pathsIn } from '../edits/tokens';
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

/** The files that the work has made and told the cluster to use, by the setting that names them. */
function filesByUse(work: readonly PlayedLine[]): Map<string, string> {
  const made = new Set(work.flatMap(filesOf).map(({ path }) => path));
  const settings = work.flatMap(effectsOf).filter(({ subject, now }) => now && isOfCluster(subject));

  return new Map(
    settings.flatMap(({ subject, key, now }) => {
      const setting = `${subject} ${key} ${now}`;
      const [path, another] = pathsIn(setting);
      return path && !another && made.has(path) ? [[setting.replace(path, ''), path] as const] : [];
    }),
  );
}

/** The student's paths by the model's, where neither they nor the lab's text have the model's. */
function ownPaths(work: readonly PlayedLine[], { lab, played }: Replay): Map<string, string> {
  const own = filesByUse(work);
  const texts = [lab.text.en, ...work.map(({ line }) => line.command)];
  const paths = new Map<string, string>();

  for (const [use, given] of filesByUse(played)) {
    const path = own.get(use);
    if (path && !isDemanded(lab, given) && !texts.some((text) => hasValue(text, given))) paths.set(given, path);
  }
  return paths;
}

/** Whether a goal asks for a name, so that the student isn't free to choose it. */
export const isDemanded = ({ goals }: Lab, name: string): boolean =>
  goals
    .flatMap(({ text, checks }) => [text.en, ...checks.flatMap(({ expression, probe }) => [expression, probe?.run])])
    .some((demand) => demand && hasValue(demand, name));

/** The student's names by the model's. A role is bound if each side has just one name that the other lacks. */
export function namesByRole(work: readonly PlayedLine[], model: Replay): Map<string, string> {
  const names = ownPaths(work, model);
  for (const role of ROLES) {
    const own = namesFor(role, work);
    const given = namesFor(role, model.played);
    const [from, second] = given.filter((name) => !own.includes(name));
    const [to, another] = own.filter((name) => !given.includes(name));
    if (from && to && !second && !another && !isDemanded(model.lab, from)) names.set(from, to);
  }
  return names;
}
