/** Stands in a recording for the explanations of a usage screen, which are upstream's prose. Ours are worded differently. */
const CUT = '[…]';

/** Whether an output is the recorded one, with any text in the places that were cut. */
export function equalsRecorded(recorded: string, output: string): boolean {
  if (!recorded.includes(CUT)) return recorded === output;
  return new RegExp(`^${recorded.split(CUT).map(RegExp.escape).join('.+')}$`, 's').test(output);
}
