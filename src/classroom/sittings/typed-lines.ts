import { entriesOf, type Run } from '../../engine/class/run';
import { typedSteps } from '../../engine/class/transcript';
import { sittingRun } from '../../engine/sittings/run';
import type { Language } from '../../text/translated';
import { sittingMessages } from './messages';

/** What a sitting's input shows without a replay, which is why any start will do. Undefined if it is damaged. */
export function typedLines(entries: readonly unknown[], language: Language): string[] | undefined {
  const run = sittingRun(entries, { lab: null, world: '', seed: 0 });

  return run?.legs.flatMap((leg) => {
    const steps = typedSteps({ ...run, legs: [leg] });
    // The last leg runs on before it is graded. Any other ends with its terminals closed.
    const cutOff = leg === run.legs.at(-1) ? [] : runningAtEnd(leg);

    return [
      ...steps.map(({ machine, text }) => (machine ? `${machine}# ${text}` : text)),
      ...cutOff.map(({ program, machine }) => sittingMessages[language].cutOff(program, machine)),
    ];
  });
}

function runningAtEnd(leg: Run['legs'][number]): { program: string; machine: string }[] {
  const entries = entriesOf(leg);
  const cues = [...entries.flatMap((entry) => entry.cues ?? []), ...(leg.cues?.[entries.length] ?? [])];
  const programs = new Map(cues.map(([terminal, activity]) => [terminal, activity]));
  for (const { deed } of entries) if (deed.kind === 'close') programs.delete(deed.terminal);

  return entries.flatMap(({ deed }) => {
    if (deed.kind !== 'open') return [];

    const program = programs.get(deed.terminal);
    return program ? { program, machine: deed.machine } : [];
  });
}
