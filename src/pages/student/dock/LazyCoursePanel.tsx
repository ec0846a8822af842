import { type ComponentType, lazy } from 'react';
import { create } from 'zustand';

const load = () => import('../course/CoursePanel');
const Lazy = lazy(load);

/** Null while a preload is under way. */
const usePanel = create<{ Panel: ComponentType | null }>()(() => ({ Panel: Lazy }));

/**
 * Loads the panel and its linked chapter, so that neither suspends. React keeps a fallback for at least 300 ms, and starts its
 * retry over with each new view of the machines.
 */
export async function preloadCoursePanel(): Promise<void> {
  usePanel.setState({ Panel: null });

  const loading = load().then(async ({ default: Panel, chaptersSettled }) => {
    await chaptersSettled();
    return Panel;
  });
  // The lazy panel asks again, and reports the failure.
  usePanel.setState({ Panel: await loading.catch(() => Lazy) });
}

export function LazyCoursePanel() {
  const { Panel } = usePanel();
  return Panel && <Panel />;
}
