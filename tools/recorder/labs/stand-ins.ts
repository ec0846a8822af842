import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { PLAYS_FOLDER, type Play, type StandIn } from './plays';

/** The files of the folder `stand-ins`, in the order in which their rows apply. */
const TABLES = ['general', 'kernels', 'notation'];

export const readStandIns = (): StandIn[] =>
  TABLES.flatMap((name) => parse(readFileSync(`${PLAYS_FOLDER}stand-ins/${name}.yaml`, 'utf8')));

/** The rows that apply to a lab, whose lines are given. */
export function standInsFor(play: Play, lines: readonly string[]): StandIn[] {
  const rig = play.kernels ? 'kernels' : 'containers';
  const occurs = (pattern: string) => lines.some((line) => new RegExp(pattern, 'm').test(line));
  const isIn = (names: readonly string[]) => names.includes(play.lab) || names.includes(play.id);
  const general = readStandIns().filter(
    ({ only = rig, labs = [play.lab], except = [], when, replace = {} }) =>
      only === rig && isIn(labs) && !isIn(except) && (when === undefined ? Object.keys(replace) : [when]).some(occurs),
  );
  return [...(play.standIns ?? []), ...general];
}

export function rewrite(line: string, rows: readonly StandIn[]): string {
  const rules = rows.flatMap(({ replace = {} }) => Object.entries(replace));
  return rules.reduce((text, [pattern, replacement]) => text.replace(new RegExp(pattern, 'gm'), replacement), line);
}
