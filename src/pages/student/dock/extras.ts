import { Actions, DockLocation } from 'flexlayout-react';
import { type ComponentType, lazy } from 'react';
import type { Translated } from '../../../engine/ports';
import { entryOf } from '../../../kernel/records';
import { useDock, useRequestedPanel } from './presets';

/** An optional panel, added to the layout on request. */
interface Extra {
  readonly title: Translated;
  /** The panel whose tab set it joins. */
  readonly beside: 'lab' | 'picture';
  readonly Panel: ComponentType;
}

export const HAND_IN: Translated = { ko: '결과 제출', en: 'Hand in' };

export const EXTRAS: Readonly<Record<string, Extra>> = {
  course: { title: { ko: '과정', en: 'Course' }, beside: 'lab', Panel: lazy(() => import('../course/CoursePanel')) },
  browser: {
    title: { ko: '브라우저', en: 'Browser' },
    beside: 'picture',
    Panel: lazy(() => import('../browser/BrowserPanel')),
  },
  support: {
    title: { ko: '지원 범위', en: 'What is simulated' },
    beside: 'lab',
    Panel: lazy(() => import('../support/SupportPanel')),
  },
  faults: { title: { ko: '장애', en: 'Faults' }, beside: 'lab', Panel: lazy(() => import('../faults/FaultPanel')) },
  stress: {
    title: { ko: '스트레스 테스트', en: 'Stress test' },
    beside: 'lab',
    Panel: lazy(() => import('../stress/StressPanel')),
  },
  debrief: { title: { ko: '해설', en: 'Debrief' }, beside: 'lab', Panel: lazy(() => import('../drills/DebriefPanel')) },
  'hand-in': { title: HAND_IN, beside: 'lab', Panel: lazy(() => import('../../class/student/HandIn')) },
  follow: {
    title: { ko: '따라 하기', en: 'Follow me' },
    beside: 'lab',
    Panel: lazy(() => import('../../class/student/Follow')),
  },
};

/** Brings an optional panel to the front, adding its tab if necessary. */
export function openExtra(name: string): void {
  const extra = entryOf(EXTRAS, name);
  if (!extra) throw new Error(`no panel "${name}"`);
  useRequestedPanel.setState({ asked: { name } });
  const { model } = useDock.getState();
  const tabSet = model.getNodeById(extra.beside)?.getParent() ?? model.getFirstTabSet();
  const tab = { type: 'tab', id: name, name, component: 'extra', enableClose: true, config: extra.title };
  if (model.getNodeById(name)) model.doAction(Actions.selectTab(name));
  else if (tabSet) model.doAction(Actions.addTab(tab, tabSet.getId(), DockLocation.CENTER, -1, true));
}
