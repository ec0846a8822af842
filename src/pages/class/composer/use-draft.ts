import { useEffect, useRef, useState } from 'react';
import type { Syllabus } from '../../../course/syllabus/model';
import { readSyllabus } from '../../../course/syllabus/read';
import { syllabusForStudents } from '../../../course/syllabus/student-edition';
import { type LabFiles, labPrint } from '../../../lab/format/files';
import { LabError, type Problem } from '../../../lab/format/problem';
import { ASSIGNABLE_LABS } from '../../shared/assignable-labs';
import { type Edit, edited } from './draft';

/** Offers a changed course to its owner, who calls `show` if it is accepted. */
export type Propose = (syllabus: Syllabus, show: () => void) => void;

/** The course being edited, with undo. Edits show at once, although the owner may take a while to store them. */
export function useDraft(stored: Syllabus | null, propose: Propose) {
  const [versions, setVersions] = useState(stored ? [stored] : []);
  const [problems, setProblems] = useState<readonly Problem[]>([]);
  // An edit that waits for a file must build on the edits made meanwhile.
  const latest = useRef(versions);
  const sent = useRef(new Set<string>());
  useEffect(() => {
    if (stored && sent.current.has(labPrint(stored.files))) return;
    sent.current.clear();
    latest.current = stored ? [stored] : [];
    setVersions(latest.current);
  }, [stored]);

  const show = (next: Syllabus[]) => {
    const syllabus = next.at(-1) as Syllabus;
    setProblems([]);
    propose(syllabus, () => {
      latest.current = next;
      sent.current.add(labPrint(syllabus.files));
      setVersions(next);
    });
  };
  const report = (error: unknown) => {
    if (!(error instanceof LabError)) throw error;
    setProblems(error.problems);
  };
  const replace = (files: LabFiles) => {
    try {
      // This reads the instructor's labs whole, so that no student is the first to meet a mistake in one.
      syllabusForStudents(files);
      show([...latest.current, readSyllabus(files, ASSIGNABLE_LABS)]);
    } catch (error) {
      report(error);
    }
  };
  const edit: Edit = (change) => replace(edited((latest.current.at(-1) as Syllabus).files, change));
  const undo = versions.length > 1 ? () => show(versions.slice(0, -1)) : undefined;
  return { syllabus: versions.at(-1), problems, report, replace, edit, undo };
}
