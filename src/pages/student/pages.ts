import { create } from 'zustand';
import type { Translated } from '../../text/translated';

/** A page that replaces the workspace while the URL fragment names it, as in `#practice`. */
interface Page {
  readonly title: Translated;
}

export const PAGES = {
  home: { title: { ko: '홈', en: 'Home' } },
  catalogue: { title: { ko: '과정', en: 'Course' } },
  finish: { title: { ko: '과정을 마치며', en: 'The end of the course' } },
  incident: { title: { ko: '내 장애 열기', en: 'Open your own incident' } },
  instructors: { title: { ko: '강사용', en: 'For instructors' } },
  drill: { title: { ko: '문제 해결', en: 'Troubleshoot' } },
  task: { title: { ko: '과제', en: 'Tasks' } },
  exam: { title: { ko: '실기 시험', en: 'Practical exam' } },
  sitting: { title: { ko: '시험', en: 'Exam' } },
  practice: { title: { ko: '연습', en: 'Practice' } },
  machines: { title: { ko: '내 머신 만들기', en: 'Your own machines' } },
  skills: { title: { ko: '내 역량', en: 'Your skills' } },
  session: { title: { ko: '10분 복습', en: 'Ten-minute session' } },
  track: { title: { ko: '스플릿 브레인과 펜싱', en: 'Split brain and fencing' } },
} as const satisfies Record<string, Page>;

export const CATALOGUE: Translated = { ko: '과정과 실습 목록', en: 'All chapters and labs' };

export type PageName = keyof typeof PAGES;

export function pageOf(fragment: string): PageName | null {
  const address = new URLSearchParams(fragment.replace(/^#/, ''));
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
