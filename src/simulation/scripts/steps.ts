import { parseScript } from './script';

export interface CommandStep {
  readonly kind: 'type';
  readonly machines: readonly string[];
  readonly command: string;
}

export type Step =
  | CommandStep
  | { readonly kind: 'wait'; readonly seconds: number }
  | { readonly kind: 'panic'; readonly machine: string }
  | { readonly kind: 'split'; readonly island: readonly string[] };

/**
 * Parses a lab script with extra prompts: `node1-4#` runs on each of those nodes, `wait# SECONDS` waits, `panic#
 * MACHINE` crashes a machine, and `split# MACHINE…` isolates machines on the cluster network. `knob` is the setting that the
 * learner chose in an explainer. It replaces `{{knob}}`, and lines that it leaves empty are skipped.
 */
export function stepsOf(script: string, knob = ''): Step[] {
  const text = script.replaceAll('{{knob}}', () => knob).replace(/^\S+# $/gm, '');
  return parseScript(text).map(({ machine, command }) => {
    if (machine === 'wait') return { kind: 'wait', seconds: Number(command) };
    if (machine === 'panic') return { kind: 'panic', machine: command };
    if (machine === 'split') return { kind: 'split', island: command.split(' ') };
    return { kind: 'type', machines: machinesOf(machine), command };
  });
}

function machinesOf(prompt: string): string[] {
  const range = /^node(\d)-(\d)$/.exec(prompt);
  if (!range) return [prompt];
  const first = Number(range[1]);
  return Array.from({ length: Number(range[2]) - first + 1 }, (_, at) => `node${first + at}`);
}
