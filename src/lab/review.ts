import type { World } from '../world/world';
import { judge } from './goals';
import type { Lab, LabFiles } from './lab';
import { type Predicate, PredicateError } from './predicate';
import { viewOf } from './view';

/** Where a lab's files name machines. */
const NAMED = [
  /\bmachines\.(?!\w+\()([a-z][\w-]*)/g,
  /\bmachine: *([a-z][\w-]*)/g,
  /\{ *(?:powerOff|powerOn|reboot|crash|unplug|plug): *([a-z][\w-]*)/g,
  /^(?:[a-z_][\w-]*@)?([a-z][a-z0-9-]*)[#$] /gm,
  /^```\w+ +([a-z][\w-]*)$/gm,
];

/** What an author most probably didn't mean, though the lab can be read. Names the file and the line. */
export async function review(lab: Lab, files: LabFiles, start: World): Promise<string[]> {
  const unknown = unknownMachines(files, [...new Set([...Object.keys(start.machines), ...lab.machines])]);
  if (unknown.length > 0) return unknown;
  try {
    return await hintProblems(lab, start);
  } catch (error) {
    if (!(error instanceof PredicateError)) throw error;
    const bare = Object.keys(start.machines).find((name) => new RegExp(`(?<![\\w.])${name}\\.`).test(error.message));
    return [`lab.yaml: ${error.message}${bare ? ` (a machine's facts are in machines.${bare})` : ''}`];
  }
}

/** `known`: those of its start world, and those that it lists because students make them. */
function unknownMachines(files: LabFiles, known: readonly string[]): string[] {
  return Object.entries(files).flatMap(([file, text]) =>
    NAMED.flatMap((pattern) => [...text.matchAll(pattern)])
      .filter(([, name = '']) => !known.includes(name))
      .map(({ 1: name, index }) => {
        const line = text.slice(0, index).split('\n').length;
        return `${file} line ${line}: there is no machine ${name}; there are: ${known.join(', ')}`;
      }),
  );
}

async function hintProblems(lab: Lab, start: World): Promise<string[]> {
  const problems: string[] = [];
  const open = new Set((await judge(lab, start)).filter(({ verdict }) => verdict !== 'met').map(({ goal }) => goal));
  for (const { id } of lab.goals) {
    const ladders = lab.hints.filter(({ goal }) => goal === id);
    if (ladders.length === 0 && open.has(id)) problems.push(`lab.yaml: goal ${id} has no hint`);
    const always = ladders.findIndex(({ when }) => when === null);
    if (always >= 0 && always < ladders.length - 1) {
      problems.push(`lab.yaml: a hint of goal ${id} is never seen: the one before it has no "when"`);
    }
    for (const { when } of ladders) if (when) problems.push(...mistakeOf(when, start));
  }
  return problems;
}

/** What is wrong with a condition that can't be evaluated. */
function mistakeOf(condition: Predicate, world: World): string[] {
  try {
    condition(viewOf(world), world);
    return [];
  } catch (error) {
    if (!(error instanceof PredicateError)) throw error;
    return [`lab.yaml: ${error.message}`];
  }
}
