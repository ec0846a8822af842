import { type ReactNode, useEffect, useRef } from 'react';
import styles from './ScenarioView.module.css';

/** As in the style sheet. The list of steps then fills most of the window. */
const BELOW_THE_STEPS = '(max-width: 900px)';

interface Props {
  readonly title: string;
  /** Beside the title. */
  readonly tools?: ReactNode;
  /** Leaves a screen that was opened from a step. */
  readonly back?: { readonly label: string; readonly close: () => void };
  readonly children?: ReactNode;
}

/** The frame of a step. Its title takes the focus, so that the keyboard goes on from there. */
export function Screen({ title, tools, back, children }: Props) {
  const heading = useRef<HTMLHeadingElement>(null);

  useEffect(() => {
    heading.current?.focus();
    if (matchMedia(BELOW_THE_STEPS).matches) heading.current?.scrollIntoView();
  }, []);

  return (
    <section className={styles.screen} aria-label={title}>
      <header>
        <h2 ref={heading} tabIndex={-1} aria-live="polite">
          {title}
        </h2>
        {tools}
        {back && (
          <button type="button" className="button" onClick={back.close}>
            {back.label}
          </button>
        )}
      </header>
      {children}
    </section>
  );
}
