import { useState } from 'react';
import { labOf } from '../../../classroom/gradebook/kept-labs';
import { problemMessages } from '../../../classroom/live/messages';
import { ClassError } from '../../../classroom/live/protocol';
import { refusalText } from '../../../classroom/roster/refusal-messages';
import type { Paper } from '../../../classroom/sittings/protocol';
import { SET_FILE } from '../../../drills/lab-files';
import { RefusalError } from '../../../engine/class/refusal';
import type { LabFiles } from '../../../lab/format/files';
import { labRevision } from '../../../lab/format/revision';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { askOnce } from '../checkers';
import { labsOf } from '../composer/lab-identity';
import { storedCourse } from '../gradebook/course';
import { server } from '../live/connection';
import { showPrintout } from '../print/Printout';
import { Sheet } from '../print/Sheet';
import { examMessages } from './messages';

interface Props {
  /** Its id. */
  readonly sitting: string;
  readonly name: string;
  /** Closes the dialog, which would cover the printout. */
  readonly close: () => void;
}

/** The server keeps the students' edition of an instructor's lab. Its solutions are in the course, unless it has changed since. */
function ownEditionOf({ id, revision }: Paper): LabFiles | undefined {
  const course = storedCourse();
  const files = course ? labsOf(course).find((lab) => lab.id === id)?.files : undefined;
  return files && !(SET_FILE in files) && labRevision(files) === revision ? files : undefined;
}

/** Shows the paper that a student sat, or its key, for printing. */
export default function PaperButtons({ sitting, name, close }: Props) {
  const words = useMessages(examMessages).paper;
  const problems = useMessages(problemMessages);
  const language = useSettings((settings) => settings.language);
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState('');

  async function show(withKey: boolean): Promise<void> {
    setBusy(true);
    try {
      const sat = await server.sittingPaper(sitting);
      const { paper, seed } = sat;
      const sheet = await askOnce('paper', ownEditionOf(paper) ?? (await labOf(paper.id, paper)), name, seed);

      close();
      showPrintout(<Sheet sheet={sheet} withKey={withKey} tools={paper.tools} sat={sat} />);
    } catch (error) {
      if (error instanceof ClassError) setFailure(problems[(error as ClassError).problem]);
      else if (error instanceof RefusalError) setFailure(refusalText(error.refused, language));
      else throw error;
    } finally {
      setBusy(false);
    }
  }

  return (
    <span className="class-buttons">
      <button type="button" className="button" disabled={isBusy} onClick={() => show(false)}>
        {words.paper}
      </button>
      <button type="button" className="button" disabled={isBusy} onClick={() => show(true)}>
        {words.key}
      </button>
      {failure && <small role="alert">{failure}</small>}
    </span>
  );
}
