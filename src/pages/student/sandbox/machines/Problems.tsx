import { SITE_FILE } from '../../../../engine/worlds/own-site-name';
import type { Problem } from '../../../../lab/format/problem';
import { useMessages, useTranslate } from '../../../messages';
import styles from './machines.module.css';
import { machineMessages } from './messages';

const SHOWN_MAX = 4;

export function Problems({ problems }: { problems: readonly Problem[] }) {
  const t = useMessages(machineMessages);
  const translate = useTranslate();
  if (problems.length === 0) return null;

  return (
    <div className={styles.problems} role="alert">
      {[...problems.slice(0, SHOWN_MAX).entries()].map(([at, { file, line, message, cure }]) => (
        <p key={at}>
          {file === SITE_FILE && <strong>{t.line(line)}: </strong>}
          {translate(message)} → {translate(cure)}
        </p>
      ))}
    </div>
  );
}
