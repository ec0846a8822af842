import { useState } from 'react';
import type { Syllabus } from '../../../course/syllabus/model';
import { useMessages } from '../../messages';
import Composer from '../composer/Composer';
import { SECRET } from '../live/secret';
import { classMessages } from '../messages';
import { AssignedLab } from './AssignedLab';
import { CourseReview } from './CourseReview';
import { storeCourse, useCourse } from './course';
import { type LabChange, labChanges } from './course-review';
import { useHasEntries } from './entry-store';
import { bookMessages } from './messages';

interface Proposal {
  readonly next: Syllabus;
  readonly changes: readonly LabChange[];
  readonly accept: () => void;
}

export default function CourseView() {
  const [words, general] = [useMessages(bookMessages), useMessages(classMessages)];
  const course = useCourse();
  const isLoading = !useHasEntries() && !course;
  const [proposal, setProposal] = useState<Proposal | null>(null);
  // A course made now would replace the one that the server is about to send.
  if (isLoading) return <p role="status">{general.export.offline}</p>;

  const propose = (next: Syllabus, show: () => void) => {
    const accept = () => {
      show();
      storeCourse(next);
    };
    const changes = labChanges(next);
    if (changes.length === 0) return accept();
    setProposal({ next, changes, accept });
  };
  const decide = (isAccepted: boolean) => {
    setProposal(null);
    if (isAccepted) proposal?.accept();
  };
  return (
    <>
      <AssignedLab propose={propose} />
      {SECRET && <p>{words.served}</p>}
      <Composer syllabus={course} propose={propose} />
      {proposal && <CourseReview {...proposal} decide={decide} />}
    </>
  );
}
