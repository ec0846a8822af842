import { useEffect, useState } from 'react';
import type { StageSubject } from '../../../../lab/format/schema';
import type { HopView, RefusalView } from '../../../../views/refusal-view';
import type { AttemptKind } from '../../../../world/refusal';
import { useMessages, useTranslate } from '../../../messages';
import { useSession } from '../../../shared/state/session';
import { InlineCode } from '../../../shared/ui/InlineCode';
import { RevealButton } from '../../classroom/RevealButton';
import { useReveal } from '../../classroom/use-reveal';
import { UnderTerminals } from '../../dock/UnderTerminals';
import { Glyph } from '../Glyph';
import type { StageLevel } from '../stage-level';
import { subjectMessages } from './messages';
import { subjectAt } from './offered';
import { shownRefusals } from './shown-refusals';
import { chooseStage, type Stage } from './use-stage';
import './refusal-strip.css';

const SUBJECTS: Partial<Record<AttemptKind, StageSubject>> = {
  'iscsi-discovery': 'storage',
  'iscsi-login': 'storage',
  mount: 'storage',
  'lvm-activation': 'storage',
  sbd: 'storage',
  fencing: 'fencing',
  unfencing: 'fencing',
  'guest-start': 'hypervisor',
};

/** Set as code, in which a typo is easier to see. */
const IQN = /`?(iqn\.[\w.:-]*\w)`?/g;

const keyOf = ({ id, stop }: RefusalView) => `${id} ${stop.hop} ${stop.subject}`;

interface RefusalsProps {
  readonly stage: Stage;
  readonly level: StageLevel;
  /** Not for the daemons' own attempts, whose coming and going would resize the terminal. */
  readonly isUnderTerminals?: boolean;
  /** Hears whether a refusal is shown, so that the caption can leave its cause out. */
  readonly onShow: (isShown: boolean) => void;
}

/** The latest refused attempt, as a path of the hops that it passed and the one that stopped it. */
export default function Refusals({ stage, level, isUnderTerminals, onShow }: RefusalsProps) {
  const { refusal: t, show, subjects } = useMessages(subjectMessages);
  const translate = useTranslate();
  const [dismissed, setDismissed] = useState<readonly string[]>([]);
  const [paged, setPaged] = useState({ newest: '', at: 0 });
  const known = useSession(({ view }) => view.refusals);
  const all = shownRefusals(known, level);
  const drawn = stage.shown?.diagram?.fencing?.nodes.flatMap(({ paths }) => paths.map(({ problem }) => problem?.text));
  const isDrawn = ({ stop }: RefusalView) => drawn?.some((text) => text === stop.text.en || text === stop.text.ko);
  const refusals = all.filter((each) => !dismissed.includes(keyOf(each)) && !isDrawn(each));
  const newest = refusals[0] ? keyOf(refusals[0]) : '';
  const at = paged.newest === newest ? paged.at % refusals.length : 0;
  const refusal = refusals[at];
  const { isHeldBack, reveal } = useReveal(newest);

  const isShown = refusal !== undefined;
  useEffect(() => {
    onShow(isShown);
    return () => onShow(false);
  }, [isShown, onShow]);
  if (!refusal) return null;

  const { title, stop, look, attempt } = refusal;
  const subject = stop.hop === 'link' ? 'hypervisor' : SUBJECTS[attempt];
  const strip = (
    <section className="refusal" tabIndex={-1} aria-label={t.title} data-hop={stop.hop}>
      <p className="refusal-title">
        <small>{t.title}</small> <strong>{translate(title)}</strong>
      </p>
      {isHeldBack ? <RevealButton onReveal={reveal} /> : <Path key={keyOf(refusal)} refusal={refusal} />}
      <div className="refusal-actions">
        {refusals.length > 1 && (
          <button
            type="button"
            aria-label={t.next(at + 1, refusals.length)}
            onClick={() => setPaged({ newest, at: at + 1 })}
          >
            {at + 1}/{refusals.length} ›
          </button>
        )}
        <button type="button" aria-label={t.dismiss} title={t.dismiss} onClick={() => setDismissed(all.map(keyOf))}>
          <Glyph name="cross" />
        </button>
      </div>
      {!isHeldBack && (
        <p className="refusal-text" role="status">
          <span>
            <InlineCode text={translate(stop.text).replace(IQN, '`$1`')} />
          </span>{' '}
          <span className="refusal-look">
            {t.look} <code>{`${look.machine}# ${look.command}`}</code>
          </span>
          {subject && subjectAt(level, subject) !== 'cluster' && stage.subject === 'cluster' && (
            <button type="button" className="refusal-subject" onClick={() => chooseStage({ subject })}>
              {show(subjects[subject])}
            </button>
          )}
        </p>
      )}
    </section>
  );
  return isUnderTerminals ? <UnderTerminals>{strip}</UnderTerminals> : strip;
}

/** Hops that follow each other on one machine share an outline with its name. */
function Path({ refusal: { passed, stop } }: { refusal: RefusalView }) {
  const t = useMessages(subjectMessages).refusal;
  const translate = useTranslate();
  const legs: [HopView, ...HopView[]][] = [];
  for (const hop of [...passed, stop]) {
    const leg = legs.at(-1);
    if (leg && leg[0].machine === hop.machine) leg.push(hop);
    else legs.push([hop]);
  }

  return (
    <ol className="refusal-path">
      {legs.map((leg) => (
        <li key={`${leg[0].machine} ${leg[0].hop}`}>
          {leg[0].machine && <b>{leg[0].machine}</b>}
          {leg.map((hop) => (
            <span key={hop.hop} className={hop === stop ? 'refusal-hop is-stop' : 'refusal-hop'}>
              <span role="img" aria-label={hop === stop ? t.stopped : t.passed}>
                <Glyph name={hop === stop ? 'cross' : 'check'} />
              </span>
              {translate(hop.label)}
            </span>
          ))}
        </li>
      ))}
    </ol>
  );
}
