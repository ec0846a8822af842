import { LANGUAGES } from '../../text/translated';
import type { LabFiles } from '../format/files';
import { isUntouched } from '../format/languages';
import { type Problem, problemIn } from '../format/problem';
import { PROOFS } from './messages';

/** Only ever warnings, since students are shown the other language. */
export const untouchedTranslations = (files: LabFiles): Problem[] =>
  LANGUAGES.filter((language) => isUntouched(files, language)).map((language) =>
    problemIn(`${language}.md`, PROOFS.untranslated()),
  );
