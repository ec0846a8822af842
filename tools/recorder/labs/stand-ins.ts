import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { PLAYS_FOLDER, type Play } from './plays';

/** A row of stand-ins.yaml, whose head explains the fields. */
export interface StandIn {
  readonly name?: string;
  readonly note?: string;
  readonly only?: 'containers' | 'kernels';
  readonly labs?: readonly string[];
  readonly when?: string;
  readonly setup?: string;
  readonly replace?: Readonly<Record<string, string>>;
}

export const readStandIns = (): StandIn[] => parse(readFileSync(`${PLAYS_FOLDER}stand-ins.yaml`, 'utf8'));

/** The rows that apply to a lab, whose lines are given. */
export function standInsFor(id: string, play: Play, lines: readonly string[]): StandIn[] {
  const rig = play.kernels ? 'kernels' : 'containers';
  const occurs = (pattern: string) => lines.some((line) => new RegExp(pattern, 'm').test(line));
  return readStandIns().filter(
    ({ only = rig, labs = [id], when, replace = {} }) =>
      only === rig && labs.includes(id) && (when === undefined ? Object.keys(replace) : [when]).some(occurs),
  );
}

export function rewrite(line: string, rows: readonly StandIn[]): string {
  const rules = rows.flatMap(({ replace = {} }) => Object.entries(replace));
  return rules.reduce((text, [pattern, replacement]) => text.replace(new RegExp(pattern, 'gm'), replacement), line);
}
