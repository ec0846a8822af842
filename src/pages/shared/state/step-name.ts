import { presetMessages } from '../../../faults/messages';
import { entryOf } from '../../../kernel/records';
import type { Language } from '../../../text/translated';
import type { Messages } from '../../messages/en';
import { faultNameMessages } from './fault-name-messages';

/** The name of an undo step whose label is the engine's own word. An answer's label ends in its goal's id. */
export const stepName = (label: string, { steps }: Messages['terminal'], language: Language): string | undefined =>
  label.startsWith('lab answer ')
    ? steps['lab answer']
    : (entryOf(steps, label) ??
      entryOf(presetMessages, label)?.[language].name ??
      faultNameMessages[language].nameOf(label));
