import type { LabFiles } from '../../lab/format/files';
import type { World } from '../../world/world';
import type { ExamResult, LabSummary } from '../ports';
import type { Moment } from '../replay/input-log';
import type { Finding } from './finding';

/** The work to check, as plain data for another worker. */
export interface RecheckOrder {
  readonly world: World;
  readonly closedWorld: World;
  readonly moment: Moment;
  /** The stored result of the lab's test, if that is to be checked too. */
  readonly test: ExamResult | null;
  /** Every version of an imported lab, since the work may have begun in another one. */
  readonly versions: readonly { readonly summary: LabSummary; readonly files: LabFiles }[];
}

/** Checks work outside the engine's thread. Once `signal` is aborted, it need not answer. */
export type Rechecker = (order: RecheckOrder, signal: AbortSignal) => Promise<Finding>;
