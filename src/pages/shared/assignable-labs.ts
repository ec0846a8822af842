import { labs, parts, steppedLabs } from 'virtual:labs';
import { assignableIn } from '../../course/syllabus/assignable';

export const ASSIGNABLE_LABS = assignableIn({ labs, steppedLabs, parts: parts.flatMap(({ part }) => part ?? []) });
