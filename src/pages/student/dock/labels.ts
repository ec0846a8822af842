import { I18nLabel } from 'flexlayout-react';
import { entryOf } from '../../../kernel/records';
import type { Messages } from '../../messages/en';
import { LAB, TERMINALS, TIMELINE, TOPOLOGY } from './tabs';

/** Translates panel names and flexlayout's own labels. */
export function labelOf(key: string, t: Messages): string {
  switch (key) {
    case LAB:
      return t.lab.title;
    case TERMINALS:
      return t.landmarks.terminals;
    case TOPOLOGY:
      return t.topology.title;
    case TIMELINE:
      return t.timeline.title;
    case I18nLabel.Close_Tab:
      return t.app.close;
    case I18nLabel.Maximize:
      return t.dock.maximize;
    case I18nLabel.Restore:
      return t.dock.restore;
    case I18nLabel.Overflow_Menu_Tooltip:
      return t.dock.hiddenTabs;
    case I18nLabel.Splitter:
      return t.dock.splitter;
    default:
      return entryOf(t.dock.others, key) ?? defaultLabel(key);
  }
}

const defaultLabel = (key: string): string =>
  key.startsWith('flexlayout.ui.') ? key.slice('flexlayout.ui.'.length).replace(/\./g, ' ') : key;
