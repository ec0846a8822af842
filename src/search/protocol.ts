/** What a search asks of its workers. All of it is data, so the caller can choose threads, web workers or its own thread. */
import type { World } from '../world/world';
import type { CureTrial, CureVerdict } from './cure';
import type { States, Trial } from './explorer';
import type { Lead, SearchFinding } from './finding';
import type { Harm } from './harm';
import type { Sweep } from './plan';

export interface ExplainRequest {
  readonly kind: Harm['kind'];
  readonly leads: readonly Lead[];
  readonly findsCures: boolean;
  /** The worker waits for `resume` before each schedule. It answers with the `cures` to try, and waits for `verdicts`. */
  readonly pauses?: boolean;
}

export type SearchRequest =
  | { readonly world: World }
  | { readonly round: number }
  | { readonly sweep: Sweep; readonly limit: number; readonly learned: readonly States[] }
  | ExplainRequest
  /** Pauses like an explanation, and ends with a `verdict`. */
  | { readonly cure: CureTrial }
  | { readonly verdicts: readonly CureVerdict[] }
  | { readonly resume: true };

export interface SearchAnswer {
  readonly plan?: readonly Sweep[];
  readonly trials?: readonly Trial[];
  readonly states?: States;
  readonly cures?: readonly CureTrial[];
  readonly verdict?: CureVerdict;
  readonly findings?: readonly SearchFinding[];
}

export type SearchWorker = (request: SearchRequest) => Promise<SearchAnswer>;
