import { create } from 'zustand';
import type { Translated } from '../../text/translated';
import { usePresenting } from './classroom/presenting';

/** A page that replaces the workspace while the URL fragment names it, as in `#practice`. */
interface Page {
  readonly title: Translated;
}

export const PAGES = {
  home: { title: { ko: '홈', en: 'Home' } },
  catalogue: { title: { ko: '과정', en: 'Course' } },
  course: { title: { ko: '과정', en: 'Course' } },
  finish: { title: { ko: '과정', en: 'Course' } },
  incident: { title: { ko: '장애 기록 열기', en: 'Open an incident' } },
  instructors: { title: { ko: '강사용', en: 'For instructors' } },
  manual: { title: { ko: '설명서', en: 'Manual' } },
  drill: { title: { ko: '드릴', en: 'Drills' } },
  task: { title: { ko: '과제', en: 'Tasks' } },
  exam: { title: { ko: '시험', en: 'Exams' } },
  sitting: { title: { ko: '시험', en: 'Exam' } },
  practice: { title: { ko: '연습', en: 'Practice' } },
  sandbox: { title: { ko: '샌드박스', en: 'Sandbox' } },
  machines: { title: { ko: '새 샌드박스', en: 'New sandbox' } },
  skills: { title: { ko: '과정', en: 'Course' } },
  session: { title: { ko: '전에 푼 문제 다시 풀기', en: 'Answer earlier questions again' } },
  track: { title: { ko: '스플릿 브레인과 펜싱', en: 'Split brain and fencing' } },
} as const satisfies Record<string, Page>;

/** The pages that the navigation offers everywhere. */
export const PLACES = ['catalogue', 'practice', 'sandbox'] as const;

export type PageName = keyof typeof PAGES;

/** The pages that `SitePage` shows. */
export type SitePageName = Exclude<PageName, 'course'>;

export function pageOf(fragment: string): PageName | null {
  const address = new URLSearchParams(fragment.replace(/^#/, ''));
  // Up to 1.1, this was the link to the classroom checkpoints.
  if (address.has('practice') && address.has('class')) return 'sandbox';
  // A lecturer's chapter is shown as slides in the workspace.
  if (address.has('present') || usePresenting.getState()) address.delete('course');

  return (Object.keys(PAGES) as PageName[]).find((name) => address.has(name)) ?? null;
}

/** The page on screen. Null is the workspace. */
export const usePage = create<{ page: PageName | null }>()(() => ({ page: pageOf(location.hash) }));

/** Acts like a click on a link to `fragment`, even if the URL already has it. An empty one leads to the workspace. */
export function navigate(fragment: string): void {
  if (fragment !== location.hash) history.pushState(null, '', location.pathname + location.search + fragment);
  dispatchEvent(new HashChangeEvent('hashchange'));
}

export function showWorkspace(): void {
  if (usePage.getState().page !== null) navigate('');
}
