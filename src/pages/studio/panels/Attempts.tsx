import { useState } from 'react';
import { uniqueId } from '../../../authoring/lab-yaml';
import { stepText } from '../../../authoring/script-text';
import { attemptsToReview } from '../../../lab/prover/attempts';
import type { Finding, GradedAttempt } from '../../../lab/prover/finding';
import { useMessages } from '../../messages';
import { showFile, updateFiles, useDraft } from '../drafts/draft';
import { studioMessages } from '../messages';

/** Keeps an attempt as a wrong one or as a solution, so that the next proof demands the other verdict. */
function overrule(attempt: GradedAttempt): string {
  const { change, passes, steps } = attempt;
  const { files } = useDraft.getState();
  const taken = Object.keys(files).map((path) => path.replace(/^(wrong\/|solution-)|\.sh$/g, ''));
  const name = uniqueId(change.slice(0, 40), taken);
  const file = passes ? `wrong/${name}.sh` : `solution-${name}.sh`;
  updateFiles({ [file]: steps.map((step) => `${stepText(step)}\n`).join('') });
  showFile({ file });
  return file;
}

/** Asks the author whether some variations of the solution are graded as the task means. */
export function Attempts({ findings }: { findings: readonly Finding[] }) {
  const t = useMessages(studioMessages).attempts;
  const [saved, setSaved] = useState(new Map<GradedAttempt, string>());
  const attempts = attemptsToReview(findings);
  if (attempts.length === 0) return null;
  return (
    <section aria-label={t.question}>
      <strong>{t.question}</strong>
      <ul className="rows">
        {attempts.map((attempt) => {
          const file = saved.get(attempt);
          return (
            <li key={attempt.change}>
              {attempt.passes ? t.passes : t.fails}: <code>{attempt.change}</code>{' '}
              {file ? (
                <span role="status">{t.saved(file)}</span>
              ) : (
                <button
                  type="button"
                  className="quiet-button"
                  onClick={() => setSaved(new Map(saved).set(attempt, overrule(attempt)))}
                >
                  {attempt.passes ? t.shouldFail : t.shouldPass}
                </button>
              )}
            </li>
          );
        })}
      </ul>
    </section>
  );
}
