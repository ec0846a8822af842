/** How far somebody has come in a lab. */
export interface Mark {
  readonly met: number;
  readonly of: number;
  /** All that is required was met once. */
  readonly done: boolean;
  /** ... and the exam passed. */
  readonly examPassed: boolean;
}

export type Marks = Readonly<Record<string, Mark>>;
