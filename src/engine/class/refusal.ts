export type RefusalReason =
  | 'unreadable'
  | 'too-large'
  | 'backup'
  | 'release'
  | 'other-lab'
  | 'altered-lab'
  | 'start'
  | 'shared'
  | 'locked'
  | 'tools'
  | 'patch'
  | 'log'
  | 'verdicts'
  | 'edited'
  | 'no-sitting'
  /** Made with another release and not reproduced by this one. This is no accusation; `about` is that release. */
  | 'unverified'
  | 'time'
  | 'crash';

/** Why a result earns no points. The pages translate `reason`; `about` names goals, a lab or a place. */
export interface Refusal {
  readonly reason: RefusalReason;
  readonly about: string;
  /** Set for an unverified result that was made for other lab files than the instructor's, which may be the cause. */
  readonly isOtherRevision?: boolean;
  /** Set for an unverified result that does replay: what may have earned more in its own release. */
  readonly doubt?: 'test' | 'sitting';
  /** Set for an unverified result whose replay misses these goals. */
  readonly missed?: string;
}

const ABOUT_MAX = 200;

export class RefusalError extends Error {
  readonly refused: Refusal;

  constructor(reason: RefusalReason, about = '', isOtherRevision = false, missed = '') {
    super(`${reason}: ${about}`);
    this.refused = {
      reason,
      about: about.slice(0, ABOUT_MAX),
      ...(isOtherRevision && { isOtherRevision }),
      ...(missed && { missed: missed.slice(0, ABOUT_MAX) }),
    };
  }
}

/** Turns a RefusalError into data that a worker can post. */
export async function orRefused<R>(attempt: () => Promise<R>): Promise<R | { refused: Refusal }> {
  try {
    return await attempt();
  } catch (error) {
    if (!(error instanceof RefusalError)) throw error;
    return { refused: error.refused };
  }
}
