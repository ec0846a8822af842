import { useEffect, useState } from 'react';
import type { Part } from '../../../lab/steps/outline';
import { useMessages } from '../../messages';
import type { Section } from '../../shared/markdown/blocks';
import { Blocks, Prose } from '../../shared/markdown/Prose';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { useSettings } from '../../shared/state/settings';
import { BUTTONS } from '../lab/buttons';
import { labMessages } from '../lab/messages';
import { focusColumn } from '../lab/scrolling';
import { withoutTitle } from '../lab/without-title';
import { steppedMessages } from './messages';
import { GoOnSlot, PartLinksSlot } from './slots';

function usePartText(lab: string, isWanted: boolean): readonly Section[] | undefined {
  const language = useSettings((settings) => settings.language);
  const [sections, setSections] = useState<readonly Section[]>();

  useEffect(() => {
    if (!isWanted) return;

    let isCurrent = true;
    Promise.all([engine().ask('step.text', { lab, language }), import('../../shared/markdown/blocks')]).then(
      ([text, { parseSections }]) => isCurrent && setSections(withoutTitle(parseSections(text))),
      showError,
    );
    return () => {
      isCurrent = false;
    };
  }, [lab, language, isWanted]);

  return sections;
}

interface Props {
  readonly part: Part;
  readonly isShown: boolean;
  readonly close: () => void;
}

/** The text of the step's other part, without its goals. It stays mounted, so that it keeps its place. */
export function PartReader({ part, isShown, close }: Props) {
  const t = useMessages(steppedMessages);
  const { loading } = useMessages(labMessages);
  const sections = usePartText(part.id, isShown);

  const back = () => {
    close();
    requestAnimationFrame(focusColumn);
  };

  return (
    <div className="lab-view" hidden={!isShown}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard */}
      <section className="lab-scroll" tabIndex={0} aria-label={t.kinds[part.kind]}>
        {part.kind === 'exercise' && <p className="attempt-note">{t.notBegun}</p>}
        {sections ? (
          <Prose>
            <Blocks blocks={sections.flatMap(({ blocks }) => blocks)} />
          </Prose>
        ) : (
          <p className="empty">{loading}</p>
        )}
      </section>
      <footer className="lab-footer">
        {part.kind === 'slides' ? (
          <button type="button" className={BUTTONS.plain} onClick={back}>
            {t.backToExercise}
          </button>
        ) : (
          <div className="lab-actions">
            <PartLinksSlot />
            <GoOnSlot />
          </div>
        )}
      </footer>
    </div>
  );
}
