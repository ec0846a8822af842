import { ClassError, type Member } from '../../../../classroom/live/protocol';
import type { Workspace } from '../../../../classroom/record/workspace';
import { activitiesOf } from '../../../../course/syllabus/model';
import { useSession } from '../../../shared/state/session';
import { sharedState } from '../../learner-data/page-state';
import { askPortfolio, mergeWork } from '../../portfolio/work';
import { storedSyllabus } from '../../syllabus/state';
import { nameLearner } from '../learner';
import { useLive } from './membership';
import { labSummary } from './status';

async function isAssigned(lab: string): Promise<boolean> {
  const course = await storedSyllabus();
  return course !== null && activitiesOf(course).some(({ id }) => lab.startsWith(`${id}@`));
}

/** This page's engine and stores, as one student's workspace. */
export function workspaceOf({ id, name }: Member): Workspace {
  const author = { name, sender: id };
  const isSignedIn = () => useLive.getState().member?.id === id;
  return {
    startedLabs: () => askPortfolio('startedLabs'),

    async capture(lab) {
      const open = useSession.getState().view.lab;
      const summary = open?.id === lab ? labSummary(open) : undefined;
      const { run, results, mayBeDrill, isOccupied, isWithheld } = await askPortfolio('capture', author, lab);
      // Nothing done in another student's attempt would count.
      if (isOccupied && isSignedIn() && useSession.getState().view.labId === lab) await nameLearner(name);
      // Nobody else has the lab of a drill that the student drew for practice.
      const isPractice = mayBeDrill && !(await isAssigned(lab));
      return { isWithheld, run: run && { ...run, summary }, results: isPractice ? [] : results };
    },

    pack: async () => (await askPortfolio('collect', author, await sharedState(), false)).bytes,

    async merge(work) {
      const bytes = await askPortfolio('catchUp', author, work);
      // The next student may have sat down during the replay.
      if (!isSignedIn()) throw new ClassError('credential');
      return bytes && { bytes, labs: await mergeWork(bytes, 'record') };
    },
  };
}
