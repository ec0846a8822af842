import { asObligation } from '../../../text/korean-obligation';
import type { Language } from '../../../text/translated';
import { labMessages } from './messages';

/** Authors word a goal as the state to reach. While it is unmet, it must not read as a fact. */
export const asTask = (goal: string, language: Language): string =>
  asObligation(goal) ?? labMessages[language].toDo(goal);
