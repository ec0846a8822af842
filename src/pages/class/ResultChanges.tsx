import { useEffect, useState } from 'react';
import { changeMessages } from '../../explain/changes/messages';
import type { ChangeReport } from '../../explain/changes/report';
import type { LabFiles } from '../../lab/format/files';
import { useMessages } from '../messages';
import { OtherChanges } from '../shared/changes/OtherChanges';
import { Checker } from './checkers';

const LIMIT_SECONDS = 600;

/** The other changes in a result. Finding them takes several replays, so it waits to be asked. */
export function ResultChanges({ files, text }: { files: LabFiles; text: string }) {
  const t = useMessages(changeMessages);
  const [isAsked, setAsked] = useState(false);
  const [report, setReport] = useState<ChangeReport | null>();

  useEffect(() => {
    if (!isAsked) return;

    let isWanted = true;
    const checker = new Checker();
    setReport(undefined);
    checker
      .ask(LIMIT_SECONDS, 'changes', files, text)
      .then(setReport, () => isWanted && setReport(null))
      .finally(() => checker.end());

    return () => {
      isWanted = false;
      checker.end();
    };
  }, [isAsked, files, text]);

  if (isAsked) return <OtherChanges report={report} />;

  return (
    <p>
      <button type="button" className="button" onClick={() => setAsked(true)}>
        {t.show}
      </button>
    </p>
  );
}
