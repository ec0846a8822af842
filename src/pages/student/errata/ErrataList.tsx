import { Fragment } from 'react';
import { type Erratum, noteOf } from '../../../course/errata/erratum';
import { useTranslate } from '../../messages';
import { fixSteps } from './fix-steps';
import { Pages } from './Pages';
import { Reason } from './Reason';

/** Errata under the titles of their slides, with the corrections for the lines as printed. */
export function ErrataList({ errata }: { errata: readonly Erratum[] }) {
  const translate = useTranslate();
  return errata.map((erratum, at) => {
    const note = noteOf(erratum);
    const script = fixSteps(note.fix).map(({ machines, command }) => `${machines.join('/')}# ${command}`);
    return (
      <Fragment key={note.id}>
        {note.slide !== errata[at - 1]?.slide && <h3>{translate(note.slide)}</h3>}
        <div className="errata-entry">
          <Pages id={note.id} />
          <Reason note={note} />
          {script.length > 0 && <pre>{script.join('\n')}</pre>}
        </div>
      </Fragment>
    );
  });
}
