import { useEffect, useEffectEvent, useState } from 'react';
import type { Summary } from '../../../course/syllabus/model';
import { LabError } from '../../../lab/format/problem';
import { type Lab, readLab } from '../../../lab/format/read-lab';
import { useMessages, useTranslate } from '../../messages';
import { assignedLab, forgetAssignedLab } from '../../shared/state/assigned-lab';
import { isOnClassServer } from '../../shared/state/class-server';
import { Banner } from '../../shared/ui/Banner';
import { findSimilarLab, hasSameTitle, labsOf } from '../composer/lab-identity';
import { composerMessages } from '../composer/messages';
import { SimilarLabDialog } from '../composer/SimilarLabDialog';
import type { Propose } from '../composer/use-draft';
import { passLab, usePassedLabs } from '../live/passed-lab';
import { SECRET } from '../live/secret';
import { showFailure } from '../state';
import { courseWithLab, storedCourse } from './course';
import { useHasEntries } from './entry-store';
import { storedLabs } from './tables';

interface Question {
  readonly lab: Lab;
  readonly similar: Summary;
  readonly known: readonly Summary[];
}

function reporting(work: () => void): void {
  try {
    work();
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    showFailure(error);
  }
}

/** Puts the lab that the studio has assigned into the course. Assigned again, it replaces itself. */
export function AssignedLab({ propose }: { propose: Propose }) {
  const t = useMessages(composerMessages).assigned;
  const translate = useTranslate();
  // Without the secret, this tab can't reach the class server's course.
  const [toPass] = useState(() => (!SECRET && isOnClassServer() ? assignedLab() : null));
  const [isPassed, setPassed] = useState(false);
  const passedLabs = usePassedLabs();
  const hasEntries = useHasEntries();
  const [question, setQuestion] = useState<Question | null>(null);
  const [added, setAdded] = useState<Lab | null>(null);

  const add = (lab: Lab, id: string) => {
    setQuestion(null);
    reporting(() => propose(courseWithLab(id, lab.files), () => setAdded(lab)));
  };

  const take = useEffectEvent(() => {
    const files = assignedLab();
    if (!files) return;
    forgetAssignedLab();

    const lab = readLab(null, files);
    const course = storedCourse();
    // A lab that has left the course still has its results.
    const known = [...(course ? labsOf(course) : []), ...storedLabs().map((table) => table.lab)];
    const similar = findSimilarLab(lab, known);
    if (!similar || (similar.id === lab.id && hasSameTitle(lab, similar))) add(lab, lab.id);
    else setQuestion({ lab, similar, known });
  });

  useEffect(() => {
    if (!toPass) return;

    return passLab(toPass, () => {
      forgetAssignedLab();
      setPassed(true);
    });
  }, [toPass]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: each passed lab is another to take
  useEffect(() => {
    // Until the server has answered, this browser's copy of the course may be old.
    if (hasEntries && !toPass) reporting(take);
  }, [toPass, hasEntries, passedLabs]);

  if (toPass) return <Banner isWarning={!isPassed}>{isPassed ? t.passed : t.needsLink}</Banner>;
  if (question)
    return <SimilarLabDialog {...question} add={(id) => add(question.lab, id)} close={() => setQuestion(null)} />;
  return (
    added && (
      <Banner isWarning={false} close={() => setAdded(null)}>
        {(SECRET ? t.served : t.local)(translate(added.title))}
      </Banner>
    )
  );
}
