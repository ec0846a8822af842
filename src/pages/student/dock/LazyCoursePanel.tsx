import { type ComponentType, lazy, useState } from 'react';

const load = () => import('../course/CoursePanel');
const Lazy = lazy(load);

let preloaded: ComponentType | undefined;

/** A failure is ignored: the panel asks again, and reports it. */
export function preloadCoursePanel(): void {
  load().then(
    (module) => {
      preloaded = module.default;
    },
    () => {},
  );
}

/** `lazy` suspends even for code that has arrived, and React then keeps its fallback for 300 ms. */
export function LazyCoursePanel() {
  const [Panel] = useState(() => preloaded ?? Lazy);
  return <Panel />;
}
