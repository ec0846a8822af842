/** Sorts the differences from the recordings by what they mean to a user. */

export const VERDICTS = ['equal', 'wrong outcome', 'wording', 'not simulated', 'inconclusive'] as const;
export type Verdict = (typeof VERDICTS)[number];

const LABELS = new Map<string, Verdict>([
  ['wording', 'wording'],
  ['not simulated', 'not simulated'],
  ['chance', 'inconclusive'],
  ['timing', 'inconclusive'],
  ['artefact', 'inconclusive'],
]);

/** A difference is a wrong outcome unless its reason begins with a label that says otherwise. */
export function verdictOf(reason: string | undefined): Verdict {
  if (reason === undefined) return 'equal';
  return LABELS.get(reason.split(': ')[0] ?? '') ?? 'wrong outcome';
}

/** Whether a command line runs the tool, and doesn't merely name it, as `dnf install pcs` does. */
export function runsTool(command: string, tool: string): boolean {
  const start = String.raw`(^|[;|&({\n]|\b(do|then|else|sudo|time|timeout \d+) )\s*(\w+=\S* )*`;
  return new RegExp(String.raw`${start}${tool}(?![^\s;|)])`).test(command);
}
