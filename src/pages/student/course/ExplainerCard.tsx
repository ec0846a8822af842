import { useId, useState } from 'react';
import type { Explainer } from '../../../course/schema';
import { entryOf } from '../../../kernel/records';
import { useMessages, useTranslate } from '../../messages';
import { InlineCode } from '../../shared/ui/InlineCode';
import { courseMessages } from './messages';
import { recordMark, useProgress } from './progress';
import { Trial } from './Trial';

/** A scenario with one adjustable setting. Results stay beside the settings that were tried, for comparison. */
export function ExplainerCard({ explainer }: { explainer: Explainer }) {
  const t = useMessages(courseMessages);
  const translate = useTranslate();
  const name = useId();
  const { id, title, story, knob, settings } = explainer;
  const wasAsked = useProgress(({ cards }) => entryOf(cards, id) !== undefined);
  const [setting, setSetting] = useState(settings[0]);
  const [seen, setSeen] = useState<Readonly<Record<string, string>>>({});
  return (
    <section className="course-card" data-explainer={id}>
      <h4>{translate(title)}</h4>
      <p>
        <InlineCode text={translate(story)} />
      </p>
      <fieldset className="course-knob">
        <legend>{translate(knob)}</legend>
        {(wasAsked ? settings : settings.slice(0, -1)).map((each) => (
          <label key={each.value}>
            <input type="radio" name={name} checked={each === setting} onChange={() => setSetting(each)} />
            <code>{each.value || t.nothing}</code>
            {entryOf(seen, each.value) && <small>→ {entryOf(seen, each.value)}</small>}
          </label>
        ))}
      </fieldset>
      {setting && (
        <Trial
          key={setting.value}
          explainer={explainer}
          setting={setting}
          onEnd={(right, result) => {
            // A prediction counts only if the student has not seen this result before.
            if (right !== null && !entryOf(seen, setting.value)) recordMark(id, right);
            setSeen({ ...seen, [setting.value]: result });
          }}
        />
      )}
    </section>
  );
}
