import { useId, useState } from 'react';
import type { Explainer } from '../../../lab/course/schema';
import { useMessages, useTranslate } from '../../messages';
import { courseMessages } from './messages';
import { noteMark, useProgress } from './progress';
import { Trial } from './Trial';

/** A story with a knob. What each setting came to stays beside it, for comparing. */
export function ExplainerCard({ explainer }: { explainer: Explainer }) {
  const words = useMessages(courseMessages);
  const translate = useTranslate();
  const name = useId();
  const { id, title, story, knob, settings } = explainer;
  const wasAsked = useProgress(({ cards }) => cards[id] !== undefined);
  const [setting, setSetting] = useState(settings[0]);
  const [seen, setSeen] = useState<Readonly<Record<string, string>>>({});
  return (
    <section className="course-card" data-explainer={id}>
      <h4>{translate(title)}</h4>
      <p>{translate(story)}</p>
      <fieldset className="course-knob">
        <legend>{translate(knob)}</legend>
        {(wasAsked ? settings : settings.slice(0, -1)).map((each) => (
          <label key={each.value}>
            <input type="radio" name={name} checked={each === setting} onChange={() => setSetting(each)} />
            <code>{each.value || words.nothing}</code>
            {seen[each.value] && <small>→ {seen[each.value]}</small>}
          </label>
        ))}
      </fieldset>
      {setting && (
        <Trial
          key={setting.value}
          explainer={explainer}
          setting={setting}
          onEnd={(right, result) => {
            // What has been seen can't be predicted any more.
            if (right !== null && !seen[setting.value]) noteMark(id, right);
            setSeen({ ...seen, [setting.value]: result });
          }}
        />
      )}
    </section>
  );
}
