import { act, render } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { openPane } from '../lab/pane/open-pane';
import { Dock } from './Dock';
import { isInSight } from './layout';
import { openExtra } from './panels';
import { TERMINALS } from './tabs';

vi.mock('./TranslatedLayout', () => ({ TranslatedLayout: () => null }));
vi.mock('./SidePanel', () => ({}));

test('a hint brings the terminals, under which it opens, in front of the browser', () => {
  render(<Dock />);
  act(() => openExtra('browser'));
  expect(isInSight(TERMINALS)).toBe(false);

  act(() => openPane('hints'));

  expect(isInSight(TERMINALS)).toBe(true);
});
