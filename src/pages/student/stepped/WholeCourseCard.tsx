import { WHOLE_COURSE } from '../../../course/whole-course';
import { useMessages } from '../../messages';
import { Card } from '../site/Card';
import { FlagIcon } from '../site/icons';
import { entryMessages } from './entry-messages';

/** Opens the whole course where it was left. `about` is what the page's reader wants to know of it. */
export function WholeCourseCard({ about }: { about: 'student' | 'behind' | 'instructor' }) {
  const t = useMessages(entryMessages);
  return <Card href={`#lab=${WHOLE_COURSE}`} title={t.title} text={t[about]} figure={<FlagIcon />} />;
}
