import type { Language } from '../../text/translated';
import { fieldsOf, goalIds, uniqueId, withItems } from '../lab-yaml';
import type { ProposedGoal } from './goal-of';
import type { Proposal, Tolerated } from './proposal';

/** The ids that the proposed goals get in a lab.yaml. */
export function idsFor(source: string, proposals: readonly Proposal[]): Map<Proposal, string> {
  const taken = goalIds(fieldsOf(source));
  const ids = new Map<Proposal, string>();
  for (const proposal of proposals)
    if (proposal.goal) ids.set(proposal, uniqueId(proposal.name, [...taken, ...ids.values()]));
  return ids;
}

/** Adds proposals to lab.yaml. Returns null if the file can't be extended. */
export function addProposals(
  source: string,
  chosen: readonly Proposal[],
  tolerated: Tolerated,
  language = onlyLanguageOf(source),
): string | null {
  const goals = [...idsFor(source, chosen)].flatMap(([{ goal }, id]) =>
    goal ? { id, ...(language ? inOneLanguage(goal, language) : goal) } : [],
  );
  const promises = chosen.flatMap(({ promise }) => promise ?? []);
  const withGoals = withItems(source, 'goals', goals);
  const withPromises = withGoals && withItems(withGoals, 'promises', promises);
  return withPromises && withTolerated(withPromises, tolerated);
}

/** A lab with a plain title is written in one language. */
function onlyLanguageOf(source: string): Language | undefined {
  const { title } = fieldsOf(source);
  if (typeof title !== 'string') return undefined;
  return /\p{Script=Hangul}/u.test(title) ? 'ko' : 'en';
}

const inOneLanguage = (goal: ProposedGoal, language: Language) => ({
  ...goal,
  text: goal.text[language],
  checks: goal.checks?.map((check) => ({ ...check, otherwise: check.otherwise?.[language] })),
});

/** The comment marks the line as the studio's, so that it is replaced once the solution builds a cluster. */
const TOLERATE_ALL = '\ntolerated: all # no cluster\n';

function withTolerated(written: string, wanted: Tolerated): string {
  const source = written.replace(TOLERATE_ALL, '\n');
  const { passMark, gradeAfterRestart, exam, tolerated = [] } = fieldsOf(source);
  const hasOwnTest = Array.isArray(exam) && exam.some((trial) => trial?.noWorse);
  const isTested = !passMark && !gradeAfterRestart && !hasOwnTest;
  if (!isTested || !Array.isArray(tolerated)) return written;
  if (wanted === 'all') return 'tolerated' in fieldsOf(written) ? written : written + TOLERATE_ALL;
  const added = wanted.filter((item) => {
    const id = typeof item === 'string' ? item : item.weakness;
    return !tolerated.some((each) => (each?.weakness ?? each) === id);
  });
  return withItems(source, 'tolerated', added) ?? source;
}
