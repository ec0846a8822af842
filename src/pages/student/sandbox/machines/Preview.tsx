import { useState } from 'react';
import type { PublicView } from '../../../../engine/view';
import { SITE_FILE } from '../../../../engine/worlds/own-site-name';
import { SAFE_LINK_LENGTH } from '../../../../lab/format/pack';
import type { Problem } from '../../../../lab/format/problem';
import type { OwnSite } from '../../../../world/own-site';
import { useMessages } from '../../../messages';
import { download } from '../../../shared/files/download';
import { mayLeaveMachines, showError } from '../../../shared/state/actions';
import { engine } from '../../../shared/state/engine';
import { chosenTools } from '../../../shared/state/tool-choice';
import { copyText } from '../../../shared/terminals/clipboard';
import { Topology } from '../../topology/Topology';
import { linkTo } from './draft';
import styles from './machines.module.css';
import { machineMessages } from './messages';
import { openSite } from './open-site';
import { Problems } from './Problems';
import { useAnswer } from './use-answer';

const PICTURE_HEIGHT = 400;

const draw = (description: string) => engine().ask('site.preview', { description });

/** The picture of the draft, its mistakes, and what can be done with it. */
export function Preview({ site, isReading }: { site: OwnSite; isReading: boolean }) {
  const t = useMessages(machineMessages);
  const { answer, isPending } = useAnswer(site.description, draw);
  const mistakes = answer && 'problems' in answer ? answer.problems : [];

  // The last picture stays while a cell is half typed.
  const [view, setView] = useState<PublicView>();
  if (answer && 'value' in answer && answer.value !== view) setView(answer.value);

  return (
    <div className={styles.preview}>
      <section
        className={styles.picture}
        style={{ height: PICTURE_HEIGHT }}
        aria-label={t.picture}
        aria-busy={isPending}
        data-outdated={mistakes.length > 0}
      >
        {view && <Topology view={view} height={PICTURE_HEIGHT} headline={false} level="details" />}
        {isPending && <p className={styles.drawing}>{t.drawing}</p>}
      </section>
      <Problems problems={mistakes} />
      <Actions key={site.description} site={site} isUsable={mistakes.length === 0 && !isReading} />
    </div>
  );
}

function Actions({ site, isUsable }: { site: OwnSite; isUsable: boolean }) {
  const t = useMessages(machineMessages);
  const [isStarting, setStarting] = useState(false);
  const [failures, setFailures] = useState<readonly Problem[]>([]);
  const [copied, setCopied] = useState('');

  const start = () => {
    if (!mayLeaveMachines()) return;
    setStarting(true);
    void openSite(site)
      .then(setFailures, showError)
      .finally(() => setStarting(false));
  };

  const copyLink = async () => {
    const { href } = new URL(`${linkTo(site)}&tools=${chosenTools() ?? 'course'}`, location.href);
    if (await copyText(href)) setCopied(href);
  };

  return (
    <>
      <div className={styles.actions}>
        <button type="button" className="button primary" disabled={!isUsable || isStarting} onClick={start}>
          {isStarting ? t.starting : t.start}
        </button>
        <button type="button" className="button" disabled={!isUsable} onClick={() => void copyLink()}>
          {copied ? t.copied : t.copyLink}
        </button>
        <button type="button" className="button" onClick={() => download(SITE_FILE, site.description, 'text/yaml')}>
          {t.download}
        </button>
      </div>
      {copied.length > SAFE_LINK_LENGTH && <p role="status">{t.longLink}</p>}
      {isUsable && <Problems problems={failures} />}
    </>
  );
}
