import type { ComponentType } from 'react';
import type { Translated } from '../../../engine/ports';

/** An entry of the Practice page that leads to a feature with its own address. Ctrl+K finds it too. */
interface Activity {
  /** A URL fragment, such as `#drill`. */
  readonly href: string;
  readonly title: Translated;
  readonly text: Translated;
  readonly Icon: ComponentType;
}

export const ACTIVITIES: readonly Activity[] = [];
