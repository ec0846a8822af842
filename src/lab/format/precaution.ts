import { entryOf } from '../../kernel/records';
import type { ScriptStep } from '../../simulation/scripts/script';
import type { Lab } from './model';

const MARK = /(?:^|\s)# (?:Precaution|Optional|예방 조치|선택 사항): *(\S.*)/;

/** The reason that an author gives for a step that no check can need: in the comment above it, or at its end. */
export function precautionOf({ files }: Lab, file: string, { line, command }: ScriptStep): string | undefined {
  const above = entryOf(files, file)?.split('\n')[line - 2] ?? '';

  // The lines between a step's first and last are a heredoc or a quoted text, whose comments belong to another file.
  const ends = command.replace(/\n.*\n/s, '\n');
  const marked = MARK.exec(ends) ?? (above.startsWith('#') ? MARK.exec(above) : null);

  return marked?.[1];
}
