import { type MouseEvent, useDeferredValue, useMemo } from 'react';
import { valuesIn } from '../../../authoring/lab-yaml';
import { entryOf } from '../../../kernel/records';
import { textFor } from '../../../lab/format/languages';
import { LIMITS } from '../../../lab/format/limits';
import { withPictures } from '../../../lab/format/pictures';
import { withTasksHidden } from '../../../lab/format/tasks';
import { filled } from '../../../lab/format/variables';
import { useMessages } from '../../messages';
import Markdown from '../../shared/markdown/Markdown';
import { useSettings } from '../../shared/state/settings';
import { useDraft } from '../drafts/draft';
import { studioMessages } from '../messages';
import { Pane } from './Pane';

/** Opens links in a new tab, resolved against the student page, so that the studio stays open. */
function openLinkInNewTab(event: MouseEvent): void {
  const address = (event.target as Element).closest('a')?.getAttribute('href');
  if (!address) return;
  event.preventDefault();
  event.stopPropagation();
  open(new URL(address, new URL('./', location.href)), '_blank', 'noopener');
}

/** Renders the lab text as students see it: the file being edited, or else the one in the interface language. */
export function Preview() {
  const t = useMessages(studioMessages);
  const uiLanguage = useSettings((settings) => settings.language);
  const edited = useDraft(({ shown }) => /^(challenge\.)?(ko|en)\.md$/.exec(shown.file)?.[0]);
  const language = edited?.split('.').at(-2) ?? uiLanguage;
  const files = useDeferredValue(useDraft((draft) => draft.files));
  const text = (edited ? entryOf(files, edited) : textFor(files, uiLanguage))?.slice(0, LIMITS.text);
  const source = text?.includes('{{') ? files['lab.yaml'] : '';
  const values = useMemo(() => valuesIn(source), [source]);
  return (
    <Pane name="preview">
      {text ? (
        <div lang={language} onClickCapture={openLinkInNewTab}>
          <Markdown text={withPictures(withTasksHidden(filled(text, values)), files)} />
        </div>
      ) : (
        <p className="soft">{t.noText(edited ?? `${language}.md`)}</p>
      )}
    </Pane>
  );
}
