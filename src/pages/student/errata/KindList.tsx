import { Fragment } from 'react';
import { KINDS } from '../../../course/errata/kinds/texts';
import { isOnPage } from '../../../course/errata/pages-2025';
import { useMessages, useTranslate } from '../../messages';
import { errataMessages } from './messages';
import { Pages } from './Pages';
import { Reason } from './Reason';

/** The mistakes that are recognised on any slide, or those on one page of the 2025 edition. */
export function KindList({ page }: { page?: number }) {
  const t = useMessages(errataMessages);
  const translate = useTranslate();
  const kinds = Object.entries(KINDS).filter(([id]) => isOnPage(id, page));

  return (
    <>
      {page === undefined && <h2>{t.kinds}</h2>}
      {kinds.map(([id, kind]) => (
        <Fragment key={id}>
          <h3>{translate(kind.title)}</h3>
          <div className="errata-entry">
            <Pages id={id} />
            <Reason note={{ id, ...kind, fix: [] }} />
          </div>
        </Fragment>
      ))}
    </>
  );
}
