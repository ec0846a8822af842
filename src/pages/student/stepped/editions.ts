import { COURSE_EDITIONS, type CourseEdition } from '../../../course/editions';
import { editionOfCourse, wholeCourseOf } from '../../../course/whole-course';
import type { Part } from '../../../lab/steps/outline';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { underHeading } from '../../shared/ui/MenuButton';
import type { MenuItem } from '../../shared/ui/PopupMenu';
import { recordEdition } from '../course/progress';
import { steppedMessages } from './messages';

/** Each edition is a lab of its own, so the machines and results of the one that is left stay as they are. */
export function switchEdition(edition: CourseEdition): void {
  recordEdition(edition);
  void act.openLab(wholeCourseOf(edition));
}

/** The editions of the whole course, for the menu of its title. */
export function useEditionItems(part: Part): MenuItem[] {
  const t = useMessages(steppedMessages).editions;
  const open = editionOfCourse(part.of);
  if (!open) return [];

  const itemOf = (edition: CourseEdition): MenuItem => ({
    label: t.names[edition],
    checked: edition === open,
    run: () => (edition === open ? recordEdition(edition) : switchEdition(edition)),
  });
  return underHeading(t.heading, COURSE_EDITIONS.map(itemOf));
}
