import type { Part } from '../../../lab/steps/outline';
import { useMessages, useTranslate } from '../../messages';
import { BUTTONS } from '../lab/buttons';
import { NextStep } from '../next/NextStep';
import { askToGoOn } from './actions';
import { steppedMessages } from './messages';
import { Refusal } from './Refusal';
import { useParts } from './use-parts';

/** The main button at the end of a part. After the last one, the course's own next step takes its place. */
export default function GoOnButton({ part }: { part: Part }) {
  const t = useMessages(steppedMessages);
  const translate = useTranslate();
  const next = useParts(part)[part.position + 1];
  if (!next) return <NextStep isAfterResult />;

  return (
    <>
      {/* Below slides, the links tell it. A result has none. */}
      {part.kind === 'exercise' && <Refusal />}
      <button type="button" className={BUTTONS.main} onClick={() => void askToGoOn(next)}>
        {next.step === part.step ? t.beginExercise : t.nextStep(translate(next.title))}
      </button>
    </>
  );
}
