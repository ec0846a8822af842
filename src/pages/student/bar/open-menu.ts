import type { Language, Translated } from '../../../engine/ports';
import { usePresenting } from '../../class/student/presenting';
import type { MenuItem } from '../../shared/ui/PopupMenu';
import { EXTRAS, openExtra } from '../dock/extras';
import { navigate, PAGES, showWorkspace } from '../pages';

interface Destination {
  readonly title: Translated;
  readonly run: () => void;
}

export const CATALOGUE: Translated = { ko: '과정과 실습 목록', en: 'All chapters and labs' };

const inWorkspace = (run: () => void) => () => {
  showWorkspace();
  run();
};

const FOR_LEARNERS: readonly Destination[] = [
  { title: CATALOGUE, run: () => navigate('#catalogue') },
  { title: PAGES.practice.title, run: () => navigate('#practice') },
  ...Object.entries(EXTRAS).map(([name, { title }]) => ({ title, run: inWorkspace(() => openExtra(name)) })),
];

const FOR_INSTRUCTORS: readonly Destination[] = [
  { title: { ko: '발표 모드', en: 'Presenter mode' }, run: inWorkspace(() => usePresenting.setState((on) => !on)) },
  // The single-file build has no other pages to link to.
  ...(location.protocol === 'file:'
    ? []
    : [
        { title: { ko: '스튜디오: 실습 만들기', en: 'Studio: write a lab' }, run: () => void open('studio.html') },
        {
          title: { ko: '수업: 결과, LMS, 실습지', en: 'Class: results, LMS, sheets' },
          run: () => void open('class.html'),
        },
      ]),
];

export const OPEN_MENU_TITLE: Translated = { ko: '열기', en: 'Open' };
const INSTRUCTORS: Translated = { ko: '강사용', en: 'For instructors' };

/** The optional panels and the other pages, for the Open menu and the palette. */
export function openMenuItems(language: Language): MenuItem[] {
  return [...FOR_LEARNERS, ...FOR_INSTRUCTORS].map((destination) => ({
    label: destination.title[language],
    run: destination.run,
    heading: destination === FOR_INSTRUCTORS[0] ? INSTRUCTORS[language] : undefined,
  }));
}
