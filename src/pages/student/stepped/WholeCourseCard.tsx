import { useMessages } from '../../messages';
import { Card } from '../site/Card';
import { FlagIcon } from '../site/icons';
import { entryMessages } from './entry-messages';
import { useWholeCourseLink } from './use-whole-course';

/** Opens the whole course where it was left. `about` is what the page's reader wants to know of it. */
export function WholeCourseCard({ about }: { about: 'student' | 'behind' | 'instructor' }) {
  const t = useMessages(entryMessages);
  const link = useWholeCourseLink();
  return <Card href={link} title={t.title} text={t[about]} figure={<FlagIcon />} />;
}
