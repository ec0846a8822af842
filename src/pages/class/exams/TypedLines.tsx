import { useState } from 'react';
import { problemMessages } from '../../../classroom/live/messages';
import { ClassError } from '../../../classroom/live/protocol';
import type { Sitting, Version } from '../../../classroom/sittings/sitting';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { server } from '../live/connection';
import { examMessages } from './messages';

/** What a student typed in one version of a sitting. It is fetched each time the list is opened. */
export function TypedLines({ sitting, version }: { sitting: Sitting; version: Version }) {
  const words = useMessages(examMessages).typed;
  const problems = useMessages(problemMessages);
  const language = useSettings((settings) => settings.language);
  const [text, setText] = useState('…');

  async function load(): Promise<void> {
    const { typedLines } = await import('../../../classroom/sittings/typed-lines');
    try {
      const lines = typedLines(await server.sittingInput(sitting.id, version), language);
      setText(lines ? lines.join('\n') || words.nothing : words.unreadable);
    } catch (error) {
      if (!(error instanceof ClassError)) throw error;
      setText(problems[(error as ClassError).problem]);
    }
  }

  return (
    <details onToggle={({ currentTarget }) => currentTarget.open && load()}>
      <summary>{words.title}</summary>
      <pre>{text}</pre>
      <small>{words.about}</small>
    </details>
  );
}
