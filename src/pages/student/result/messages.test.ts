import { expect, test } from 'vitest';
import { finaleMessages } from '../finale/messages';
import { labMessages } from '../lab/messages';
import { resultMessages } from './messages';

test.each(['en', 'ko'] as const)(
  "what is said about a test claims no cluster, which some labs don't have (%s)",
  (language) => {
    const { testExplained } = labMessages[language];
    const { examOffered, examPassed, verdicts } = resultMessages[language];
    const { playback, failedCopy } = finaleMessages[language];
    for (const text of [examOffered, testExplained, examPassed, verdicts.failed, playback('', true), failedCopy])
      expect(text).not.toMatch(/cluster|클러스터/);
  },
);
