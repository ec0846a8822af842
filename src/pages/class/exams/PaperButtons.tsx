import { useState } from 'react';
import { labOf } from '../../../classroom/gradebook/kept-labs';
import { problemMessages } from '../../../classroom/live/messages';
import { ClassError } from '../../../classroom/live/protocol';
import { refusalText } from '../../../classroom/roster/refusal-messages';
import { RefusalError } from '../../../engine/class/refusal';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { askOnce } from '../checkers';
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
      const { paper, seed, startedAt } = await server.sittingPaper(sitting);
      const sheet = await askOnce('paper', await labOf(paper.id, paper), name, seed);

      close();
      showPrintout(<Sheet sheet={sheet} withKey={withKey} tools={paper.tools} date={startedAt} />);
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
