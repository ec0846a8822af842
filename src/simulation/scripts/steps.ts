import { type Directive, readDirective } from './directive';
import { expandRanges, isDirective, parseScript, type ScriptStep } from './script';

interface CommandStep {
  readonly machines: readonly string[];
  readonly command: string;
}

export type Step = CommandStep | Directive;

/** Splits affect only this network. Fence devices use another one, so they keep working. */
const CLUSTER_NETWORK = 'internal';

/**
 * Parses a chapter's script, in which a command for several nodes stays one step. `knob` is the setting that the learner
 * chose in an explainer. It replaces `{{knob}}`, and lines that it leaves empty are skipped.
 */
export function stepsOf(script: string, knob = ''): Step[] {
  const text = script.replaceAll('{{knob}}', () => knob).replace(/^\S+# $/gm, '');
  return parseScript(text).map(stepOf);
}

/** `split# MACHINE…` and `panic# MACHINE` are short for two faults, so that a knob can name the machines. */
function stepOf(step: ScriptStep): Step {
  const { machine, command } = step;
  if (isDirective(step)) return readDirective(step);
  if (machine === 'panic') return { fault: { kind: 'power', machine: command, action: 'crash' } };
  if (machine === 'split') return { fault: { kind: 'split', network: CLUSTER_NETWORK, island: command.split(' ') } };
  return { machines: expandRanges([step]).map((each) => each.machine), command };
}

export const isCommand = (step: Step): step is CommandStep => 'command' in step;
