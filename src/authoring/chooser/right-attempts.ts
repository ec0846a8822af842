import { scriptsOf } from '../../lab/format/assemble-lab';
import type { LabFiles } from '../../lab/format/files';
import { LabError, type Problem } from '../../lab/format/problem';
import { expandRanges } from '../../simulation/scripts/script';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { type Attempt, attemptOf, someOf } from './attempt';
import type { Candidate } from './sift';

interface RightAttempt extends Attempt {
  readonly file: string;
}

/** What the lab doesn't demand, so that the right attempt in `file` passes. */
export interface Waived {
  readonly file: string;
  readonly text: Translated;
}

type Check = Candidate<Attempt>['isMetBy'];

const NOT_CHECKED = { ko: '더 이상 검사하지 않습니다:', en: 'No longer checked:' };

export const notChecked = (file: string, text: Translated): Waived => ({ file, text: joined(NOT_CHECKED, text) });

/** The other solutions that the author wants to pass, and what can't be demanded because of them. */
export class RightAttempts {
  readonly #waived = new Map<string, Waived>();
  readonly #waivedChecks: Check[] = [];

  constructor(readonly all: readonly RightAttempt[]) {}

  /** Plays a draft's `right/*.sh`. Throws LabError if one can't be read. */
  static async of(files: LabFiles, start: World): Promise<RightAttempts> {
    const own = Object.fromEntries(Object.entries(files).filter(([path]) => path.startsWith('right/')));
    const problems: Problem[] = [];
    const { rightAttempts } = scriptsOf(own, new Map(), problems);
    if (problems.length > 0) throw new LabError(problems);

    const machines = new Set(Object.keys(start.machines));
    const played: RightAttempt[] = [];
    for (const { file, steps } of rightAttempts)
      played.push({ file, ...(await attemptOf([start], expandRanges(steps, machines))) });

    return new RightAttempts(played);
  }

  get waived(): Waived[] {
    return [...this.#waived.values()];
  }

  waive(waived: Waived): void {
    if (!this.#waived.has(waived.text.en)) this.#waived.set(waived.text.en, waived);
  }

  get hasWaivedChecks(): boolean {
    return this.#waivedChecks.length > 0;
  }

  failsWaivedCheck(attempt: Attempt): Promise<boolean> {
    return someOf(this.#waivedChecks, async (meets) => !(await meets(attempt)));
  }

  /** The file of the first that fails a check, which is thereby waived. */
  async failing(meets: Check): Promise<string | undefined> {
    for (const attempt of this.all) {
      if (await meets(attempt)) continue;

      this.#waivedChecks.push(meets);
      return attempt.file;
    }
    return undefined;
  }

  /** Whether all of them meet a demand. If not, the author is told. */
  readonly allows = async ({ text, isMetBy }: Pick<Candidate<Attempt>, 'text' | 'isMetBy'>): Promise<boolean> => {
    const file = await this.failing(isMetBy);
    if (file) this.waive(notChecked(file, text));

    return !file;
  };
}
