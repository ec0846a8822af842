import { parse, YAMLError } from 'yaml';
import { type Fault, faultProblem } from '../../faults/fault';
import { SCRIPTS } from './mistakes';
import { ScriptError, type ScriptStep } from './script';

/** A line of a script that no machine types. It has the shape of the same action in `lab.yaml` and in a JSON transcript. */
export type Directive = { readonly wait: number } | { readonly fault: Fault };

const WAIT_MAX_S = 86_400;

/** Reads `wait# SECONDS` or `fault# {kind: …}`. Throws ScriptError. */
export function readDirective({ machine, command, line }: Pick<ScriptStep, 'machine' | 'command' | 'line'>): Directive {
  if (machine === 'wait') {
    const wait = Number(command);
    if (!(/^[\d.]+$/.test(command) && wait > 0 && wait <= WAIT_MAX_S))
      throw new ScriptError(line, SCRIPTS.wait(command, WAIT_MAX_S));
    return { wait };
  }
  try {
    const fault: unknown = parse(command, { logLevel: 'error' });
    const problem = faultProblem(fault);
    if (problem !== null) throw new ScriptError(line, SCRIPTS.fault(problem));
    return { fault: fault as Fault };
  } catch (error) {
    if (!(error instanceof YAMLError)) throw error;
    throw new ScriptError(line, SCRIPTS.fault(command));
  }
}
