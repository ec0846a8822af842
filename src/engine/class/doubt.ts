import type { Verdict } from '../../lab/grading/verdict';

/** Whether a goal fails for a reason that may be another goal's damage. Only its reason records that. */
export const isInDoubt = ({ verdict, reason }: Verdict): boolean =>
  verdict === 'unmet' && reason.en.includes("can't tell whether this fails only because");
