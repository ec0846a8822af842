import { mangleUnitName } from '../../../machine/unitfile';
import { fnmatch } from '../../../shell/fnmatch';
import type { Process } from '../../../shell/process';
import type { ParsedArgs } from '../../kit/options';
import { programName } from '../../kit/program';
import { unsimulatedVerb } from '../../kit/unsimulated-verbs';
import { operandCount, type Verb, type Verbs } from '../../kit/verbs';

/** One call of systemctl: what the verbs need. */
export interface Call {
  process: Process;
  verb: string;
  operands: readonly string[];
  options: ParsedArgs;
}

export type RunVerb = (call: Call) => Promise<number>;

/**
 * The verb that a call of one of systemd's tools names, the first of all where it names none. The exit status of a wrong
 * call.
 */
export async function readVerb<Run>(
  process: Process,
  verbs: Verbs<Verb<Run>>,
  words: readonly string[],
): Promise<{ readonly verb: string; readonly run: Run; readonly operands: readonly string[] } | number> {
  const [verb = Object.keys(verbs)[0] ?? '', ...operands] = words;
  const found = Object.hasOwn(verbs, verb) ? verbs[verb] : undefined;
  const [least, most] = operandCount(found?.operands ?? '');
  const complaint = !found
    ? (unsimulatedVerb(programName(process), verb) ?? `Unknown command verb ${verb}.`)
    : operands.length < least
      ? 'Too few arguments.'
      : operands.length > most
        ? 'Too many arguments.'
        : null;
  if (found && complaint === null) return { verb, run: found.run, operands };
  await process.stderr.write(`${complaint}\n`);
  return 1;
}

/** Real unit names of operands, patterns expanded over the loaded units. */
export function unitNames(call: Call): string[] {
  const { machine } = call.process;
  return call.operands.flatMap((operand) => {
    if (call.verb === 'isolate' && !/\.[a-z]+$/.test(operand)) return [`${operand}.target`];
    if (!/[*?[]/.test(operand)) return [mangleUnitName(operand)];
    const pattern = /\.[a-z]+$/.test(operand) ? operand : `${operand}.service`;
    return Object.keys(machine.units).filter((name) => fnmatch(pattern, name));
  });
}

/** Whether the caller may change units; prints systemd's refusal for the unit where not. */
export async function authorized(call: Call, what: string): Promise<boolean> {
  if (call.process.credentials.uid === 0) return true;
  await call.process.stderr.write(`Failed to ${what}: Interactive authentication required.\n`);
  return false;
}
