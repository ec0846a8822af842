import type { Check, Trial } from '../lab/format/model';
import type { Confirm } from './confirmation';
import type { Candidates } from './edits/candidates';
import { applyEdit, type Edit, newLinesOf } from './edits/edit';
import { doubtfulParts, isAddition, withoutBlamed, withoutLines } from './edits/smaller';
import { editsOfLaterAttempt } from './edits/superseded';
import { isTypo } from './edits/tokens';
import { failsSlowly, gainsOf, holdsEntirely, keepsGoals, type Standing, type Subject, standingOf } from './subject';
import { experiment } from './work/experiment';
import { isWait } from './work/line';
import type { PlayedLine, Replay } from './work/replay';

/** The search takes up no further edit after this many replays, on any computer. */
const REPLAYS_MAX = { goal: 16, trial: 10 } as const;

/** It also gives up after so many changes that passed the check were tried against all else that held. */
const CONFIRMATIONS_MAX = 5;

/** So many parts of an added step are tried without. */
const PARTS_MAX = 6;

/** A replay in which a check that failed passes. */
export interface Finding {
  readonly edit: Edit;
  /** The student's work with the edit. */
  readonly replay: Replay;
  readonly gains: readonly (Check | Trial)[];
}

/** Removing or reordering can make a check pass for lack of anything to fail, so it must meet the whole goal. */
const isConstructive = ({ kind, word }: Edit) => kind !== 'leave-out' && kind !== 'move' && word?.to !== '';

/** Whether an edit takes out or rewrites a line that succeeded, by more than a typo. */
const overrulesChoice = ({ kind, line, word }: Edit, { played }: Replay): boolean =>
  (kind === 'leave-out' || (kind === 'change' && !(word && isTypo(word.from, word.to)))) &&
  played.some((each) => each.line === line && each.status === 0);

/** Looks for the smallest change to the work after which a failing check passes, and nothing that held breaks. */
export class Search {
  #replays = 0;
  readonly #limit: number;
  #confirmations = 0;

  constructor(
    private readonly work: Replay,
    private readonly subject: Subject,
    private readonly standing: Standing,
    private readonly candidates: Candidates,
    private readonly confirm: Confirm,
    private readonly progress: () => void | Promise<void>,
  ) {
    this.#limit = 'goal' in subject ? REPLAYS_MAX.goal : REPLAYS_MAX.trial;
  }

