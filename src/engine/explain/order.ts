import type { Question } from '../../explain/explain';
import type { LabFiles } from '../../lab/format/files';
import type { World } from '../../world/world';
import type { Moment } from '../replay/input-log';

/** `first` is whatever fails first. Telling that may take a restart, so it is left to the worker. */
export type OrderedQuestion = Question | 'first';

/** All that a search needs of a session, as data for another worker. */
export interface ExplainOrder {
  readonly lab: string;
  readonly files: LabFiles;
  readonly moment: Moment;
  /** Of a step that began on the student's own machines. */
  readonly begun?: World;
  /** Of the lab's variant. */
  readonly seed: number;
  /** Without one, the work is only replayed, so that the next order is answered sooner. */
  readonly search?: { readonly question: OrderedQuestion; readonly present: World };
}
