import { useEffect, useMemo, useRef, useState } from 'react';
import type { Course, Courses } from '../../../engine/protocol';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';

/** What happened in the present course and in the one beside it, up to now; null until the engine has told. */
export function useCourses(): Courses | null {
  const [known, setKnown] = useState<Courses | null>(null);
  const course = useSession((session) => session.view.course);
  const history = useSession((session) => session.history);
  const past = useSession((session) => session.view.past);
  // Not drawn anew for every tick of the clock.
  const now = useSession((session) => Math.ceil(session.view.clock.now / 1000) * 1000);

  // In the past the clock shows another time than that of the present.
  const latest = useRef(0);
  if (!past) latest.current = now;
  const end = latest.current;

  // biome-ignore lint/correctness/useExhaustiveDependencies: asked again for each course
  useEffect(() => {
    let wanted = true;
    engine()
      .ask('courses', null)
      .then((courses) => wanted && setKnown(courses));
    return () => {
      wanted = false;
    };
  }, [course]);

  return useMemo(() => {
    if (!known) return null;
    const last = known.present.history.at(-1)?.id ?? -1;
    const present: Course = {
      start: known.present.start,
      end,
      history: [...known.present.history, ...history.filter(({ id }) => id > last)],
    };
    return { present, other: known.other };
  }, [known, history, end]);
}