  async run(): Promise<Finding | null> {
    if (await this.#isOnlyUnfinished()) return null;

    for (const edit of this.candidates.edits) {
      if (this.#replays >= this.#limit) break;
      const proved = await this.#single(edit);
      if (proved) return proved;
    }
    return null;
  }

  /** Tries one edit, and the other explanations of its success that go before it. */
  async #single(edit: Edit): Promise<Finding | null> {
    const finding = await this.#try(edit);
    if (!finding) return null;

    const later = editsOfLaterAttempt(edit, this.work, finding.replay);
    if (later.length > 0) return this.#firstProved(later);

    const other = await this.#eitherSide(edit, finding);
    return other ?? (await this.#proved(finding));
  }

  /** The only way from a replay that passes to a cause. Null if the change breaks something else, or the budget is spent. */
  async #proved(found: Finding): Promise<Finding | null> {
    for (const finding of new Set([await this.#narrow(found), found])) {
      if (this.#confirmations === CONFIRMATIONS_MAX) return null;
      this.#confirmations++;
      await this.progress();
      if (await this.confirm(await finding.replay.end(), { isQuick: finding.edit.isFromSolution })) return finding;
    }
    return null;
  }

  /** A line isn't wrong just for differing from another, if changing that one achieves as much. */
  async #eitherSide(edit: Edit, found: Finding): Promise<Finding | null> {
    const { agreements } = this.candidates;
    const opposite = agreements.oppositeOf(edit);
    const other = opposite && (await this.#try(opposite));
    if (!opposite || !other || !(await achievesAsMuch(other, found))) return null;
    const { chosen, isOpposite } = agreements.choose(edit, opposite);
    return this.#proved({ ...(isOpposite ? other : found), edit: chosen });
  }

  async #firstProved(edits: readonly Edit[]): Promise<Finding | null> {
    for (const edit of edits) {
      const finding = await this.#try(edit);
      const proved = finding && (await this.#proved(finding));
      if (proved) return proved;
    }
    return null;
  }

  /** Work that the rest of the solution completes has no slip. */
  async #isOnlyUnfinished(): Promise<boolean> {
    const { remaining } = this.candidates;
    const completed = remaining.length > 0 && (await played(this.work, [...this.work.lines, ...remaining]));
    return !!completed && holdsEntirely(await standingOf(this.subject, await completed.end()));
  }

  async #try(edit: Edit): Promise<Finding | null> {
    const replay = await this.#play(edit);
    return replay && this.#judge(edit, replay);
  }

  async #play(edit: Edit): Promise<Replay | null> {
    if (this.#confirmations === CONFIRMATIONS_MAX) return null;
    await this.progress();
    const replay = await played(this.work, applyEdit(this.work.lines, edit), rejectsUseless(edit));
    // An edit that is rejected at its own line costs next to nothing.
    if (replay) this.#replays++;
    return replay;
  }

  async #judge(edit: Edit, replay: Replay): Promise<Finding | null> {
    // A check may pass for lack of the very thing that the task asks for.
    if (this.candidates.losesWork(await replay.end())) return null;
    if (overrulesChoice(edit, this.work) && this.#disablesLine(replay)) return null;

    const isThorough = !edit.isFromSolution;
    const keeps = async () => keepsGoals(replay.lab, await this.work.end(), await replay.end(), isThorough);
    // A trial costs more than the goals, and a goal less than all others.
    if ('trial' in this.subject && !(await keeps())) return null;
    const finding = await this.#gain(edit, replay);
    return finding && (await keeps()) ? finding : null;
  }

  /** Without a package or a disk, a later mistake can't be made. That doesn't make them its cause. */
  #disablesLine({ played }: Replay): boolean {
    const { ownWords } = this.candidates;
    return played.some(({ line, status, hasEffect }) => status !== 0 && !hasEffect && ownWords.includes(line));
  }

  async #gain(edit: Edit, replay: Replay): Promise<Finding | null> {
    const needsAll = !isConstructive(edit);
    const after = await standingOf(this.subject, await replay.end(), needsAll || failsSlowly(this.standing));
    const gains = needsAll && !holdsEntirely(after) ? [] : gainsOf(this.standing, after);
    return gains.length > 0 ? { edit, replay, gains } : null;
  }

  /** Takes out of the edit what isn't needed, since the cause would blame that too. */
  async #narrow(found: Finding): Promise<Finding> {
    let finding = found;
    const shrinks = async (smaller: (current: Edit) => Edit | undefined) => {
      const other = smaller(finding.edit);
      const next = other && (await this.#try(other));
      if (!next || !(await achievesAsMuch(next, finding))) return false;
      finding = next;
      return true;
    };

    const parts = isAddition(found.edit) ? doubtfulParts(found.edit, this.candidates.ownWords) : [];
    for (const part of parts.slice(0, PARTS_MAX)) await shrinks((current) => withoutLines(current, part));
    while (await shrinks(withoutBlamed));
    return finding;
  }
}

async function achievesAsMuch(one: Finding, other: Finding): Promise<boolean> {
  if (!other.gains.every((check) => one.gains.includes(check))) return false;
  return keepsGoals(one.replay.lab, await other.replay.end(), await one.replay.end(), false);
}

/** Ends a replay once all new lines have failed, or all added ones have changed nothing. */
function rejectsUseless(edit: Edit): (line: PlayedLine) => boolean {
  const open = new Set(newLinesOf(edit));
  const onlyAdds = !edit.replaced;
  let isUseful = false;
  return ({ line, status, hasEffect }) => {
    if (!open.delete(line)) return false;
    isUseful ||= status === 0 && (hasEffect || !onlyAdds || isWait(line));
    return open.size === 0 && !isUseful;
  };
}

/** Null also if the lines run without end, or a fault has become impossible. */
async function played(...[replay, ...rest]: [Replay, ...Parameters<Replay['with']>]): Promise<Replay | null> {
  return experiment(null, async () => {
    const other = await replay.with(...rest);
    await other?.end();
    return other;
  });
}
