import type { ComponentProps } from 'react';
import shared from '../../shared/notebook/notebook.module.css';
import { Screen } from '../scenario/Screen';
import styles from './exercise.module.css';

/** A step's screen, styled for the forms that it shares with pasted guides. */
export function Sheet({ children, ...screen }: ComponentProps<typeof Screen>) {
  return (
    <Screen {...screen}>
      <div className={`${shared.notebook} ${styles.sheet}`}>{children}</div>
    </Screen>
  );
}
