import type { Problem } from '../../../lab/format/problem';
import { untouchedTranslations } from '../../../lab/prover/translations';
import { useMessages, useTranslate } from '../../messages';
import { useChecks } from '../checks';
import { showFile, useDraft } from '../drafts/draft';
import { studioMessages } from '../messages';
import { Pane } from './Pane';

export function LineLink({ at }: { at: Pick<Problem, 'file' | 'line' | 'column'> }) {
  return (
    <button type="button" className="quiet-button" onClick={() => showFile(at)}>
      {at.file}:{at.line}
    </button>
  );
}

export function ProblemList({ problems }: { problems: readonly Problem[] }) {
  const translate = useTranslate();
  return (
    <ul className="rows">
      {problems.map((problem) => (
        <li key={`${problem.file}:${problem.line} ${problem.message.en}`}>
          <LineLink at={problem} /> {translate(problem.message)}
          <p className="soft cure">{translate(problem.cure)}</p>
        </li>
      ))}
    </ul>
  );
}

export function Problems() {
  const t = useMessages(studioMessages);
  const { problems: errors, reviewed } = useChecks();
  const problems = [...errors, ...untouchedTranslations(useDraft(({ files }) => files))];
  const isReviewed = useDraft(({ files }) => files === reviewed);
  const unwritten = useDraft(({ files }) => files['solution.sh'] === '');
  return (
    <Pane name="problems">
      {unwritten && <p className="advice">{t.firstSteps}</p>}
      <ProblemList problems={problems} />
      {problems.length === 0 && <p className="soft">{isReviewed ? t.noProblems : t.reviewing}</p>}
    </Pane>
  );
}
