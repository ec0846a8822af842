import type { Language, Translated } from '../../../engine/ports';
import { usePresenting } from '../../class/student/presenting';
import type { MenuItem } from '../../shared/ui/PopupMenu';
import { EXTRAS, openExtra } from '../dock/extras';

interface Destination {
  readonly title: Translated;
  readonly go: () => void;
}

const FOR_LEARNERS: readonly Destination[] = [
  ...Object.entries(EXTRAS).map(([name, { title }]) => ({ title, go: () => openExtra(name) })),
];

const FOR_INSTRUCTORS: readonly Destination[] = [
  { title: { ko: '발표 모드', en: 'Presenter mode' }, go: () => usePresenting.setState((on) => !on) },
  // The page in one file has no others beside it.
  ...(location.protocol === 'file:'
    ? []
    : [
        { title: { ko: '스튜디오: 실습 만들기', en: 'Studio: write a lab' }, go: () => void open('studio.html') },
        {
          title: { ko: '수업: 결과, LMS, 실습지', en: 'Class: results, LMS, sheets' },
          go: () => void open('class.html'),
        },
      ]),
];

export const GO: Translated = { ko: '열기', en: 'Open' };
const INSTRUCTORS: Translated = { ko: '강사용', en: 'For instructors' };

/** What there is beyond the lab, for the bar's menu and the palette. */
export function goItems(language: Language): MenuItem[] {
  return [...FOR_LEARNERS, ...FOR_INSTRUCTORS].map((destination) => ({
    label: destination.title[language],
    act: destination.go,
    heading: destination === FOR_INSTRUCTORS[0] ? INSTRUCTORS[language] : undefined,
  }));
}
