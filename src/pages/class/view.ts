import { create } from 'zustand';
import { SECRET } from './live/secret';

export type View = 'live' | 'exams' | 'lab' | 'gradebook' | 'course';

export const VIEWS: readonly View[] = SECRET
  ? ['live', 'exams', 'gradebook', 'lab', 'course']
  : ['lab', 'gradebook', 'course'];

/** The view that the address names. Any other fragment is the link of a lab. */
export const viewInAddress = (): View | undefined => VIEWS.find((view) => location.hash === `#${view}`);

export const useView = create<View>()(() => viewInAddress() ?? 'lab');

addEventListener('hashchange', () => useView.setState(viewInAddress() ?? 'lab'));
