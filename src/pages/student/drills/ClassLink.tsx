import { useState } from 'react';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { useChosenTools } from '../../shared/tools/choice';
import { drillMessages } from './messages';
import { type Choice, linkTo, newSetCode } from './open-drill';

/** Makes the link to a set of drills, which gives each student another one. */
export function ClassLink({ choice }: { choice: Choice }) {
  const t = useMessages(drillMessages);
  const tools = useChosenTools();
  const [code, setCode] = useState<string | null>(null);
  return (
    <section>
      <h2>{t.forClass}</h2>
      <p className="site-lead">{t.forClassText}</p>
      <div className="drill-actions">
        {code === null ? (
          <button type="button" className="button" onClick={() => void newSetCode(choice).then(setCode, showError)}>
            {t.makeLink}
          </button>
        ) : (
          <>
            <input
              readOnly
              aria-label={t.studentLink}
              value={linkTo(code, tools)}
              onFocus={({ target }) => target.select()}
            />
            <a href={linkTo(code, tools, 'class.html')}>{t.classPage}</a>
          </>
        )}
      </div>
    </section>
  );
}
