import type { Language } from '../../text/translated';
import { remarks } from '../messages';
import { commentedOut, promptsFor, stepText } from '../script-text';
import type { Played } from './rehearsal';

/** Writes solution.sh. Steps that failed stay as comments. */
export function solutionText(steps: readonly Played[], language: Language): string {
  const remarkOn = (step: Played) => (step.error === undefined ? undefined : remarks[language].failed);
  const lines: string[] = [];
  for (let at = 0; at < steps.length;) {
    const step = steps[at] as Played;
    const isAlike = (other?: Played) =>
      other?.line === step.line && other.command === step.command && remarkOn(other) === remarkOn(step);
    const machines: string[] = [];
    while (isAlike(steps[at])) machines.push((steps[at++] as Played).machine);

    const text = promptsFor(machines)
      .map((machine) => stepText({ ...step, machine }))
      .join('\n');
    const remark = remarkOn(step);
    lines.push(remark ? commentedOut(`${remark}\n${text}`) : text);
  }
  return lines.map((line) => `${line}\n`).join('');
}
