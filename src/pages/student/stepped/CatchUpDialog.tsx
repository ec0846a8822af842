import { useState } from 'react';
import { unusedName } from '../../../engine/clusters/names';
import { isBegun } from '../../../engine/steps/whereabouts';
import { canFollow, type Part } from '../../../lab/steps/outline';
import { inBoth } from '../../../text/translated';
import { useMessages, useTranslate } from '../../messages';
import { mayLeaveMachines } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { Dialog } from '../../shared/ui/Dialog';
import { askToGoOn, catchUp } from './actions';
import { steppedMessages } from './messages';
import { useRefusal } from './refusal-state';
import { closeQuestion } from './state';
import styles from './stepped.module.css';
import { useIsPassedPart } from './use-part';
import { useParts } from './use-parts';

interface Props {
  readonly from: Part;
  readonly to: Part;
  /** The student has chosen a step, and may begin with either of its parts. */
  readonly offersStep?: boolean;
}

/** Says what a jump to a checkpoint costs and keeps, before it is made. */
export function CatchUpDialog({ from, to: named, offersStep }: Props) {
  const { catchUp: t, goOn, kinds, quotedPart } = useMessages(steppedMessages);
  const { cancel } = useMessages().app;
  const translate = useTranslate();
  const [to, setTo] = useState(named);
  const choices = useParts(from).filter(({ step }) => offersStep && step === named.step);
  const clusters = useSession(({ view }) => view.clusters);
  const hasOwnMachines = useSession(({ view }) => view.hasWork);
  const replacesWork = useSession(({ view }) => to.id !== from.id && isBegun(to, view.marks));
  const wasRefused = useRefusal(({ refusal }) => refusal?.to.id === to.id);
  const hasPassed = useIsPassedPart();

  const mayGoOn = hasOwnMachines && canFollow(from, to) && !wasRefused;
  const isUpToDate = mayGoOn && hasPassed && to.position === from.position + 1;
  const title = (isUpToDate ? goOn : t).title(quotedPart[to.kind](translate(to.title)));

  const name = unusedName(
    inBoth((language) => steppedMessages[language].catchUp.copyName(to.title[language])),
    clusters.map((cluster) => cluster.name),
  );

  return (
    <Dialog title={title} close={closeQuestion} className={styles.dialog}>
      {choices.length > 1 && (
        <fieldset className={styles.choices}>
          <legend>{t.where}</legend>
          {choices.map((choice) => (
            <label key={choice.id}>
              <input type="radio" name="checkpoint" checked={choice.id === to.id} onChange={() => setTo(choice)} />
              {kinds[choice.kind]}
            </label>
          ))}
        </fieldset>
      )}
      {isUpToDate && <p>{t.upToDate}</p>}
      <p>{t.checkpoint}</p>
      <p>{hasOwnMachines ? t.kept(translate(name)) : t.unchanged}</p>
      {replacesWork && <p>{t.replaces}</p>}
      <div className="dialog-buttons">
        <button type="button" className="button" data-autofocus onClick={closeQuestion}>
          {cancel}
        </button>
        {mayGoOn && (
          <button type="button" className={isUpToDate ? 'button primary' : 'button'} onClick={() => void askToGoOn(to)}>
            {t.keepMachines}
          </button>
        )}
        <button
          type="button"
          className={isUpToDate ? 'button' : 'button primary'}
          onClick={() => mayLeaveMachines() && void catchUp(to, name)}
        >
          {t.confirm}
        </button>
      </div>
    </Dialog>
  );
}
