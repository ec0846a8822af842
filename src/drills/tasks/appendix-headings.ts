/** The page folds these sections by their headings, because a released task's Markdown can't change. */
export const APPENDIX_HEADINGS = {
  system: { ko: '시스템', en: 'The system' },
  grading: { ko: '채점', en: 'Grading' },
};

export const withoutAppendix = (english: string): string =>
  english.split(`\n## ${APPENDIX_HEADINGS.system.en}\n`)[0] ?? '';
