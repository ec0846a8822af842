/** A student's progress in one lab, shown in the lab list. */
export interface Mark {
  readonly met: number;
  readonly of: number;
  /** All required goals have been met at some point. */
  readonly done: boolean;
  /** The exam has been passed at some point. */
  readonly examPassed: boolean;
  /** It has been completed in challenge mode at some point. A lab that is `done` without this was completed guided. */
  readonly challenge?: true;
}

export type Marks = Readonly<Record<string, Mark>>;
