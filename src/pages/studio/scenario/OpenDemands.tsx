import type { ReactNode } from 'react';
import type { Translated } from '../../../text/translated';
import { useTranslate } from '../../messages';
import { InlineCode } from '../../shared/ui/InlineCode';
import styles from './ScenarioView.module.css';
import { useStepMessages } from './use-step-messages';

interface Offer {
  readonly key: string;
  readonly text: Translated;
  readonly isTaken: boolean;
  readonly toggle: () => void;
}

/** What the test leaves open. Only the author knows whether their words ask for a value or a name. */
export function OpenDemands({ offers, children }: { offers: readonly Offer[]; children?: ReactNode }) {
  const t = useStepMessages().open;
  const translate = useTranslate();

  return (
    <section className={styles.open} aria-label={t.title}>
      <strong>{t.title}</strong>
      <p className="soft">
        {t.order} {offers.length > 0 && t.offers}
      </p>
      {offers.map(({ key, text, isTaken, toggle }) => (
        <label key={key}>
          <input type="checkbox" checked={isTaken} onChange={toggle} /> <InlineCode text={translate(text)} />
        </label>
      ))}
      {children}
    </section>
  );
}
