import type { MouseEvent } from 'react';
import { ENTRIES } from '../../../course/contents';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { shopMessages } from './messages';

/** Opens a chapter beside the lab, which keeps running. */
export default function ChapterLink({ id }: { id: string }) {
  const t = useMessages(shopMessages);
  const translate = useTranslate();

  const entry = ENTRIES.find((each) => each.id === id);
  if (!entry) return null;

  const link = `#course=${id}`;
  const readBeside = (event: MouseEvent) => {
    event.preventDefault();
    act.lookUp(link);
  };

  return (
    <a href={link} onClick={readBeside}>
      {t.read(translate(entry.title))}
    </a>
  );
}
