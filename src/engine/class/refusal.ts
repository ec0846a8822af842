export type RefusalReason =
  | 'unreadable'
  | 'release'
  | 'other-lab'
  | 'altered-lab'
  | 'start'
  | 'patch'
  | 'log'
  | 'unwitnessed'
  | 'verdicts'
  | 'world'
  | 'edited'
  | 'time'
  | 'crash';

/** Why a result doesn't count. Pages have the words for each reason; `about` names goals, a lab or a place. */
export interface Refusal {
  readonly reason: RefusalReason;
  readonly about: string;
}

const ABOUT_MAX = 200;

export class RefusalError extends Error {
  readonly refused: Refusal;

  constructor(reason: RefusalReason, about = '') {
    super(`${reason}: ${about}`);
    this.refused = { reason, about: about.slice(0, ABOUT_MAX) };
  }
}

/** Gives a refusal as data, which can be posted. */
export async function orRefused<R>(attempt: () => Promise<R>): Promise<R | { refused: Refusal }> {
  try {
    return await attempt();
  } catch (error) {
    if (!(error instanceof RefusalError)) throw error;
    return { refused: error.refused };
  }
}
