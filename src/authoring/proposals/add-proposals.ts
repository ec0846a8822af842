import type { Language } from '../../text/translated';
import { fieldsOf, uniqueId, withItems } from '../lab-yaml';
import type { ProposedGoal } from './goal-of';
import type { Proposal, Tolerated } from './proposal';

/**
 * Without a title, a promise follows the interface's language, which is often English for a Korean class. An English lab
 * does without, and so keeps its revision when it is imported again.
 */
const TITLES_PROMISES: Readonly<Record<Language, boolean>> = { ko: true, en: false };

/** The ids that the proposed goals get in a lab.yaml. */
export function idsFor(proposals: readonly Proposal[]): Map<Proposal, string> {
  const ids = new Map<Proposal, string>();
  for (const proposal of proposals) if (proposal.goal) ids.set(proposal, uniqueId(proposal.name, [...ids.values()]));
  return ids;
}

export function addProposals(
  source: string,
  chosen: readonly Proposal[],
  tolerated: Tolerated,
  language?: Language,
): string {
  const goals = [...idsFor(chosen)].flatMap(([{ goal }, id]) =>
    goal ? { id, ...(language ? inOneLanguage(goal, language) : goal) } : [],
  );
  const promises = chosen.flatMap(({ promise, text }) =>
    promise ? { ...(language && TITLES_PROMISES[language] && { title: text[language] }), ...promise } : [],
  );
  const withGoals = withItems(source, 'goals', goals);
  return withTolerated(withItems(withGoals, 'promises', promises), tolerated);
}

const inOneLanguage = (goal: ProposedGoal, language: Language) => ({
  ...goal,
  text: goal.text[language],
  checks: goal.checks?.map((check) => ({ ...check, otherwise: check.otherwise?.[language] })),
});

function withTolerated(source: string, wanted: Tolerated): string {
  const { tolerated } = fieldsOf(source);
  if (wanted === 'all') return tolerated ? source : `${source}\ntolerated: all # no cluster\n`;

  const added = wanted.filter((item) => !(Array.isArray(tolerated) && tolerated.includes(item)));
  return withItems(source, 'tolerated', added);
}
