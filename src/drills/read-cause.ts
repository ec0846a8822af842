import { unknown } from '../lab/format/mistakes';
import { LabError, type Problem, problemIn } from '../lab/format/problem';
import { shapedBy } from '../lab/format/reading/shape';
import { type Path, Source } from '../lab/format/reading/source';
import { PLACEHOLDER } from '../lab/format/variables';
import { readDirective } from '../simulation/scripts/directive';
import { DIRECTIVES, isDirective, parseScript, ScriptError } from '../simulation/scripts/script';
import type { Mistake } from '../text/mistake';
import { LenientRegExp } from '../text/regex/bounded-regexp';
import { BASES } from './bases';
import { type Cause, causeSchema } from './cause';
import { causeIdOf } from './library';
import { CAUSES } from './mistakes';
import { siteOf } from './site';
import { fill, MACHINE_ROLES } from './steps';

const SAMPLE = siteOf(1, BASES.san);
const VALUES = [...SAMPLE.values.keys(), 'node'];

/** Reads a cause's file. Throws LabError. */
export function readCause(file: string, text: string): Cause {
  try {
    const source = new Source(text);
    const cause = { ...shapedBy(causeSchema, source.value, source), id: causeIdOf(file) };
    const problems = problemsOf(cause, source);
    if (problems.length > 0) throw new LabError(problems);
    return cause;
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    throw new LabError(error.problems.map((problem) => ({ ...problem, file })));
  }
}

function problemsOf(cause: Cause, source: Source): Problem[] {
  const { id, setup = '', change, incident, latent, breaks, clues, cure, wrong = {} } = cause;
  const problems: Problem[] = [];
  const note = (path: Path, mistake: Mistake | null) => mistake && problems.push(source.problem(path, mistake));
  if (!/^[a-z0-9-]{1,60}$/.test(id)) note([], CAUSES.name(id));
  if (!incident && !latent) note([], CAUSES.harmless());
  if (latent && !(change && breaks?.length)) note(['latent'], CAUSES.latent());
  source.mapTexts((value, path) => {
    for (const [, name = ''] of value.matchAll(PLACEHOLDER))
      if (!VALUES.includes(name)) note(path, unknown('variable', name, VALUES));
  });
  const anywhere = [...MACHINE_ROLES, ...DIRECTIVES];
  // The hypervisor's terminal is locked for students.
  const terminals = MACHINE_ROLES.filter((role) => role !== 'host');
  note(['setup'], scriptMistake(setup, MACHINE_ROLES));
  note(['change'], change === undefined ? null : scriptMistake(change, anywhere));
  for (const [name, script] of Object.entries(wrong)) note(['wrong', name], scriptMistake(script, terminals));
  for (const [at, { type }] of cure.entries()) note(['cure', at, 'type'], scriptMistake(type, terminals, true));
  const checkClues = (path: Path, list: Cause['clues'] = []) => {
    for (const [at, { look, shows, lacks = '' }] of list.entries()) {
      note([...path, at, 'look'], scriptMistake(look, ['a', 'b', 'c', 'client', 'store'], true));
      note([...path, at, 'shows'], patternMistake(shows));
      note([...path, at, 'lacks'], patternMistake(lacks));
    }
  };
  checkClues(['clues'], clues);
  if (incident) {
    note(['incident', 'do'], scriptMistake(incident.do, anywhere));
    note(['incident', 'undo'], scriptMistake(incident.undo ?? '', terminals));
    note(['incident', 'log'], patternMistake(incident.log));
    checkClues(['incident', 'clues'], incident.clues);
  }
  return problems;
}

export function scriptMistake(script: string, roles: readonly string[], isOneLine = false): Mistake | null {
  try {
    const steps = parseScript(script);
    if (isOneLine && steps.length !== 1) return CAUSES.oneCommand();
    for (const step of steps) {
      if (!roles.includes(step.machine)) return unknown('machine', step.machine, roles);
      if (isDirective(step)) readDirective({ ...step, command: fill(step.command, SAMPLE) });
    }
    return null;
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
    return error.mistake;
  }
}

function patternMistake(pattern: string): Mistake | null {
  try {
    new LenientRegExp(fill(pattern, SAMPLE));
    return null;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return CAUSES.pattern(error.message);
  }
}

/** A library with an instructor's causes, given as the texts of their files by path. Throws LabError. */
export function withOwnCauses(library: readonly Cause[], files: Readonly<Record<string, string>>): Cause[] {
  const all = [...library];
  for (const [path, text] of Object.entries(files)) {
    const cause = readCause(path, text);
    if (all.some(({ id }) => id === cause.id)) throw new LabError([problemIn(path, CAUSES.taken(cause.id))]);
    all.push(cause);
  }
  return all;
}
