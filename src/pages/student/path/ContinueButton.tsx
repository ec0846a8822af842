import { useMessages, useTranslate } from '../../messages';
import { showError } from '../../shared/state/actions';
import { pathMessages } from './messages';
import { openTicket } from './open-ticket';
import type { Item } from './units';

/** Leads to where the learner is, or to the end of the course. */
export function ContinueButton({ item, hasBegun }: { item: Item | undefined; hasBegun: boolean }) {
  const t = useMessages(pathMessages);
  const translate = useTranslate();
  const verb = hasBegun ? t.resume : t.begin;
  if (item?.kind === 'ticket')
    return (
      <button type="button" className="button primary" onClick={() => void openTicket(item).catch(showError)}>
        {verb}: {t.ticket.of(translate(item.unit))}
      </button>
    );
  if (!item)
    return (
      <a className="button primary" href="#finish">
        {t.toFinish}
      </a>
    );
  const [name, { id, title }] = item.kind === 'lab' ? ['lab', item.lab] : ['course', item.entry];
  return (
    <a className="button primary" href={`#${name}=${id}`}>
      {verb}: {translate(title)}
    </a>
  );
}
