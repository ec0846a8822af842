/** Why a cause leads to the finding. Each source has a condition that is tested in the student's cluster. */
import type { Command } from '../../analysis/diagnosis/cause';
import { reviewCluster } from '../../analysis/review';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Blame } from '../card/blame';
import type { Inquiry } from '../chain/inquiry';
import { authorsReason } from '../chain/mechanism';
import { assignmentsIn, hasValue } from '../edits/tokens';
import { errorOf } from '../quotation';
import { ruleFor } from '../rules';
import { isProven } from './proven-cause';
import type { Observation } from './seen';

/** The chapter about checking a configuration. */
const REVIEW_CHAPTER = 'checklist';

export interface Reason {
  readonly text: Translated;
  readonly chapter?: string;
  readonly look?: Command;
}

interface Context {
  readonly inquiry: Inquiry;
  readonly cured?: World;
  /** Absent if what was seen belongs to another cause of the failure. */
  readonly observation?: Observation;
  /** The failure has no other cause. */
  readonly isOnly: boolean;
}

/** The finding is a review rule's own, so that rule's reason is about it. */
function reviewedReason({ inquiry: { check, graded }, observation }: Context): Reason | undefined {
  if (!observation || !('weaknesses' in check && check.weaknesses)) return undefined;

  const found = reviewCluster(graded).findings.find(({ text }) => observation.seen.en.startsWith(text.en));
  return found && { text: found.reason, chapter: REVIEW_CHAPTER };
}

/** One rule may serve several options, and speak only of another than the marked one. */
function isAboutOtherOption({ en }: Translated, { quotes }: Blame): boolean {
  const [marked] = assignmentsIn(quotes[0]?.word ?? '');
  return !!marked && /`[a-z]+[_-]\w/.test(en) && !hasValue(en, marked.name) && !hasValue(en, marked.value);
}

function writtenRule(blame: Blame, { inquiry: { work, world }, cured = world, observation }: Context) {
  const { wanted = [], origin, quotes, isOnlyChange } = blame;
  const played = work.played.find(({ line }) => line === quotes[0]?.line);

  const rule = ruleFor({
    world,
    cured,
    wanted,
    origin,
    line: played && { command: played.line.command, error: played.status === 0 ? undefined : errorOf(played) },
    steps: blame.steps?.map(({ command }) => command),
    seen: observation && `${observation.seen.en} ${observation.obstacle?.en ?? ''}`.trim(),
    isDecisive: isOnlyChange || quotes.some(({ evidence, word }) => evidence === 'replay' && word),
  });
  return rule && !isAboutOtherOption(rule.text, blame) ? rule : undefined;
}

function checkedReason({ inquiry: { failure }, observation }: Context): Reason | undefined {
  return observation && failure.rule && { text: failure.rule.reason, chapter: REVIEW_CHAPTER };
}

function hintedReason({ origin }: Blame, { inquiry, cured = inquiry.world, isOnly }: Context): Reason | undefined {
  const text = isOnly && origin !== 'failed' ? authorsReason(inquiry, cured) : undefined;
  return text && { text };
}

export function reasonFor(blame: Blame, context: Context): Reason | undefined {
  const { idea } = blame;
  if (idea?.isIn(context.inquiry.world)) return { text: idea.text };

  // These two come with the finding itself.
  if (!isProven(blame)) return reviewedReason(context) ?? checkedReason(context);

  return (
    reviewedReason(context) ?? writtenRule(blame, context) ?? checkedReason(context) ?? hintedReason(blame, context)
  );
}
