import { entryOf } from '../../../kernel/records';
import type { ScriptStep } from '../../../simulation/scripts/script';
import type { Lab } from '../../format/model';

const MARK = /(?:^|\s)# (?:Precaution|Optional|예방 조치|선택 사항): *(\S.*)/;

/** The reason that an author gives for a step that no check can need: in the comment above it, or at its end. */
export function precautionOf({ files }: Lab, file: string, { line, command }: ScriptStep): string | undefined {
  const above = entryOf(files, file)?.split('\n')[line - 2] ?? '';
  const marked = MARK.exec(command) ?? (above.startsWith('#') ? MARK.exec(above) : null);

  return marked?.[1];
}
