import type { Translated } from '../../../text/translated';
import { usePresenting } from '../../class/student/presenting';
import { EXTRAS, type ExtraName } from '../dock/extras';
import { openExtra, openFaults, showLab } from '../dock/panels';
import { CATALOGUE, navigate, PAGES, showWorkspace } from '../pages';

interface Destination {
  readonly title: Translated;
  readonly run: () => void;
}

const inWorkspace = (run: () => void) => () => {
  showWorkspace();
  run();
};

const panel = (name: ExtraName): Destination => ({
  title: EXTRAS[name].title,
  run: inWorkspace(() => openExtra(name)),
});

/** The pages and optional panels, for the search. It finds the class features whether or not they are offered. */
export const DESTINATIONS: readonly Destination[] = [
  { title: CATALOGUE, run: () => navigate('#catalogue') },
  { title: PAGES.practice.title, run: () => navigate('#practice') },
  ...(['course', 'browser', 'support'] as const).map(panel),
  { title: EXTRAS.faults.title, run: inWorkspace(() => openFaults('inject')) },
  { title: { ko: '스트레스 테스트', en: 'Stress test' }, run: inWorkspace(() => openFaults('stress')) },
  { title: { ko: '해설', en: 'Debrief' }, run: inWorkspace(showLab) },
  ...(['hand-in', 'follow'] as const).map(panel),
  { title: PAGES.instructors.title, run: () => navigate('#instructors') },
  { title: { ko: '수업 체크포인트', en: 'Classroom checkpoints' }, run: () => navigate('#practice&class') },
  { title: { ko: '수업용 드릴', en: 'Drills for a class' }, run: () => navigate('#drill&class') },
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
