import { create } from 'zustand';
import type { ResultCause } from '../../../engine/class/explain-result';
import { orRefused } from '../../../engine/class/refusal';
import { Checker, type ClassLab } from '../checkers';

/** A result whose cause is wanted. */
export interface OpenResult {
  readonly lab: ClassLab;
  readonly name: string;
  readonly text: string;
}

/** The search has a budget of its own. This only ends a replay that never would. */
const LIMIT_SECONDS = 600;

export const keyOf = ({ lab, text }: OpenResult): string => `${lab.revision} ${text}`;

/** The causes that were found during this visit. `left` counts the results that are still to be searched. */
export const useCauses = create(() => ({ causes: new Map<string, ResultCause | null>(), left: 0, of: 0 }));

let checker: Checker | undefined;

export function stopSearch(): void {
  checker?.end();
  checker = undefined;
  useCauses.setState({ left: 0 });
}

/** Searches one result after the other, in a worker that grading doesn't need. */
export async function searchCauses(results: readonly OpenResult[]): Promise<void> {
  stopSearch();
  const own = new Checker();
  checker = own;
  for (const [at, result] of results.entries()) {
    useCauses.setState({ left: results.length - at, of: results.length });
    const outcome = await orRefused(async () => ({
      cause: await own.ask(LIMIT_SECONDS, 'cause', result.lab.files, result.text),
    }));
    if (checker !== own) return;
    const cause = 'cause' in outcome ? outcome.cause : null;
    useCauses.setState(({ causes }) => ({ causes: new Map(causes).set(keyOf(result), cause) }));
  }
  stopSearch();
}
